package io.quorumwatch.config;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * How durations are written: numbers with units, largest unit first, as in {@code 500ms}, {@code 3s} or {@code 1m30s}.
 *
 * @hidden
 */
public final class DurationText {

    /** What is allowed, for messages. */
    public static final String ALLOWED =
            "a duration with a unit (ms, s, m, h, d, w or y), such as 500ms, 1.5s or 1m30s";

    /** Long enough for every hold and deadline, short enough that sums of a few never overflow in nanoseconds. */
    static final Duration LONGEST = Duration.ofDays(3650);

    private static final List<String> UNITS = List.of("y", "w", "d", "h", "m", "s", "ms");
    private static final long[] MILLIS = {31_536_000_000L, 604_800_000L, 86_400_000L, 3_600_000L, 60_000L, 1_000L, 1L};
    private static final Pattern PATTERN = Pattern.compile(UNITS.stream()
            .map(unit -> "(?:(\\d{1,9}(?:\\.\\d{1,9})?)" + unit + ")?")
            .collect(Collectors.joining()));

    /** One number with its unit, as people write it. The group of each unit follows that of the number, in the order of {@link #UNITS}. */
    private static final Pattern TYPED_PART = Pattern.compile(
            "\\G(?:^\\h*|(?!^),?\\h*(?:and\\h+)?)([\\d.]+)\\h*"
                    + "(?:(y|years?)|(w|weeks?)|(d|days?)|(h|hrs?|hours?)|(m|mins?|minutes?)|(s|secs?|seconds?)|(ms))"
                    + "(?![a-z])(?:\\h+$)?",
            Pattern.CASE_INSENSITIVE);

    private DurationText() {}

    /** The duration, or null when the text is none, is longer than ten years or has a fraction of a millisecond. */
    public static @Nullable Duration parse(String text) {
        Matcher matcher = PATTERN.matcher(text);
        if (text.isEmpty() || !matcher.matches()) {
            return null;
        }
        BigDecimal millis = BigDecimal.ZERO;
        for (int unit = 0; unit < MILLIS.length; unit++) {
            String number = matcher.group(unit + 1);
            if (number != null) {
                millis = millis.add(new BigDecimal(number).multiply(BigDecimal.valueOf(MILLIS[unit])));
            }
        }
        boolean valid = millis.compareTo(BigDecimal.valueOf(LONGEST.toMillis())) <= 0
                && millis.stripTrailingZeros().scale() <= 0;
        return valid ? Duration.ofMillis(millis.longValueExact()) : null;
    }

    /** Like {@link #parse}, for requests and commands, which may also have spaces and spelled-out units, as in {@code 1 hour 30 mins}. */
    public static @Nullable Duration parseTyped(String text) {
        return parse(compact(text));
    }

    /** The text in the notation of {@link #parse}; empty unless it consists of numbers that each have a unit. */
    private static String compact(String text) {
        StringBuilder compact = new StringBuilder();
        Matcher part = TYPED_PART.matcher(text);
        int end = 0;
        while (part.find()) {
            compact.append(part.group(1));
            for (int unit = 0; unit < UNITS.size(); unit++) {
                compact.append(part.group(unit + 2) == null ? "" : UNITS.get(unit));
            }
            end = part.end();
        }
        return end == text.length() ? compact.toString() : "";
    }

    /** The likely meaning of a bare number or of spelled-out units; null if there is none. */
    static @Nullable String suggest(String text) {
        String compact = text.matches("\\d{1,6}(\\.\\d+)?") ? text + "s" : compact(text);
        return parse(compact) == null ? null : compact;
    }

    /** The duration as {@link #parse} reads it, cut to milliseconds. */
    public static String format(Duration duration) {
        StringBuilder text = new StringBuilder();
        long rest = duration.toMillis();
        for (int unit = UNITS.indexOf("d"); unit < MILLIS.length; unit++) {
            long count = rest / MILLIS[unit];
            rest %= MILLIS[unit];
            if (count > 0) {
                text.append(count).append(UNITS.get(unit));
            }
        }
        return text.isEmpty() ? "0s" : text.toString();
    }
}
