package io.quorumwatch.watcher.registered;

import io.quorumwatch.config.DurationText;
import io.quorumwatch.health.ClusterSnapshot;
import io.quorumwatch.internal.ErrorBarrier;
import io.quorumwatch.internal.HostExceptions;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.Alarm;
import io.quorumwatch.internal.time.Deadline;
import io.quorumwatch.internal.time.Timers;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Calls one watcher at its interval, with a deadline, and stores each result. Confined to the scheduler's context. */
final class WatcherLoop {

    /** The longest wait after a failure. With the longest timeout, a failure repeats within {@link ErrorBarrier#CLEAR_AFTER}. */
    private static final Duration RETRY = Duration.ofSeconds(10);

    /** How often to check whether the agent has begun to monitor the cluster. */
    private static final Duration IDLE = Duration.ofSeconds(1);

    private static final Deadline.Grace GRACE =
            new Deadline.Grace(Duration.ofMillis(500), Duration.ofMillis(500), () -> false);

    private static final Logger logger = LoggerFactory.getLogger(WatcherLoop.class);

    private final Registration registration;
    private final Supplier<@Nullable ClusterSnapshot> cluster;
    private final Executor executor;
    private final Context context;
    private final ErrorBarrier barrier;
    private final AgentClock clock;
    private final Alarm next;
    private final Deadline deadline;

    /** Changes when a call ends, so that its late result is ignored. */
    private long call;

    private boolean failing;

    /** A watcher that blocks is not called again until it returns, so that it holds at most one thread. */
    private volatile boolean executing;

    /** The {@code executor} runs the watcher's own code. */
    WatcherLoop(
            Registration registration,
            Supplier<@Nullable ClusterSnapshot> cluster,
            Executor executor,
            Context context,
            ErrorBarrier barrier,
            AgentClock clock) {
        this.registration = registration;
        this.cluster = cluster;
        this.executor = executor;
        this.context = context;
        this.barrier = barrier;
        this.clock = clock;
        Timers timers = Timers.of(context.owner());
        next = new Alarm(timers, clock, this::run);
        deadline = new Deadline(timers, clock, GRACE, this::timedOut);
    }

    void run() {
        stop();
        ClusterSnapshot snapshot = cluster.get();
        if (snapshot == null || !snapshot.looked() || !declares(snapshot)) {
            failing = false;
            finish(Result.NONE, IDLE);
        } else if (registration.isUndeployed()) {
            failing = false;
            finish(Result.UNDEPLOYED, IDLE);
        } else if (executing) {
            timedOut();
        } else {
            deadline.setIn(registration.declaration().timeout());
            call(new SnapshotContext(snapshot, clock.wall()), call);
        }
    }

    /** An undeployment takes effect at once, however long the interval is. */
    void checkDeployment() {
        if (registration.isUndeployed() && !registration.result().equals(Result.UNDEPLOYED)) {
            run();
        }
    }

    void stop() {
        call++;
        next.cancel();
        deadline.cancel();
    }

    private boolean declares(ClusterSnapshot snapshot) {
        return snapshot.state()
                .plan()
                .catalogue()
                .registered()
                .contains(registration.declaration().entry().spec());
    }

    private void call(SnapshotContext view, long number) {
        executing = true;
        executor.execute(() -> {
            Future<@Nullable Boolean> answer = invoke(view);
            executing = false;
            answer.onComplete(result -> context.runOnContext(now -> {
                if (number != call) {
                    return;
                }
                if (result.succeeded()) {
                    succeed(Result.of(result.result(), view.evidence()));
                } else {
                    // The exception's message may contain anything, so only the log has it.
                    fail("failed with " + result.cause().getClass().getName(), result.cause());
                }
            }));
        });
    }

    private Future<@Nullable Boolean> invoke(SnapshotContext view) {
        try {
            return Objects.requireNonNull(registration.watcher().holds(view), "the watcher returned no future");
        } catch (Throwable error) {
            HostExceptions.report(Objects.requireNonNullElse(registration.verticle(), context), error);
            return Future.failedFuture(error);
        }
    }

    private void succeed(Result result) {
        failing = false;
        finish(result, registration.declaration().interval());
    }

    private void timedOut() {
        fail("timed out after " + DurationText.format(registration.declaration().timeout()), null);
    }

    /** One failure is only logged: a lost request is not worth a notification. */
    private void fail(String error, @Nullable Throwable cause) {
        if (failing) {
            barrier.report("the watcher " + registration.key(), error, cause);
        } else {
            logger.atWarn()
                    .addKeyValue("cluster_id", registration.cluster())
                    .addKeyValue("condition", registration.key())
                    .addKeyValue("error", error)
                    .setCause(cause)
                    .log("watcher_failed");
        }
        failing = true;
        finish(
                Result.failed(error),
                Collections.min(List.of(registration.declaration().interval(), RETRY)));
    }

    private void finish(Result result, Duration pause) {
        stop();
        registration.setResult(result);
        next.setIn(pause);
    }
}
