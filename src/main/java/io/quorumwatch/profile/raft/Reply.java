package io.quorumwatch.profile.raft;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorumwatch.client.ErrorBody;
import io.quorumwatch.config.Urls;
import io.quorumwatch.source.scrape.json.JsonResponse;
import io.quorumwatch.source.scrape.reader.Look;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/** One member's reply. Any field may be missing or null, and unknown ones are ignored. */
record Reply(JsonNode json) {

    static final String REQUEST = "status";

    /** Starts the error of a scrape that found a reply with a malformed field. */
    static final String MALFORMED_FIELD = "the reply's field ";

    private record Field(String name, Predicate<JsonNode> isValid, String expected) {}

    private static final Set<String> ROLES = Set.of("leader", "follower", "candidate", "learner", "listener");
    private static final List<Field> FIELDS = List.of(
            new Field("id", Reply::isId, "a string or an integer"),
            new Field("role", value -> ROLES.contains(lowerCase(value)), "leader, follower, candidate or learner"),
            new Field("leader", Reply::isId, "the id of a member, or null"),
            new Field("peers", Reply::isListOfIds, "a list of ids"),
            new Field("voters", Reply::isListOfIds, "a list of ids"),
            new Field("error", JsonNode::isTextual, "a string"),
            new Field("oldest_wait_seconds", JsonNode::isNumber, "a number of seconds"),
            count("term"),
            count("commit_index"),
            count("applied_index"),
            count("pending_proposals"),
            count("finalized_rounds"),
            new Field(
                    "started_at", value -> value.isNumber() && value.doubleValue() >= -1, "a number of epoch seconds"));

    static Reply of(Look scrape) {
        JsonResponse response = scrape.responses().get(REQUEST);
        return new Reply(response == null ? MissingNode.getInstance() : response.json());
    }

    /** Names the first malformed field; null if there is none. */
    @Nullable
    String whyMalformed() {
        if (!json.isObject()) {
            return "the reply is not a JSON object";
        }
        return FIELDS.stream()
                .filter(field -> has(field.name()) && !field.isValid().test(json.get(field.name())))
                .map(field -> MALFORMED_FIELD + field.name() + " must be " + field.expected())
                .findFirst()
                .orElse(null);
    }

    boolean has(String field) {
        return json.hasNonNull(field);
    }

    boolean leads() {
        return lowerCase(json.path("role")).equals("leader");
    }

    /** Returns a copy of a JSON object, with its words in lower case, its error shortened, and null for values that say nothing. */
    JsonNode normalized() {
        ObjectNode copy = ((ObjectNode) json).objectNode().setAll((ObjectNode) json);
        if (has("role")) {
            copy.put("role", lowerCase(json.get("role")));
        }
        if (json.path("voters").isEmpty()) {
            copy.putNull("voters");
        }
        String error = error();
        String lifecycle = lowerCase(json.path("lifecycle")).strip();
        boolean inTransition = error == null && (lifecycle.equals("starting") || lifecycle.equals("stopping"));
        if (inTransition && !has("leader")) {
            // The leader's peers decide whether such a member is connected.
            copy.remove("leader");
        }
        return copy.put("error", error)
                .put("running", lifecycle.equals("running"))
                .put("lifecycle", inTransition ? lifecycle : null);
    }

    @Nullable
    String id(String field) {
        return has(field) ? json.get(field).asText() : null;
    }

    /** {@code NaN} if the field is missing. */
    double number(String field) {
        return has(field) ? json.get(field).doubleValue() : Double.NaN;
    }

    Set<String> ids(String field) {
        return StreamSupport.stream(json.path(field).spliterator(), false)
                .map(JsonNode::asText)
                .collect(Collectors.toSet());
    }

    /** The member's error as one short line; null if it reports none. Secrets are removed first, because half of one would not be recognized. */
    @Nullable
    String error() {
        String text = json.path("error").asText("");
        if (text.isBlank()) {
            return null;
        }
        String start = text.length() <= ErrorBody.MAX_BYTES ? text : text.substring(0, ErrorBody.MAX_BYTES);
        return ErrorBody.shorten(
                Urls.redactAll(start).replaceAll("[\\p{C}\\p{Z}]+", " ").strip());
    }

    /** Some libraries give -1 for an empty log. */
    private static Field count(String name) {
        return new Field(
                name, value -> value.canConvertToExactIntegral() && value.doubleValue() >= -1, "a whole number");
    }

    private static String lowerCase(JsonNode value) {
        return value.asText().toLowerCase(Locale.ROOT);
    }

    private static boolean isListOfIds(JsonNode value) {
        return value.isArray()
                && StreamSupport.stream(value.spliterator(), false).allMatch(Reply::isId);
    }

    private static boolean isId(JsonNode value) {
        return value.isTextual() || value.isIntegralNumber();
    }
}
