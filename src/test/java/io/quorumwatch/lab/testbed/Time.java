package io.quorumwatch.lab.testbed;

import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Wall-clock time in epoch milliseconds, the unit of recordings. */
public final class Time {

    private static final Duration POLL = Duration.ofMillis(500);

    private Time() {}

    public static long now() {
        return System.currentTimeMillis();
    }

    public static void sleep(Duration duration) {
        try {
            Thread.sleep(duration.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Returns whether the condition became true in time. */
    public static boolean await(Duration timeout, BooleanSupplier condition) {
        long deadline = now() + timeout.toMillis();
        while (!condition.getAsBoolean()) {
            if (now() >= deadline) {
                return false;
            }
            sleep(POLL);
        }
        return true;
    }

    public static void require(String what, Duration timeout, BooleanSupplier condition) {
        if (!await(timeout, condition)) {
            throw new IllegalStateException("timed out waiting until " + what);
        }
    }

    /** Runs the task now and then at this interval. Closing the result waits for a running task, and throws if one has failed. */
    public static Undo repeat(Duration interval, Runnable task) {
        ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
        ScheduledFuture<?> runs = thread.scheduleAtFixedRate(task, 0, interval.toMillis(), TimeUnit.MILLISECONDS);
        return () -> {
            boolean failed = runs.isDone() && !runs.isCancelled();
            thread.shutdown();
            require("a repeated task ends", Duration.ofMinutes(1), () -> ends(thread));
            if (failed) {
                try {
                    runs.get();
                } catch (ExecutionException | InterruptedException e) {
                    throw new IllegalStateException("a repeated task failed: " + e.getMessage(), e);
                }
            }
        };
    }

    private static boolean ends(ScheduledExecutorService thread) {
        try {
            return thread.awaitTermination(1, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
