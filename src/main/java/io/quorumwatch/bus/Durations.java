package io.quorumwatch.bus;

import java.time.Duration;

/**
 * How long an incident has affected its cluster. Time in which no agent watched is not counted.
 *
 * @param downMs how long the cluster did not serve
 * @param degradedMs how long anything was wrong, including the time that it was down
 */
public record Durations(long downMs, long degradedMs) {

    public static final Durations ZERO = new Durations(0, 0);

    /** For example, "It was down for 3 min 5 s, and degraded for 5 min." */
    public String describe() {
        String down = "It was down for " + format(downMs);
        if (downMs == 0) {
            return "It was degraded for " + format(degradedMs) + ".";
        }
        return format(downMs).equals(format(degradedMs))
                ? down + "."
                : down + ", and degraded for " + format(degradedMs) + ".";
    }

    /** Formats a time with its two largest units. */
    public static String format(long millis) {
        Duration time = Duration.ofSeconds(Math.max(1, Math.round(millis / 1000.0)));
        if (time.toDays() > 0) {
            return time.toDays() + " d" + rest(time.toHoursPart(), "h");
        }
        if (time.toHours() > 0) {
            return time.toHours() + " h" + rest(time.toMinutesPart(), "min");
        }
        return time.toMinutes() > 0
                ? time.toMinutes() + " min" + rest(time.toSecondsPart(), "s")
                : time.toSeconds() + " s";
    }

    private static String rest(int count, String unit) {
        return count == 0 ? "" : " " + count + " " + unit;
    }
}
