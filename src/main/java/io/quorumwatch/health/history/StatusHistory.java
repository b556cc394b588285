package io.quorumwatch.health.history;

import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.state.ServiceTimeline.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The status of every cluster over 24 hours, and its availability over 30 days. Thread-safe; each call takes time per cluster, so keep it off event loops. */
public final class StatusHistory {

    public static final int STEP_SECONDS = 900;
    static final int INTERVALS = 96;

    /** An older report, or a longer pause between samples, counts as unobserved. */
    private static final int MAX_AGE_SECONDS = 5;

    private final Map<String, StatusCounters> clusters = new HashMap<>();
    private final Map<String, ServiceLog> service = new HashMap<>();
    private Set<String> reported = Set.of();
    private long newestInterval;
    private long sampledSecond;

    /**
     * The history of one cluster.
     *
     * @param intervals the worst status of each interval, oldest first: {@code n} not ready, {@code a} affected, {@code r} ready,
     *     {@code p} ready but partly unobserved, {@code u} unobserved
     */
    public record Strip(String cluster, String intervals, int readySeconds, int affectedSeconds, int notReadySeconds) {}

    /** The strips of all clusters, sorted by name, and the start of their first interval. */
    public record Day(Instant from, List<Strip> strips) {}

    /** How the seconds of a window divide. Time before monitoring began, or without a running agent, is unseen. */
    public record Uptime(long servingSeconds, long downSeconds, long unseenSeconds) {}

    /** A copy of the counters. {@code newestInterval} counts from the epoch. */
    record Checkpoint(long newestInterval, Map<String, short[]> clusters, Map<String, Map<Long, Kind>> service) {}

    /** Attributes the time since the previous sample to the statuses in the report, and copies the timelines, which are by cluster name. */
    public synchronized void sample(HealthReport report, Map<String, RecentService> timelines, Instant now) {
        long second = now.getEpochSecond();
        long first = Math.abs(second - sampledSecond) > MAX_AGE_SECONDS ? second : sampledSecond + 1;
        sampledSecond = second;
        Map<String, ObservedStatus> statuses = ObservedStatus.ofClusters(report);
        reported = statuses.keySet();
        boolean current = !report.generatedAt().isBefore(now.minusSeconds(MAX_AGE_SECONDS));
        timelines.forEach((cluster, recent) -> service.computeIfAbsent(cluster, unused -> new ServiceLog(Map.of()))
                .add(recent));
        for (long each = first; each <= second; each++) {
            moveTo(each / STEP_SECONDS);
            statuses.forEach((cluster, status) -> clusters.computeIfAbsent(
                            cluster, unused -> new StatusCounters(new short[StatusCounters.LENGTH]))
                    .count(current ? status : ObservedStatus.UNKNOWN));
        }
    }

    /** The availability of a cluster in a window of at most 30 days that ends now. */
    public synchronized Uptime uptime(String cluster, Duration window, Instant now) {
        long length = window.toSeconds();
        long serving = seconds(cluster, Kind.SERVING, now.getEpochSecond() - length, length);
        long down = seconds(cluster, Kind.DOWN, now.getEpochSecond() - length, length);
        return new Uptime(serving, down, length - serving - down);
    }

    private long seconds(String cluster, Kind kind, long from, long length) {
        ServiceLog log = service.get(cluster);
        return log == null ? 0 : log.seconds(kind, from, from + length);
    }

    /** Includes the downtime that health did not show, such as an election. */
    private Strip strip(String cluster, StatusCounters counters, long second) {
        long first = newestInterval - INTERVALS + 1;
        return counters.withDowntime(
                        index -> (int) seconds(cluster, Kind.DOWN, (first + index) * STEP_SECONDS, STEP_SECONDS))
                .strip(cluster, second % STEP_SECONDS);
    }

    /** The 24 hours up to the latest sample, or up to {@code now} if sampling has stopped. */
    public synchronized Day day(Instant now) {
        long second =
                Math.abs(now.getEpochSecond() - sampledSecond) > MAX_AGE_SECONDS ? now.getEpochSecond() : sampledSecond;
        moveTo(second / STEP_SECONDS);
        return new Day(
                Instant.ofEpochSecond((newestInterval - INTERVALS + 1) * STEP_SECONDS),
                clusters.entrySet().stream()
                        .filter(entry -> reported.contains(entry.getKey()))
                        .map(entry -> strip(entry.getKey(), entry.getValue(), second))
                        .sorted(Comparator.comparing(Strip::cluster))
                        .toList());
    }

    /** A removed cluster is kept until its data expires, because reports are incomplete while the agent starts. */
    private void moveTo(long interval) {
        if (interval != newestInterval) {
            short[] empty = new short[StatusCounters.LENGTH];
            clusters.values().forEach(counters -> counters.shift(interval - newestInterval));
            clusters.entrySet()
                    .removeIf(entry -> !reported.contains(entry.getKey())
                            && Arrays.equals(entry.getValue().toArray(), empty));
            service.values().removeIf(log -> log.expire(interval * STEP_SECONDS));
            newestInterval = interval;
        }
    }

    synchronized Checkpoint checkpoint() {
        Map<String, short[]> copy = new TreeMap<>();
        clusters.forEach((cluster, counters) -> copy.put(cluster, counters.toArray()));
        Map<String, Map<Long, Kind>> periods = new TreeMap<>();
        service.forEach((cluster, log) -> periods.put(cluster, log.copy()));
        return new Checkpoint(newestInterval, copy, periods);
    }

    synchronized void restore(Checkpoint checkpoint) {
        newestInterval = checkpoint.newestInterval();
        service.clear();
        checkpoint.service().forEach((cluster, periods) -> service.put(cluster, new ServiceLog(periods)));
        clusters.clear();
        checkpoint.clusters().forEach((cluster, seconds) -> clusters.put(cluster, new StatusCounters(seconds)));
    }
}
