package io.quorumwatch.internal;

import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Confines a bug to the part that has it. Whatever a part throws is caught and recorded as the agent's own error, and the caller continues
 * with a fallback. An error is logged when it begins and when it clears, however many clusters it affects. Thread-safe.
 */
public final class ErrorBarrier {

    /** Catches nothing, so that a replay or a test fails on a bug. */
    public static final ErrorBarrier NONE = new ErrorBarrier(null, "");

    /** An error clears after this long without a repetition. The rarest periodic work, repeating an alert, runs once a minute. */
    public static final Duration CLEAR_AFTER = Duration.ofSeconds(75);

    private static final Logger logger = LoggerFactory.getLogger(ErrorBarrier.class);

    private record Failure(String description, long lastNanos) {}

    private record Failures(Map<String, Failure> byPart, LongSupplier nanos) {}

    private final @Nullable Failures failures;
    private final String cluster;

    /** Creates a barrier that reads the monotonic time from {@code nanos}. */
    public ErrorBarrier(LongSupplier nanos) {
        this(new Failures(new ConcurrentHashMap<>(), nanos), "agent");
    }

    private ErrorBarrier(@Nullable Failures failures, String cluster) {
        this.failures = failures;
        this.cluster = cluster;
    }

    /** Returns a view of this barrier whose errors name the cluster. */
    public ErrorBarrier forCluster(String name) {
        return new ErrorBarrier(failures, name);
    }

    /**
     * Returns the result of the work, or of the fallback if the work throws.
     *
     * @param part what runs, as the subject of a sentence; one of a fixed set of names
     */
    public <T> T call(String part, Supplier<T> work, Supplier<T> fallback) {
        try {
            return work.get();
        } catch (Throwable error) {
            if (failures == null) {
                throw error;
            }
            if (!failures.byPart().containsKey(part)) {
                HostExceptions.report(Vertx.currentContext(), error);
            }
            // The description goes to receivers, so it leaves out the exception's message, which may contain anything.
            report(part, "threw " + error.getClass().getName(), error);
            return fallback.get();
        }
    }

    /** Runs the work and returns whether it completed; see {@link #call}. */
    public boolean attempt(String part, Runnable work) {
        return call(
                part,
                () -> {
                    work.run();
                    return true;
                },
                () -> false);
    }

    /** Runs work whose failure needs no fallback; see {@link #call}. */
    public void run(String part, Runnable work) {
        var unused = attempt(part, work);
    }

    /** Forgets the errors that have cleared, and describes the others by part. */
    public SortedMap<String, String> errors() {
        SortedMap<String, String> current = new TreeMap<>();
        if (failures != null) {
            long now = failures.nanos().getAsLong();
            failures.byPart().forEach((part, failure) -> {
                if (now - failure.lastNanos() >= CLEAR_AFTER.toNanos()
                        && failures.byPart().remove(part, failure)) {
                    logger.atInfo().addKeyValue("part", part).log("internal_error_cleared");
                } else {
                    current.put(part, failure.description());
                }
            });
        }
        return current;
    }

    /**
     * Records a failure of work that ran elsewhere.
     *
     * @param what the rest of the sentence that begins with the part; receivers see it
     */
    public void report(String part, String what, @Nullable Throwable error) {
        Failures known = failures;
        if (known == null) {
            return;
        }
        long now = known.nanos().getAsLong();
        if (known.byPart().computeIfPresent(part, (same, first) -> new Failure(first.description(), now)) != null) {
            return;
        }
        String description = part + " " + what + " for " + cluster;
        if (known.byPart().putIfAbsent(part, new Failure(description, now)) == null) {
            logger.atError()
                    .addKeyValue("cluster_id", cluster)
                    .addKeyValue("part", part)
                    .setCause(error)
                    .log("internal_error");
        }
    }
}
