package io.quorumwatch.bus;

import java.time.Duration;

/**
 * How long an incident has affected its cluster.
 *
 * @param downMs how long the cluster did not serve, including elections
 * @param degradedMs how long anything was wrong, including the time that it was down
 * @param unseenMs how long no agent could tell whether it served; 0 from an older agent
 * @param outages the number of periods that {@code downMs} adds up; 0 from an older agent
 */
public record Durations(long downMs, long degradedMs, long unseenMs, int outages) {

    public static final Durations ZERO = new Durations(0, 0);

    /**
     * Less is not worth a reader's attention, and every restart of the agent adds that much.
     *
     * @hidden
     */
    public static final long MIN_UNSEEN_MS = 5000;

    /** Durations without unseen time, and with one outage at most. */
    public Durations(long downMs, long degradedMs) {
        this(downMs, degradedMs, 0, downMs > 0 ? 1 : 0);
    }

    /** For example, "It was down for 3 min 5 s, and degraded for 5 min." */
    public String describe() {
        return describe(false);
    }

    /**
     * Like {@link #describe()}, for an outage whose start may not have been seen.
     *
     * @hidden
     */
    public String describe(boolean foundDown) {
        String degraded = "degraded for " + format(degradedMs);
        if (downMs == 0) {
            return "It was " + degraded + unseen() + ".";
        }
        if (format(downMs).equals(format(degradedMs))) {
            return "It" + down(foundDown) + unseen() + ".";
        }
        return "It" + down(foundDown) + (unseen().isEmpty() ? ", and " : ", was ") + degraded + unseen() + ".";
    }

    /** Like {@link #describe}, with the cluster's name and without the degraded time. Empty if the cluster was always seen serving. */
    public String describeOutages(String cluster) {
        return describeOutages(cluster, false);
    }

    /**
     * Like {@link #describeOutages(String)}, for an outage whose start may not have been seen.
     *
     * @hidden
     */
    public String describeOutages(String cluster, boolean foundDown) {
        if (downMs > 0) {
            return cluster + down(foundDown) + unseen() + ".";
        }
        return unseenMs < MIN_UNSEEN_MS ? "" : cluster + " was in an unknown state for " + format(unseenMs) + ".";
    }

    /**
     * The downtime, with "at least" if the cluster may also have been down while it was not seen.
     *
     * @hidden
     */
    public String formatDowntime(boolean foundDown) {
        return (foundDown || unseenMs >= MIN_UNSEEN_MS ? "at least " : "") + format(downMs);
    }

    private String down(boolean foundDown) {
        return outages > 1
                ? " was down " + outages + " times, for " + formatDowntime(foundDown) + " in total"
                : " was down for " + formatDowntime(foundDown);
    }

    private String unseen() {
        return unseenMs < MIN_UNSEEN_MS ? "" : ", and was in an unknown state for " + format(unseenMs);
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
