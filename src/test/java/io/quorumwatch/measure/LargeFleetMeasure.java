package io.quorumwatch.measure;

import io.quorumwatch.testing.process.BlackboxExporter;
import io.quorumwatch.testing.process.Eventually;
import io.quorumwatch.testing.process.PrometheusServer;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** 6,000 members at 10 s: all healthy, and then with one down in every tenth cluster. The agent and Prometheus take turns. */
final class LargeFleetMeasure implements Measure {

    private static final Duration INTERVAL = Duration.ofSeconds(10);
    private static final Duration EXPORT_INTERVAL = Duration.ofSeconds(60);
    private static final Duration START_TARGET = Duration.ofSeconds(20);
    private static final Path RULES = Path.of("src", "test", "resources", "measure", "etcd-alerts.yaml");

    @Override
    public String name() {
        return "prometheus-10s";
    }

    /** What one program used during a window. */
    record Cost(double millisPerScrape, double megabytes) {

        Row row(String program, String method) {
            return Row.forComparison(
                    program, "%.2f ms per scrape, %.0f MB".formatted(millisPerScrape, megabytes), method);
        }
    }

    private record Costs(Cost healthy, Cost faulty) {}

    @Override
    public List<Row> rows(Effort effort) {
        Duration window = effort.pick(EXPORT_INTERVAL, Duration.ofSeconds(20));
        List<Row> rows = new ArrayList<>();
        try (ManyTargets targets = ManyTargets.startSmall(ManyTargets.scaled(effort.pick(2_000, 100)))) {
            Costs agent = measureAgent(targets, window, rows);
            targets.startAll();
            Costs plain = measurePrometheus(targets, List.of(), window.dividedBy(2), rows);
            targets.startAll();
            var unused = measurePrometheus(targets, List.of(RULES), window.dividedBy(2), rows);
            targets.startAll();
            rows.add(cpuRatio(
                    "without client checks, against Prometheus without rules",
                    measureWithoutChecks(targets, window, rows),
                    plain.healthy(),
                    1));
            rows.add(cpuRatio(
                    "against Prometheus with rules and the blackbox exporter",
                    agent.healthy(),
                    measureWithBlackbox(targets, window.dividedBy(2), rows),
                    0.33));
            rows.addAll(compare("healthy", agent.healthy(), plain.healthy()));
            rows.addAll(compare("with members down", agent.faulty(), plain.faulty()));
        }
        return rows;
    }

    private static Costs measureAgent(ManyTargets targets, Duration window, List<Row> rows) {

        try (MeasuredAgent agent = new MeasuredAgent(targets.configuration(INTERVAL))) {
            rows.add(agent.measureStart(targets.size(), START_TARGET));
            Cost healthy = measure(agent, "Agent, healthy", targets.size(), 0, window, rows);
            int stopped = targets.stopSome();
            Cost faulty = measure(
                    agent,
                    "Agent, %d members down".formatted(stopped),
                    targets.size() - stopped,
                    stopped,
                    window,
                    rows);
            return new Costs(healthy, faulty);
        }
    }

    private static Cost measure(
            MeasuredAgent agent, String name, int up, int incidents, Duration window, List<Row> rows) {
        MeasuredAgent.Window result = agent.measure(window, window, EXPORT_INTERVAL);
        long opened = agent.incidentsOpened();
        Cost cost = new Cost(result.millisPerScrape(), result.usage().peakMegabytes());
        rows.add(cost.row(
                name,
                "%d scrapes in %d s; event loop lag p99 ≤ %.0f ms; load average %.1f"
                        .formatted(
                                result.scrapes(),
                                window.toSeconds(),
                                1000 * result.lagP99Seconds(),
                                result.usage().load())));
        rows.add(Row.withGoal(
                name + ": result",
                "%d up, %d incidents since the start".formatted(result.membersUp(), opened),
                "%d up, %d incidents".formatted(up, incidents),
                result.membersUp() == up && opened == incidents,
                "same run"));
        return cost;
    }

    private static Costs measurePrometheus(ManyTargets targets, List<Path> rules, Duration window, List<Row> rows) {

        String name = rules.isEmpty() ? "Prometheus without rules" : "Prometheus with alert rules";
        try (PrometheusServer prometheus = startPrometheus(targets, rules)) {
            awaitUp(prometheus, targets.size());
            Passage.of(INTERVAL.multipliedBy(2));
            Cost healthy = measure(prometheus, name + ", healthy", window, rows);
            int stopped = targets.stopSome();
            awaitUp(prometheus, targets.size() - stopped);
            return new Costs(
                    healthy, measure(prometheus, "%s, %d members down".formatted(name, stopped), window, rows));
        }
    }

    /** Prometheus without rules, while all members are healthy. */
    static Cost measurePrometheus(ManyTargets targets, Duration window, List<Row> rows) {
        try (PrometheusServer prometheus = startPrometheus(targets, List.of())) {
            awaitUp(prometheus, targets.size());
            Passage.of(INTERVAL.multipliedBy(2));
            return measure(prometheus, "Prometheus without rules", window, rows);
        }
    }

    private static Cost measureWithoutChecks(ManyTargets targets, Duration window, List<Row> rows) {
        String configuration =
                targets.configuration(INTERVAL).replace("    members:", "    probe-every: off\n    members:");
        try (MeasuredAgent agent = new MeasuredAgent(configuration)) {
            agent.awaitReady();
            return measure(agent, "Agent without client checks", targets.size(), 0, window, rows);
        }
    }

    /** Both programs together, per scrape of a member. */
    private static Cost measureWithBlackbox(ManyTargets targets, Duration window, List<Row> rows) {
        try (BlackboxExporter blackbox = new BlackboxExporter();
                PrometheusServer prometheus =
                        startPrometheus(targets, List.of(RULES), blackbox.job(targets.addresses()))) {
            awaitUp(prometheus, targets.size());
            Passage.of(INTERVAL.multipliedBy(2));
            CompletableFuture<ResourceUsage> exporter =
                    CompletableFuture.supplyAsync(() -> ResourceUsage.measure(blackbox.pid(), window));
            Cost server = measure(prometheus, "Prometheus with alert rules and probes", window, rows);
            double probes = sum(prometheus, "sum_over_time(probe_success[%ds])".formatted(window.toSeconds()));
            Cost probing =
                    new Cost(exporter.join().millisPer(probes), exporter.join().peakMegabytes());
            rows.add(probing.row(
                    "Blackbox exporter", "%.0f successful probes in %d s".formatted(probes, window.toSeconds())));
            return new Cost(
                    server.millisPerScrape() + probing.millisPerScrape(), server.megabytes() + probing.megabytes());
        }
    }

    private static PrometheusServer startPrometheus(ManyTargets targets, List<Path> rules, JsonObject... otherJobs) {
        List<List<String>> clusters = IntStream.range(0, targets.size() / EtcdPage.MEMBERS)
                .mapToObj(i -> targets.addresses().subList(i * EtcdPage.MEMBERS, (i + 1) * EtcdPage.MEMBERS))
                .toList();
        return PrometheusServer.startOnClusters(clusters, PrometheusMeasure.familiesRead(), INTERVAL, rules, otherJobs);
    }

    private static double sum(PrometheusServer prometheus, String expression) {
        return prometheus.query("sum(" + expression + ")").values().stream()
                .mapToDouble(Double::doubleValue)
                .sum();
    }

    private static void awaitUp(PrometheusServer prometheus, int members) {
        var unused = Eventually.found(members + " targets up", MeasuredAgent.TIMEOUT, () -> {
            Passage.of(Duration.ofSeconds(1));
            return prometheus
                            .query("count(up{job='targets'} == 1) == " + members)
                            .isEmpty()
                    ? null
                    : members;
        });
    }

    private static Cost measure(PrometheusServer prometheus, String name, Duration window, List<Row> rows) {
        ResourceUsage usage = ResourceUsage.measure(prometheus.pid(), window);
        double scrapes = sum(prometheus, "count_over_time(up{job='targets'}[%ds])".formatted(window.toSeconds()));
        Cost cost = new Cost(usage.millisPer(scrapes), usage.peakMegabytes());
        rows.add(cost.row(
                name, "%.0f scrapes in %d s; load average %.1f".formatted(scrapes, window.toSeconds(), usage.load())));
        return cost;
    }

    private static List<Row> compare(String state, Cost agent, Cost prometheus) {
        return List.of(
                cpuRatio("against Prometheus without rules, " + state, agent, prometheus, 1),
                Row.ratio(
                        "Resident memory against Prometheus without rules, " + state,
                        agent.megabytes() / prometheus.megabytes(),
                        1,
                        "%.0f / %.0f MB".formatted(agent.megabytes(), prometheus.megabytes()),
                        "peak, same run"));
    }

    private static Row cpuRatio(String comparison, Cost agent, Cost other, double target) {
        return Row.ratio(
                "CPU per scrape " + comparison,
                agent.millisPerScrape() / other.millisPerScrape(),
                target,
                "%.2f / %.2f ms".formatted(agent.millisPerScrape(), other.millisPerScrape()),
                "same run");
    }
}
