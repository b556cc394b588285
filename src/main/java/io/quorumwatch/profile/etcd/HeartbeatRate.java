package io.quorumwatch.profile.etcd;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Derives from one member's sum of received link heartbeats how many peers it does not hear. A pace of 1 is the rate of peers with the
 * member's own version and the default {@code --raft-read-timeout}, which is also the shortest.
 */
final class HeartbeatRate {

    /** A peer sends one heartbeat on each of two streams, three times per read timeout of 5 s. */
    private static final double PER_PEER_AND_SECOND = 1.2;

    private static final double SHORTEST_WINDOW_SECONDS = 10;

    /** A window can miss one heartbeat of every stream. With this length, that adds up to a third of a peer. */
    private static final double WINDOW_SECONDS_PER_PEER = 5;

    /** In peers: how far a shortfall may be from a whole number. */
    private static final double TOLERANCE = 0.25;

    private static final Duration RETENTION = Duration.ofMinutes(10);

    /**
     * How many peers were not heard in a window.
     *
     * @param byDefault compared with the default rate; null if that does not apply, or has given no whole number yet
     * @param byOwn compared with the member's earlier rate; 0 while there is none
     */
    record Shortfall(Instant from, @Nullable Integer byDefault, int byOwn) {}

    private record Sample(Instant at, double heartbeats) {}

    private final NavigableMap<Instant, Double> counts = new TreeMap<>();

    /** The best pace that has lasted; NaN until one has. */
    private double pace = Double.NaN;

    private @Nullable Sample periodStart;
    private double previousPeriod = Double.NaN;
    private @Nullable Integer byDefault;
    private int byOwn;

    void observe(Instant at, double heartbeats) {
        counts.put(at, heartbeats);
        counts.headMap(at.minus(RETENTION)).clear();
    }

    /** The peers have changed, and may have other versions or settings. A fault at the default pace must not become the new normal. */
    void startOver() {
        counts.clear();
        periodStart = null;
        previousPeriod = Double.NaN;
        pace = byOwn > 0 && pace == 1 ? 1 : Double.NaN;
        byDefault = null;
    }

    /** Whether it has never had more than a part of the default rate. */
    boolean isSlow() {
        return pace < 1;
    }

    /**
     * Measures the latest window that ends by this time; null if there is none yet.
     *
     * @param defaultApplies whether the size of every peer's heartbeats is known
     */
    @Nullable
    Shortfall measure(Instant until, int peers, boolean defaultApplies) {
        Map.Entry<Instant, Double> last = counts.floorEntry(until);
        if (last == null || peers == 0) {
            return null;
        }
        double seconds = Math.max(SHORTEST_WINDOW_SECONDS, WINDOW_SECONDS_PER_PEER * peers) / (isSlow() ? pace : 1);
        Map.Entry<Instant, Double> first = counts.floorEntry(last.getKey().minusMillis(Math.round(seconds * 1000)));
        if (first == null) {
            return null;
        }
        Sample start = new Sample(first.getKey(), first.getValue());
        Sample end = new Sample(last.getKey(), last.getValue());
        counts.headMap(start.at().minusMillis(Math.round(seconds * 1000))).clear();
        learn(start, end, peers);
        double current = pace(start, end, peers);
        double lacking = Math.max(0, peers * (1 - current));
        if (defaultApplies && (pace > 1 || (Double.isNaN(pace) && lacking < TOLERANCE))) {
            pace = 1;
        }
        byDefault = defaultApplies ? whole(lacking, byDefault) : null;
        byOwn = Double.isNaN(pace) ? 0 : Objects.requireNonNullElse(whole(peers * (1 - current / pace), null), byOwn);
        return new Shortfall(start.at(), byDefault, byOwn);
    }

    /** Keeps the previous count between two whole numbers, so that a link does not flap while its cut moves into the window. */
    private static @Nullable Integer whole(double peers, @Nullable Integer previous) {
        int nearest = (int) Math.round(Math.max(0, peers));
        return Math.abs(Math.max(0, peers) - nearest) < TOLERANCE ? Integer.valueOf(nearest) : previous;
    }

    /** A link that recovers delivers its backlog at once, so a pace counts only if two periods in a row have reached it. */
    private void learn(Sample windowStart, Sample end, int peers) {
        Sample start = periodStart == null ? windowStart : periodStart;
        periodStart = start;
        double period = pace(start, end, peers);
        if (seconds(start, end) * Math.min(1, period) >= 2 * WINDOW_SECONDS_PER_PEER * peers) {
            double lasting = Math.min(period, previousPeriod);
            pace = Double.isNaN(pace) || lasting > pace ? lasting : pace;
            previousPeriod = period;
            periodStart = end;
        }
    }

    private static double pace(Sample start, Sample end, int peers) {
        return (end.heartbeats() - start.heartbeats()) / seconds(start, end) / (peers * PER_PEER_AND_SECOND);
    }

    private static double seconds(Sample start, Sample end) {
        return Duration.between(start.at(), end.at()).toMillis() / 1000.0;
    }
}
