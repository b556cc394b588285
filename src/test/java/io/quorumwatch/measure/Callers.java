package io.quorumwatch.measure;

import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.PrometheusServer;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** What calls an agent in production: Prometheus every 30 s with its default timeout, and a probe every second. */
final class Callers implements AutoCloseable {

    static final Duration SCRAPE_INTERVAL = Duration.ofSeconds(30);

    private static final int TIMED_REQUESTS = 5;

    private final URI agent;
    private final PrometheusServer prometheus;
    private final Prober prober;

    Callers(MeasuredAgent measured) {
        agent = measured.http().base();
        prometheus = PrometheusServer.startOn(agent, SCRAPE_INTERVAL);
        prober = new Prober(agent, List.of("/health/cluster-0"));
    }

    /** What they have experienced since their start. */
    List<Row> rows(String program) {
        double all = prometheus.sum("count_over_time(up[1h])");
        double succeeded = prometheus.sum("sum_over_time(up[1h])");
        return List.of(
                prober.row(program + ": probes"),
                Row.withGoal(
                        program + ": Prometheus's scrapes",
                        "%.0f of %.0f succeeded".formatted(succeeded, all),
                        "all",
                        all > 0 && succeeded == all,
                        "%.0f series; slowest %.1f s, with storing"
                                .formatted(
                                        prometheus.sum("max_over_time(scrape_samples_scraped[1h])"),
                                        prometheus.sum("max_over_time(scrape_duration_seconds[1h])"))));
    }

    /** Timed apart from Prometheus's scrapes, whose duration includes storing the samples. */
    Row responseTime(String level, int targetSeconds) {
        HttpClient client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        HttpRequest request = HttpRequest.newBuilder(agent.resolve("/metrics?level=" + level))
                .headers("Accept", "application/openmetrics-text", "Accept-Encoding", "gzip")
                .timeout(Waiting.LIMIT)
                .build();
        List<Double> seconds = new ArrayList<>();
        for (int i = 0; i < TIMED_REQUESTS; i++) {
            long start = System.nanoTime();
            int status = client.sendAsync(request, HttpResponse.BodyHandlers.discarding())
                    .join()
                    .statusCode();
            seconds.add(status == 200 ? (System.nanoTime() - start) / 1e9 : Double.POSITIVE_INFINITY);
        }
        Figures times = Figures.of(seconds);
        return Row.withGoal(
                "/metrics, " + level,
                "median %.2f s, slowest %.2f s".formatted(times.percentile(50), times.largest()),
                "< " + targetSeconds + " s",
                times.largest() < targetSeconds,
                TIMED_REQUESTS + " requests with gzip");
    }

    @Override
    public void close() {
        prober.close();
        prometheus.close();
    }
}
