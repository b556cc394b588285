package io.quorumwatch.measure;

import io.quorumwatch.testing.etcd.Agreement;
import io.quorumwatch.testing.etcd.RandomFaultRun;
import io.quorumwatch.testing.etcd.RandomFaultRun.Result;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

/** Agreement between the readiness probe and a writing client under random faults on real etcd. */
final class EtcdFaultsMeasure implements Measure {

    /** The documented bound for detection and for recovery at the default intervals. */
    private static final Duration ALLOWED_DELAY = Duration.ofSeconds(30);

    private static final Duration HOLD = Duration.ofSeconds(35);
    private static final int CLUSTERS = 4;

    @Override
    public String name() {
        return "etcd-faults";
    }

    @Override
    public List<Row> rows(Effort effort) {
        int faults = effort.pick(15, 2);
        List<CompletableFuture<Result>> runs = IntStream.rangeClosed(1, CLUSTERS)
                .mapToObj(seed -> CompletableFuture.supplyAsync(
                        () -> RandomFaultRun.run(seed, faults, HOLD, ALLOWED_DELAY), task -> new Thread(task).start()))
                .toList();
        CompletableFuture.allOf(runs.toArray(CompletableFuture<?>[]::new)).join();
        List<Result> results = runs.stream().map(CompletableFuture::join).toList();
        results.forEach(result -> result.agreement().disagreements().forEach(System.err::println));
        int disagreements =
                sum(results, result -> result.agreement().disagreements().size());
        int unsafe = sum(results, result -> result.unsafeRestarts().size());
        String method = "%d faults on %d clusters of three; %d of %d samples agree without any allowance"
                .formatted(
                        CLUSTERS * faults,
                        CLUSTERS,
                        sum(results, result -> result.agreement().agreed()),
                        sum(results, result -> result.agreement().samples()));
        return List.of(
                Row.withGoal(
                        "etcd: health samples that contradict a client after " + ALLOWED_DELAY.toSeconds() + " s",
                        Integer.toString(disagreements),
                        "0",
                        disagreements == 0,
                        method),
                Row.withGoal(
                        "etcd: approved restarts that stopped writes",
                        Integer.toString(unsafe),
                        "0",
                        unsafe == 0,
                        "%d approved, %d refused"
                                .formatted(sum(results, Result::approved), sum(results, Result::refused))),
                delays("etcd: first failed write to 503", results, Agreement::detections),
                delays("etcd: first successful write to 200", results, Agreement::recoveries));
    }

    private static int sum(List<Result> results, ToIntFunction<Result> count) {
        return results.stream().mapToInt(count).sum();
    }

    private static Row delays(String name, List<Result> results, Function<Agreement, List<Duration>> kind) {
        List<Double> seconds = results.stream()
                .flatMap(result -> kind.apply(result.agreement()).stream())
                .map(delay -> delay.toMillis() / 1000.0)
                .sorted()
                .toList();
        String figure = seconds.isEmpty()
                ? "none"
                : "median %.1f s, maximum %.1f s"
                        .formatted(seconds.get(seconds.size() / 2), seconds.get(seconds.size() - 1));
        return Row.forComparison(name, figure, seconds.size() + " outages");
    }
}
