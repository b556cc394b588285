package io.quorumwatch.measure;

import io.quorumwatch.testing.process.ChildProcess;
import io.quorumwatch.testing.process.Eventually;
import io.quorumwatch.testing.process.FreePorts;
import io.quorumwatch.testing.process.HttpProbe;
import io.quorumwatch.testing.process.Programs;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/** What the start of a small agent costs, on its own and embedded, and what it costs afterwards. A baseline runs in the same way. */
final class StartMeasure implements Measure.Incremental {

    private static final int STARTS = 3;

    @Override
    public String name() {
        return "start";
    }

    @Override
    public void report(Effort effort, Consumer<Row> rows) {
        List<Installation> versions = Stream.concat(Stream.of(Installation.CURRENT), Installation.baseline().stream())
                .toList();
        try (IdleEtcd etcd = new IdleEtcd(null)) {
            String configuration = etcd.workload().configuration();
            List<String> members = etcd.workload().addresses().stream()
                    .map(address -> "http://" + address)
                    .toList();
            for (Installation version : versions) {
                MeasuredAgent.restarted(configuration, version).close();
                rows.accept(row(version, "CPU until the first 200", median(() -> start(configuration, version))));
                double added = median(() -> embed(version, members)) - median(() -> embed(version, List.of()));
                rows.accept(row(version, "CPU that embedding adds to a start", added));
            }
            versions.stream()
                    .map(version -> CompletableFuture.supplyAsync(
                            () -> steady(configuration, version, effort), task -> new Thread(task).start()))
                    .toList()
                    .forEach(row -> rows.accept(row.join()));
        }
    }

    private static double start(String configuration, Installation version) {
        try (MeasuredAgent agent = new MeasuredAgent(configuration, version)) {
            agent.awaitReady();
            return ProcessUse.of(agent.process().pid()).cpuSeconds();
        }
    }

    private static double embed(Installation version, List<String> members) {
        int port = FreePorts.takeStable(1).get(0);
        List<String> command = new ArrayList<>(List.of(
                Programs.java().toString(),
                "-cp",
                version.jar() + ":test-classes",
                EmbeddingHost.class.getName(),
                String.valueOf(port)));
        command.addAll(members);
        try (ChildProcess host = ChildProcess.start("host", Path.of("target"), Map.of(), command)) {
            var unusedLine = host.awaitLine("that it listens", MeasuredAgent.TIMEOUT, "listening"::equals);
            HttpProbe http = new HttpProbe(URI.create("http://127.0.0.1:" + port));
            return Eventually.found(
                    "readiness",
                    MeasuredAgent.TIMEOUT,
                    () -> http.get("/health").status() == 200
                            ? ProcessUse.of(host.pid()).cpuSeconds()
                            : null);
        }
    }

    private static Row steady(String configuration, Installation version, Effort effort) {
        Duration period = effort.pick(Duration.ofMinutes(2), Duration.ofSeconds(10));
        try (MeasuredAgent agent = new MeasuredAgent(configuration, version);
                Prober prober = new Prober(agent.http().base(), List.of("/health/cluster-0"))) {
            ResourceUsage usage =
                    agent.measure(period, period, Callers.SCRAPE_INTERVAL).usage();
            return Row.forComparison(
                    version.name() + ": afterwards",
                    "%.2f%% of a CPU, %.0f MB"
                            .formatted(100 * usage.cpuSeconds() / period.toSeconds(), usage.peakMegabytes()),
                    "%d s after as long a warm-up, side by side; load %.1f"
                            .formatted(period.toSeconds(), usage.load()));
        }
    }

    private static double median(DoubleSupplier run) {
        return DoubleStream.generate(run).limit(STARTS).sorted().toArray()[STARTS / 2];
    }

    private static Row row(Installation version, String measure, double seconds) {
        return Row.forComparison(
                version.name() + ": " + measure, "%.2f s".formatted(seconds), "median of " + STARTS + ", on real etcd");
    }
}
