package io.quorumwatch.measure;

import io.quorumwatch.testing.process.Eventually;
import io.quorumwatch.testing.process.PrometheusServer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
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
    private record Cost(double millisPerScrape, double megabytes) {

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
            rows.addAll(compare("healthy", agent.healthy(), plain.healthy()));
            rows.addAll(compare("with members down", agent.faulty(), plain.faulty()));
        }
        return rows;
    }

    private static Costs measureAgent(ManyTargets targets, Duration window, List<Row> rows) {
        long launched = System.nanoTime();
        try (MeasuredAgent agent = new MeasuredAgent(targets.configuration(INTERVAL))) {
            agent.awaitReady();
            Duration start = Duration.ofNanos(System.nanoTime() - launched);
            rows.add(Row.withGoal(
                    "Launch until all %d members are ready".formatted(targets.size()),
                    start.toSeconds() + " s",
                    "≤ " + START_TARGET.toSeconds() + " s",
                    start.compareTo(START_TARGET) <= 0,
                    "18 kB mock targets at 10 s"));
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
        List<List<String>> clusters = IntStream.range(0, targets.size() / EtcdPage.MEMBERS)
                .mapToObj(i -> targets.addresses().subList(i * EtcdPage.MEMBERS, (i + 1) * EtcdPage.MEMBERS))
                .toList();
        String name = rules.isEmpty() ? "Prometheus without rules" : "Prometheus with alert rules";
        try (PrometheusServer prometheus =
                PrometheusServer.startOnClusters(clusters, PrometheusMeasure.familiesRead(), INTERVAL, rules)) {
            awaitUp(prometheus, targets.size());
            Passage.of(INTERVAL.multipliedBy(2));
            Cost healthy = measure(prometheus, name + ", healthy", window, rows);
            int stopped = targets.stopSome();
            awaitUp(prometheus, targets.size() - stopped);
            return new Costs(
                    healthy, measure(prometheus, "%s, %d members down".formatted(name, stopped), window, rows));
        }
    }

    private static void awaitUp(PrometheusServer prometheus, int members) {
        var unused = Eventually.found(members + " targets up", MeasuredAgent.TIMEOUT, () -> {
            Passage.of(Duration.ofSeconds(1));
            return prometheus.query("count(up == 1) == " + members).isEmpty() ? null : members;
        });
    }

    private static Cost measure(PrometheusServer prometheus, String name, Duration window, List<Row> rows) {
        ResourceUsage usage = ResourceUsage.measure(prometheus.pid(), window);
        double scrapes =
                prometheus.query("sum(count_over_time(up[%ds]))".formatted(window.toSeconds())).values().stream()
                        .mapToDouble(Double::doubleValue)
                        .sum();
        Cost cost = new Cost(usage.millisPer(scrapes), usage.peakMegabytes());
        rows.add(cost.row(
                name, "%.0f scrapes in %d s; load average %.1f".formatted(scrapes, window.toSeconds(), usage.load())));
        return cost;
    }

    private static List<Row> compare(String state, Cost agent, Cost prometheus) {
        return List.of(
                Row.ratio(
                        "CPU per scrape against Prometheus without rules, " + state,
                        agent.millisPerScrape() / prometheus.millisPerScrape(),
                        1,
                        "%.2f / %.2f ms".formatted(agent.millisPerScrape(), prometheus.millisPerScrape()),
                        "same run"),
                Row.ratio(
                        "Resident memory against Prometheus without rules, " + state,
                        agent.megabytes() / prometheus.megabytes(),
                        1,
                        "%.0f / %.0f MB".formatted(agent.megabytes(), prometheus.megabytes()),
                        "peak, same run"));
    }
}
