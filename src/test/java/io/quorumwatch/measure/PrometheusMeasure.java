package io.quorumwatch.measure;

import io.quorumwatch.profile.Profiles;
import io.quorumwatch.testing.process.PrometheusServer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;

/** CPU per scrape and resident memory against Prometheus. The two take turns on the same targets. */
final class PrometheusMeasure implements Measure {

    static final Duration EXPORT_INTERVAL = Duration.ofSeconds(5);

    /** Below this share of the scheduled scrapes, a side was overloaded and the comparison is void. */
    static final double MIN_COMPLETED = 0.99;

    private final String name;
    private final IntFunction<ManyTargets> startClusters;
    private final double cpuTarget;
    private final double memoryTarget;

    PrometheusMeasure(String name, IntFunction<ManyTargets> startClusters, double cpuTarget, double memoryTarget) {
        this.cpuTarget = cpuTarget;
        this.memoryTarget = memoryTarget;
        this.name = name;
        this.startClusters = startClusters;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public List<Row> rows(Effort effort) {
        Duration warmUp = effort.pick(Duration.ofSeconds(70), Duration.ofSeconds(20));
        Duration window = effort.pick(Duration.ofSeconds(30), Duration.ofSeconds(15));
        try (ManyTargets targets = startClusters.apply(ManyTargets.scaled(effort.pick(334, 34)))) {
            List<Row> rows = new ArrayList<>();
            MeasuredAgent.Window ours;
            try (MeasuredAgent agent = new MeasuredAgent(targets.configuration())) {
                rows.add(agent.measureStart(targets.size(), Duration.ofSeconds(10)));
                ours = agent.measure(warmUp, window, EXPORT_INTERVAL);
            }
            try (PrometheusServer prometheus = PrometheusServer.startOn(targets.addresses(), familiesRead())) {
                Passage.of(warmUp.dividedBy(2));
                rows.addAll(compare(ours, prometheus, targets, window));
                return rows;
            }
        }
    }

    private List<Row> compare(
            MeasuredAgent.Window ours, PrometheusServer prometheus, ManyTargets targets, Duration window) {
        var unused = targets.gaps();
        ResourceUsage theirs = ResourceUsage.measure(prometheus.pid(), window);
        double theirMillis = theirs.millisPer(targets.gaps().path("count").asDouble());
        int up = prometheus.query("up == 1").size();
        double succeeded = prometheus
                .query("sum(sum_over_time(up[" + window.toSeconds() + "s]))")
                .values()
                .iterator()
                .next();
        double completed = Math.min(succeeded, (double) (ours.scrapes() - ours.failedScrapes()))
                / (targets.size() * window.toSeconds());
        String method = "%d mock targets at 1 s for %d s".formatted(targets.size(), window.toSeconds());
        return List.of(
                Row.withGoal(
                        "Comparison with Prometheus is valid",
                        "%d and %d targets up, %.1f%% of scheduled scrapes"
                                .formatted(ours.membersUp(), up, 100 * completed),
                        "all up, ≥ 99%",
                        up == targets.size() && ours.membersUp() == up && completed >= MIN_COMPLETED,
                        "otherwise the next two rows are void; load average %.1f and %.1f"
                                .formatted(ours.usage().load(), theirs.load())),
                Row.ratio(
                        "CPU per scrape against Prometheus",
                        ours.millisPerScrape() / theirMillis,
                        cpuTarget,
                        "%.3f / %.3f ms".formatted(ours.millisPerScrape(), theirMillis),
                        method),
                Row.ratio(
                        "Resident memory against Prometheus",
                        ours.usage().peakMegabytes() / theirs.peakMegabytes(),
                        memoryTarget,
                        "%.0f / %.0f MB".formatted(ours.usage().peakMegabytes(), theirs.peakMegabytes()),
                        "peak, same run"));
    }

    /** A regular expression for the series of the families that the etcd profile reads. */
    static String familiesRead() {
        return "(" + String.join("|", Profiles.load().families("etcd")) + ")(_bucket|_sum|_count)?";
    }
}
