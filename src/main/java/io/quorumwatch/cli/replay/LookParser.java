package io.quorumwatch.cli.replay;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorumwatch.bus.ScrapeFailure;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads one line of {@code pages.jsonl.gz}, and takes nothing for something else than it says. */
final class LookParser {

    /** The longest page that a recording may hold, in characters. */
    private static final int LONGEST_PAGE = 32 << 20;

    /** No scraper waits longer for an answer, so it is no time that somebody measured. */
    private static final Duration LONGEST_WAIT = Duration.ofDays(1);

    /** The end of the year 9999: what is later is no date that anybody meant. */
    private static final long LATEST_MILLIS = 253_402_300_799_999L;

    /** How others spell a failure; the first that is found counts. */
    private static final Map<Pattern, ScrapeFailure> SPELLINGS = spellings();

    private final Path file;
    private final ObjectMapper json;

    /** For the lines of this file, which the complaints name. */
    LookParser(Path file) {
        this.file = file;
        json = new ObjectMapper(JsonFactory.builder()
                .streamReadConstraints(StreamReadConstraints.builder()
                        .maxStringLength(LONGEST_PAGE)
                        .build())
                .build());
    }

    private static Map<Pattern, ScrapeFailure> spellings() {
        Map<Pattern, ScrapeFailure> spellings = new LinkedHashMap<>();
        spellings.put(Pattern.compile("refused"), ScrapeFailure.REFUSED);
        spellings.put(Pattern.compile("time.?d?.?out|deadline"), ScrapeFailure.TIMEOUT);
        spellings.put(Pattern.compile("resolve|name or service|no such host|enotfound|dns"), ScrapeFailure.DNS);
        spellings.put(Pattern.compile("unreachable|no route"), ScrapeFailure.UNREACHABLE);
        spellings.put(Pattern.compile("reset|closed|broken pipe|eof|disconnected"), ScrapeFailure.CLOSED);
        spellings.put(Pattern.compile("tls|ssl|certificate"), ScrapeFailure.TLS);
        return spellings;
    }

    RecordedLook parse(String text, long line) throws BadRecordingException {
        JsonNode node;
        try {
            node = json.readTree(text);
        } catch (JacksonException e) {
            throw bad(line, "is not a JSON object");
        }
        if (node == null || !isTime(node.path("at")) || !node.path("member").isTextual()) {
            throw bad(line, "needs \"at\" (epoch milliseconds) and \"member\"");
        }
        Instant at = Instant.ofEpochMilli(node.path("at").asLong());
        Instant answered = at.plus(took(line, node.path("took")));
        String member = node.path("member").asText();
        ScrapeFailure failure = failure(line, node);
        return new RecordedLook(
                line,
                at,
                answered,
                member,
                failure,
                node.path(node.path("error").isTextual() ? "error_status" : "status")
                        .asInt(),
                node.path(failure != null && node.hasNonNull("error") ? failure.word() + "_error" : "body")
                        .asText(""),
                node.path("extra").asBoolean(),
                ProbeJson.read(node),
                ResponsesJson.read(node),
                ProbeJson.readChecks(node),
                failure == null ? null : CauseJson.read(node),
                node.path("explanation").textValue(),
                isTime(node.path("date"))
                        ? Instant.ofEpochMilli(node.path("date").asLong())
                        : null);
    }

    private static boolean isTime(JsonNode at) {
        return at.isNumber() && at.asDouble() >= 0 && at.asDouble() <= LATEST_MILLIS;
    }

    private Duration took(long line, JsonNode took) throws BadRecordingException {
        if (took.isMissingNode() || took.isNull()) {
            return Duration.ZERO;
        }
        if (!took.isNumber() || took.asDouble() > LONGEST_WAIT.toMillis()) {
            throw bad(line, "needs \"took\" in milliseconds, at most one day");
        }
        return Duration.ofMillis(Math.max(0, took.asLong()));
    }

    private @Nullable ScrapeFailure failure(long line, JsonNode node) throws BadRecordingException {
        JsonNode error = node.path("error");
        if (error.isTextual()) {
            return failure(error.asText());
        }
        if (!error.isMissingNode() && !error.isNull()) {
            throw bad(line, "needs \"error\" to be a string");
        }
        boolean hasPage = node.path("status").asInt() == 200;
        if (!node.path("status").isNumber() || !(hasPage ? node.path("body").isTextual() : node.has("body"))) {
            throw bad(line, "needs \"status\" (a number) and \"body\" (a string), or \"error\"");
        }
        return ScrapeFailure.ofStatus(node.path("status").asInt());
    }

    /** Recorders call failures as their libraries do: "connect ECONNREFUSED", "connection refused", "ReadTimeout". */
    private static ScrapeFailure failure(String word) {
        String plain = word.toLowerCase(Locale.ROOT);
        return Arrays.stream(ScrapeFailure.values())
                .filter(each -> each.word().equals(plain))
                .findFirst()
                .or(() -> SPELLINGS.entrySet().stream()
                        .filter(each -> each.getKey().matcher(plain).find())
                        .map(Map.Entry::getValue)
                        .findFirst())
                .orElse(ScrapeFailure.INTERNAL);
    }

    BadRecordingException bad(long line, String why) {
        return new BadRecordingException(file + ":" + line + ": the line " + why);
    }
}
