package io.quorumwatch.measure;

import io.quorumwatch.testing.process.EtcdCluster;
import io.quorumwatch.testing.process.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * What 6,000 healthy members at 10 s cost. The programs run in turn: the agent, the agent as a fleet of one, Prometheus without rules, and the
 * release whose launcher {@code BENCHMARK_BASELINE} names.
 */
final class CostMeasure implements Measure {

    private static final Duration INTERVAL = Duration.ofSeconds(10);

    /** The first export falls into the warm-up. The window contains one more, from which the scrapes are counted. */
    private static final Duration EXPORT_INTERVAL = Duration.ofSeconds(60);

    private record Run(double startSeconds, double millisPerScrape, double megabytes) {}

    @Override
    public String name() {
        return "cost";
    }

    @Override
    public List<Row> rows(Effort effort) {
        Duration window = effort.pick(Duration.ofSeconds(40), INTERVAL);
        List<Row> rows = new ArrayList<>();
        try (ManyTargets targets = ManyTargets.startSmall(ManyTargets.scaled(effort.pick(2_000, 20)))) {
            String configuration = targets.configuration(INTERVAL);
            warmUp(configuration, effort.pick(Duration.ofSeconds(20), Duration.ZERO));
            Run single = run("Agent", new MeasuredAgent(configuration), targets, window, rows);
            Run fleet = run("Fleet of one", new MeasuredAgent(configuration + fleetOfOne()), targets, window, rows);
            double prometheus = LargeFleetMeasure.measurePrometheus(
                            targets, effort.pick(Duration.ofSeconds(30), INTERVAL), rows)
                    .millisPerScrape();
            rows.add(ratio(
                    "CPU per scrape against Prometheus without rules", single.millisPerScrape(), prometheus, "ms", 1));
            rows.add(ratio(
                    "CPU per scrape in a fleet against a single agent",
                    fleet.millisPerScrape(),
                    single.millisPerScrape(),
                    "ms",
                    1.2));
            if (baseline() != null) {
                Run old = run("Baseline", new MeasuredAgent(configuration, baseline()), targets, window, rows);
                rows.add(ratio("Resident memory against the baseline", single.megabytes(), old.megabytes(), "MB", 0.6));
                rows.add(ratio(
                        "Launch until ready against the baseline",
                        single.startSeconds(),
                        old.startSeconds(),
                        "s",
                        0.5));
            }
        }
        return rows;
    }

    /** The mocks share the CPUs, and are slow until their code is compiled. That would count against the first program. */
    private static void warmUp(String configuration, Duration duration) {
        try (MeasuredAgent agent = new MeasuredAgent(configuration)) {
            agent.awaitReady();
            Passage.of(duration);
        }
    }

    private static @Nullable Path baseline() {
        String launcher = System.getenv("BENCHMARK_BASELINE");
        return launcher == null ? null : Path.of(launcher);
    }

    private static String fleetOfOne() {
        List<Integer> ports = FreePorts.takeStable(2);
        return "fleet: {listen: '127.0.0.1:%1$d', peers: ['127.0.0.1:%1$d'], event-bus: {listen: '127.0.0.1:%2$d'}}\n"
                .formatted(ports.get(0), ports.get(1));
    }

    private static Run run(String name, MeasuredAgent agent, ManyTargets targets, Duration window, List<Row> rows) {
        try (agent) {
            double start = agent.timeToReady().toMillis() / 1000.0;
            MeasuredAgent.Window result = agent.measure(window, window, EXPORT_INTERVAL);
            Run run = new Run(start, result.millisPerScrape(), result.usage().peakMegabytes());
            long incidents = agent.incidentsOpened();
            rows.add(Row.withGoal(
                    name,
                    "%.2f ms per scrape, %.0f MB resident, %.0f MB live, ready after %.0f s"
                            .formatted(run.millisPerScrape(), run.megabytes(), agent.liveMegabytes(), start),
                    "all up, no incident",
                    result.membersUp() == targets.size() && incidents == 0,
                    "%d members up, %d incidents; %d scrapes in %d s; load average %.1f"
                            .formatted(
                                    result.membersUp(),
                                    incidents,
                                    result.scrapes(),
                                    window.toSeconds(),
                                    result.usage().load())));
            return run;
        }
    }

    private static Row ratio(String measure, double ours, double theirs, String unit, double target) {
        return Row.ratio(measure, ours / theirs, target, "%.2f / %.2f %s".formatted(ours, theirs, unit), "same run");
    }

    /** One real etcd cluster, where fixed costs dominate. The agent and the baseline run at the same time. */
    static final class ThreeMembers implements Measure {

        @Override
        public String name() {
            return "cost-three-members";
        }

        @Override
        public List<Row> rows(Effort effort) {
            if (baseline() == null) {
                return List.of(Row.forComparison(name(), "skipped", "BENCHMARK_BASELINE is not set"));
            }
            Duration window = effort.pick(Duration.ofMinutes(1), INTERVAL);
            try (EtcdCluster etcd = EtcdCluster.start(3);
                    MeasuredAgent agent = new MeasuredAgent(etcd.configuration("kv"));
                    MeasuredAgent old = new MeasuredAgent(etcd.configuration("kv"), baseline())) {
                CompletableFuture<ResourceUsage> theirs = CompletableFuture.supplyAsync(() -> usage(old, window));
                ResourceUsage ours = usage(agent, window);
                return List.of(
                        ratio(
                                "CPU for three members against the baseline",
                                ours.cpuSeconds(),
                                theirs.join().cpuSeconds(),
                                "s",
                                1),
                        ratio(
                                "Resident memory for three members against the baseline",
                                ours.peakMegabytes(),
                                theirs.join().peakMegabytes(),
                                "MB",
                                1));
            }
        }

        private static ResourceUsage usage(MeasuredAgent agent, Duration window) {
            agent.awaitReady();
            return agent.measure(window, window, PrometheusMeasure.EXPORT_INTERVAL)
                    .usage();
        }
    }
}
