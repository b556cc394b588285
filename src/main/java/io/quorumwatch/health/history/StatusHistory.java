package io.quorumwatch.health.history;

import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.state.ServiceTimeline;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The status of every cluster over 24 hours. Thread-safe; each call takes time per cluster, so keep it off event loops. */
public final class StatusHistory {

    public static final int STEP_SECONDS = 900;
    static final int INTERVALS = 96;

    /** An older report, or a longer pause between samples, counts as unobserved. */
    private static final int MAX_AGE_SECONDS = 5;

    private final Map<String, StatusCounters> clusters = new HashMap<>();
    private final Map<String, Long> countedDownSeconds = new HashMap<>();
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

    /** A copy of the counters. {@code newestInterval} counts from the epoch. */
    record Checkpoint(long newestInterval, Map<String, short[]> clusters) {}

    /**
     * Attributes the time since the previous sample to the statuses in the report. Downtime that health did not show, such as an election,
     * is added as soon as a timeline has it.
     *
     * @param timelines those of the clusters that this agent watches, by name
     */
    public synchronized void sample(HealthReport report, Map<String, ServiceTimeline> timelines, Instant now) {
        long second = now.getEpochSecond();
        long first = Math.abs(second - sampledSecond) > MAX_AGE_SECONDS ? second : sampledSecond + 1;
        sampledSecond = second;
        Map<String, ObservedStatus> statuses = ObservedStatus.ofClusters(report);
        reported = statuses.keySet();
        boolean current = !report.generatedAt().isBefore(now.minusSeconds(MAX_AGE_SECONDS));
        countedDownSeconds.keySet().retainAll(timelines.keySet());
        for (long each = first; each <= second; each++) {
            moveTo(each / STEP_SECONDS);
            statuses.forEach((cluster, status) -> clusters.computeIfAbsent(
                            cluster, unused -> new StatusCounters(new short[StatusCounters.LENGTH]))
                    .count(withDowntime(cluster, current ? status : ObservedStatus.UNKNOWN, timelines.get(cluster))));
        }
    }

    private ObservedStatus withDowntime(
            String cluster, ObservedStatus reportedStatus, @Nullable ServiceTimeline timeline) {
        if (timeline == null) {
            return reportedStatus;
        }
        boolean behind =
                countedDownSeconds.getOrDefault(cluster, 0L) < timeline.totals().downMs() / 1000;
        if (!behind && !(timeline.isDown() && reportedStatus == ObservedStatus.NOT_READY)) {
            return reportedStatus;
        }
        countedDownSeconds.merge(cluster, 1L, Long::sum);
        return ObservedStatus.NOT_READY;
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
                        .map(entry -> entry.getValue().strip(entry.getKey(), second % STEP_SECONDS))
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
            newestInterval = interval;
        }
    }

    synchronized Checkpoint checkpoint() {
        Map<String, short[]> copy = new TreeMap<>();
        clusters.forEach((cluster, counters) -> copy.put(cluster, counters.toArray()));
        return new Checkpoint(newestInterval, copy);
    }

    synchronized void restore(Checkpoint checkpoint) {
        newestInterval = checkpoint.newestInterval();
        clusters.clear();
        checkpoint.clusters().forEach((cluster, seconds) -> clusters.put(cluster, new StatusCounters(seconds)));
    }
}
