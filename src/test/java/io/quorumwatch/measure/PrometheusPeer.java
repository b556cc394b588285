package io.quorumwatch.measure;

import io.quorumwatch.testing.process.BlackboxExporter;
import io.quorumwatch.testing.process.PrometheusServer;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Prometheus in place of the agent: alone, or with alert rules and the blackbox exporter. */
final class PrometheusPeer {

    private static final Path RULES = Path.of("src", "test", "resources", "measure", "etcd-alerts.yaml");

    private final Workload workload;
    private final Duration warmUp;
    private final Duration window;
    private final @Nullable JsonObject tls;

    PrometheusPeer(Workload workload, Duration warmUp, Duration window) {
        this.workload = workload;
        this.warmUp = warmUp;
        this.window = window;
        tls = workload.tls() == null ? null : workload.tls().client("_");
    }

    /** Runs a measurement beside the caller's. */
    static <T> CompletableFuture<T> meanwhile(Supplier<T> measurement) {
        return CompletableFuture.supplyAsync(measurement, task -> new Thread(task).start());
    }

    Cost alone() {
        try (PrometheusServer prometheus = start(List.of())) {
            Passage.of(warmUp);
            return new Cost(
                    "Prometheus alone",
                    ResourceUsage.measure(prometheus.pid(), window),
                    successes(prometheus, "up{job='targets'}"),
                    window);
        }
    }

    Cost withRulesAndExporter() {
        try (BlackboxExporter blackbox = new BlackboxExporter(tls);
                PrometheusServer prometheus = start(List.of(RULES), blackbox.job(workload.addresses()))) {
            Passage.of(warmUp);
            CompletableFuture<ResourceUsage> exporter = meanwhile(() -> ResourceUsage.measure(blackbox.pid(), window));
            ResourceUsage both = ResourceUsage.measure(prometheus.pid(), window).plus(exporter.join());
            return new Cost(
                    "Prometheus with rules and the exporter (%.0f probes passed)"
                            .formatted(successes(prometheus, "probe_success")),
                    both,
                    successes(prometheus, "up{job='targets'}"),
                    window);
        }
    }

    private PrometheusServer start(List<Path> rules, JsonObject... otherJobs) {
        return PrometheusServer.startOnClusters(
                workload.clusters(), PrometheusMeasure.familiesRead(), workload.interval(), rules, tls, otherJobs);
    }

    private double successes(PrometheusServer prometheus, String series) {
        return prometheus.sum("sum_over_time(%s[%ds] offset 1s)".formatted(series, window.toSeconds()));
    }
}
