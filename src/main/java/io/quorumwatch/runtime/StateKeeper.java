package io.quorumwatch.runtime;

import io.quorumwatch.internal.disk.StateDirectory;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.Deadlines;
import io.quorumwatch.internal.time.LoopMonitor;
import io.quorumwatch.internal.time.OnContext;
import io.quorumwatch.internal.time.PollLoop;
import io.quorumwatch.internal.time.Timers;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Retries the state directory's failed saves and reports its problems. Stops after all stores, and then releases the lock. */
final class StateKeeper extends VerticleBase {

    private static final Duration INTERVAL = Duration.ofSeconds(2);
    private static final long STOP_TIMEOUT_SECONDS = 2;

    private final @Nullable StateDirectory directory;
    private final AgentClock clock;
    private @Nullable PollLoop loop;

    /** Whether the last check found nothing to report. */
    private boolean clean;

    StateKeeper(@Nullable StateDirectory directory, AgentClock clock) {
        this.directory = directory;
        this.clock = clock;
    }

    /** Call once the health aggregator has started. */
    Future<Void> reportTo(SelfReport report) {
        return OnContext.run(context, () -> {
            StateDirectory state = directory;
            if (state != null) {
                loop = new PollLoop(Timers.of(vertx), clock, INTERVAL, tick -> check(state, report));
                loop.start(Duration.ZERO, LoopMonitor.REST_PERIOD);
            }
            return Future.succeededFuture();
        });
    }

    private Future<?> check(StateDirectory state, SelfReport report) {
        if (!state.needsAttention() && clean) {
            return Future.succeededFuture();
        }
        clean = false;
        return vertx.executeBlocking(
                        () -> {
                            state.retry();
                            return state.damagedFiles();
                        },
                        false)
                .onSuccess(damaged -> {
                    String error = state.saveError();
                    clean = error == null && damaged.isEmpty();
                    report.stateFiles(error, damaged);
                });
    }

    @Override
    public Future<?> stop() {
        if (loop != null) {
            loop.stop();
        }
        StateDirectory state = directory;
        if (state == null) {
            return Future.succeededFuture();
        }
        Future<Void> closed = vertx.executeBlocking(
                () -> {
                    try (state) {
                        state.retry();
                        return null;
                    }
                },
                false);
        return Deadlines.within(Duration.ofSeconds(STOP_TIMEOUT_SECONDS), "close the state directory", closed)
                .otherwiseEmpty();
    }
}
