package io.quorumwatch.measure;

import io.quorumwatch.testing.process.Eventually;
import io.quorumwatch.testing.process.WorkDirectory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Times each command and each reading route at 1, 30 and 300 healthy clusters. {@link HostMeasure} times a host's reservation. */
final class InterfacesMeasure implements Measure.Incremental {

    private static final int REQUESTS = 9;

    private static final List<String> ROUTES = List.of(
            "/health",
            "/health/cluster-0",
            "/health/cluster-0/members/m1",
            "/metrics",
            "/metrics?level=basic",
            "/api/v1/clusters",
            "/api/v1/clusters/cluster-0",
            "/api/v1/clusters/cluster-0?advice",
            "/api/v1/clusters/cluster-0/messages",
            "/api/v1/clusters/cluster-0/safe-to-restart?member=m1",
            "/api/v1/clusters/cluster-0/outages",
            "/api/v1/clusters/cluster-0/charts",
            "/api/v1/hosts",
            "/api/v1/hosts/db-1",
            "/api/v1/history",
            "/api/v1/incidents",
            "/api/v1/blind-spots",
            "/api/v1/maintenance",
            "/runbook/cluster-0");

    private static final List<String> COMMANDS = List.of(
            "check",
            "check --live",
            "generate rules --config quorumwatch.yaml",
            "status --url URL",
            "explain --url URL",
            "maintenance list --url URL",
            "safe-to-restart cluster-0 m1 --url URL",
            "safe-to-restart --host db-1 --url URL",
            "roll cluster-0 --dry-run --url URL -- echo {member}",
            "record --for 3s --to recording-RUN",
            "replay recording-0");

    @Override
    public String name() {
        return "interfaces";
    }

    @Override
    public void report(Effort effort, Consumer<Row> rows) {
        for (int clusters : effort == Effort.FULL ? List.of(1, 30, 300) : List.of(1)) {
            try (WorkDirectory files = WorkDirectory.create("interfaces");
                    ManyTargets targets = ManyTargets.startSmall(clusters);
                    MeasuredAgent agent =
                            new MeasuredAgent(configuration(targets, files.write("token", "benchmark")))) {
                agent.awaitReady();
                var unused = Eventually.found(
                        "a first approval",
                        MeasuredAgent.TIMEOUT,
                        () -> agent.http()
                                                .get("/api/v1/hosts/db-1/safe-to-restart")
                                                .status()
                                        == 200
                                ? agent
                                : null);
                ROUTES.forEach(route -> rows.accept(timeRoute(route, clusters, agent)));
                COMMANDS.forEach(command -> rows.accept(timeCommand(command, clusters, agent)));
            }
        }
    }

    private static String configuration(ManyTargets targets, Path token) {
        return HostMeasure.configuration(targets.addresses(), token);
    }

    private static Row timeRoute(String route, int clusters, MeasuredAgent agent) {
        long pid = agent.process().pid();
        var unused = agent.http().get(route);
        double before = ProcessUse.of(pid).cpuSeconds();
        List<Double> millis = IntStream.range(0, REQUESTS)
                .mapToObj(request -> {
                    long startNanos = System.nanoTime();
                    int status = agent.http().get(route).status();
                    return status == 200 ? (System.nanoTime() - startNanos) / 1e6 : Double.POSITIVE_INFINITY;
                })
                .toList();
        double cpuMillis = 1000 * (ProcessUse.of(pid).cpuSeconds() - before) / REQUESTS;
        return Row.forComparison(
                "`%s`, %d clusters".formatted(route, clusters),
                "%.0f ms, %.0f ms of CPU".formatted(Figures.of(millis).percentile(50), cpuMillis),
                "median of " + REQUESTS + "; the CPU includes the agent's scrapes meanwhile");
    }

    private static Row timeCommand(String command, int clusters, MeasuredAgent agent) {
        String line = command.replace("URL", agent.http().base().toString());
        var unused = Installation.CURRENT.cpuSecondsOf(
                agent.directory(), List.of(line.replace("RUN", "0").split(" ")));
        long startNanos = System.nanoTime();
        double cpuSeconds = Installation.CURRENT.cpuSecondsOf(
                agent.directory(), List.of(line.replace("RUN", "1").split(" ")));
        Duration elapsed = Duration.ofNanos(System.nanoTime() - startNanos);
        return Row.forComparison(
                "`%s`, %d clusters".formatted(command, clusters),
                "%.1f s, %.1f s of CPU".formatted(elapsed.toMillis() / 1e3, cpuSeconds),
                "its second run");
    }
}
