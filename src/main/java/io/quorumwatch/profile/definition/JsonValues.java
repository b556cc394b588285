package io.quorumwatch.profile.definition;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigInteger;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Converts the values that status endpoints publish. */
final class JsonValues {

    private static final int MAX_TEXT = 200;
    private static final Pattern CONTROL = Pattern.compile("\\p{Cc}");
    private static final String DECIMAL = "(?:\\d+(?:\\.\\d*)?|\\.\\d+)";
    private static final Pattern NUMBER = Pattern.compile("[-+]?" + DECIMAL + "(?:[eE][-+]?\\d+)?");
    private static final Pattern HEX = Pattern.compile("0[xX][0-9a-fA-F]{1,16}");
    private static final Pattern DURATION_PART = Pattern.compile("\\G(" + DECIMAL + ")(ns|us|µs|μs|ms|s|m|h|d)");
    private static final Pattern DATE_FIRST = Pattern.compile("\\d{4}-\\d\\d-\\d\\d[T ].*");
    private static final Map<String, Double> SECONDS = Map.of(
            "ns", 1e-9, "us", 1e-6, "µs", 1e-6, "μs", 1e-6, "ms", 1e-3, "s", 1.0, "m", 60.0, "h", 3600.0, "d",
            86_400.0);

    private JsonValues() {}

    /** A boolean is 1 or 0, and a list or map gives its size. {@code NaN} for text that {@link #number(String)} cannot convert. */
    static double number(JsonNode node) {
        if (node.isContainerNode()) {
            return node.size();
        }
        return node.isNumber() ? node.doubleValue() : number(node.asText());
    }

    /** Converts a number, a boolean, a duration such as {@code 1m2.5s} (to seconds) or a time with an offset (to epoch seconds). */
    static double number(String raw) {
        String text = raw.length() > MAX_TEXT ? "" : raw.strip();
        if (NUMBER.matcher(text).matches()) {
            return Double.parseDouble(text);
        }
        if (HEX.matcher(text).matches()) {
            return new BigInteger(text.substring(2), 16).doubleValue();
        }
        if (text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false")) {
            return Boolean.parseBoolean(text) ? 1 : 0;
        }
        return DATE_FIRST.matcher(text).matches() ? epochSeconds(text) : seconds(text);
    }

    private static double epochSeconds(String text) {
        try {
            // Go prints a time in UTC with both its offset and its zone.
            return OffsetDateTime.parse(text.replace(" +0000 UTC", "Z").replaceFirst(" ", "T"))
                            .toInstant()
                            .toEpochMilli()
                    / 1e3;
        } catch (DateTimeParseException notATime) {
            return Double.NaN;
        }
    }

    /** Go's format has fractions and units below a millisecond, which the configuration's durations do not. */
    private static double seconds(String text) {
        boolean negative = text.startsWith("-");
        String parts = negative ? text.substring(1) : text;
        Matcher part = DURATION_PART.matcher(parts);
        double seconds = 0;
        int end = 0;
        while (part.find()) {
            seconds += Double.parseDouble(part.group(1)) * Objects.requireNonNull(SECONDS.get(part.group(2)));
            end = part.end();
        }
        return end == 0 || end < parts.length() ? Double.NaN : negative ? -seconds : seconds;
    }

    /** An id or address; null unless it is short. Control characters are replaced, so that a member with an odd name still counts. */
    static @Nullable String text(JsonNode node) {
        return node.isTextual() || node.isNumber() ? text(node.asText()) : null;
    }

    static @Nullable String text(@Nullable String text) {
        return text == null || text.isBlank() || text.length() > MAX_TEXT
                ? null
                : CONTROL.matcher(text).replaceAll("?");
    }
}
