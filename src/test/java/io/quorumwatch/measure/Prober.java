package io.quorumwatch.measure;

import io.quorumwatch.testing.Waiting;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Requests health routes every second, and counts as a kubelet does: a response fails unless it is 200 within a second. */
final class Prober implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final List<Result> results = new CopyOnWriteArrayList<>();
    private final List<CompletableFuture<Boolean>> requests = new CopyOnWriteArrayList<>();

    private record Result(boolean healthy, long millis) {}

    Prober(URI agent, List<String> paths) {
        var unused = timer.scheduleAtFixedRate(
                () -> paths.forEach(path -> probe(agent.resolve(path))), 0, 1, TimeUnit.SECONDS);
    }

    private void probe(URI route) {
        long start = System.nanoTime();
        requests.add(client.sendAsync(
                        HttpRequest.newBuilder(route).timeout(Waiting.LIMIT).build(),
                        HttpResponse.BodyHandlers.discarding())
                .handle((response, failure) -> results.add(new Result(
                        response != null && response.statusCode() == 200,
                        TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start)))));
    }

    Row row(String name) {
        requests.forEach(CompletableFuture::join);
        long late = results.stream()
                .filter(result -> result.millis() >= TIMEOUT.toMillis())
                .count();
        long unhealthy = results.stream().filter(result -> !result.healthy()).count();
        return Row.withGoal(
                name,
                "%d late and %d not 200 of %d; slowest %d ms"
                        .formatted(
                                late,
                                unhealthy,
                                results.size(),
                                results.stream().mapToLong(Result::millis).max().orElseThrow()),
                "none",
                late + unhealthy == 0,
                "every second, timeout 1 s");
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
