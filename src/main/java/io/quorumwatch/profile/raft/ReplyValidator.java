package io.quorumwatch.profile.raft;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.profile.reading.Deriver;
import io.quorumwatch.profile.reading.Deriver.Derivation;
import io.quorumwatch.profile.reading.PageIndex;
import io.quorumwatch.source.scrape.JsonResponse;
import io.quorumwatch.source.scrape.Look;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/** Names a malformed field of the reply. Any field may be missing or null, and unknown ones are ignored. */
public final class ReplyValidator implements Deriver {

    private record Field(String name, Predicate<JsonNode> isValid, String expected) {}

    private static final String REQUEST = "status";
    private static final Pattern ROLE =
            Pattern.compile("leader|follower|candidate|learner|LEADER|FOLLOWER|CANDIDATE|LEARNER");
    private static final List<Field> FIELDS = List.of(
            new Field("id", ReplyValidator::isId, "a string or an integer"),
            new Field(
                    "role", value -> ROLE.matcher(value.asText()).matches(), "leader, follower, candidate or learner"),
            new Field("leader", ReplyValidator::isId, "the id of a member, or null"),
            new Field(
                    "peers",
                    value -> value.isArray()
                            && StreamSupport.stream(value.spliterator(), false).allMatch(ReplyValidator::isId),
                    "a list of ids"),
            count("term"),
            count("commit_index"),
            count("applied_index"),
            count("pending_proposals"),
            count("finalized_rounds"),
            count("started_at"));

    @Override
    public @Nullable String whyMalformed(Look scrape) {
        JsonResponse response = scrape.responses().get(REQUEST);
        if (response == null || !response.json().isObject()) {
            return "the reply is not a JSON object";
        }
        JsonNode reply = response.json();
        return FIELDS.stream()
                .filter(field ->
                        reply.hasNonNull(field.name()) && !field.isValid().test(reply.get(field.name())))
                .map(field -> "the reply's field " + field.name() + " must be " + field.expected())
                .findFirst()
                .orElse(null);
    }

    @Override
    public Derivation derive(Look scrape, PageIndex page, boolean restarted) {
        return Derivation.NOTHING;
    }

    /** Some libraries give -1 for an empty log. */
    private static Field count(String name) {
        return new Field(
                name, value -> value.canConvertToExactIntegral() && value.doubleValue() >= -1, "a whole number");
    }

    private static boolean isId(JsonNode value) {
        return value.isTextual() || value.isIntegralNumber();
    }
}
