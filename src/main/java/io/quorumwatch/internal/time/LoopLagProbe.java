package io.quorumwatch.internal.time;

import io.quorumwatch.internal.VertxInternals;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import org.jspecify.annotations.Nullable;

/**
 * Records the lag that its event loop's {@link LoopMonitor} measures. Deployed with as many instances as there are event loops, it sits on
 * each of them: Vert.x deals instances out in turn.
 */
public final class LoopLagProbe extends VerticleBase {

    private final AgentClock clock;
    private final LoopLag lag;
    private LoopMonitor.@Nullable Subscription subscription;

    public LoopLagProbe(AgentClock clock, LoopLag lag) {
        this.clock = clock;
        this.lag = lag;
    }

    /** How many event loops there are to sit on. */
    public static int loopsOf(Vertx vertx) {
        return VertxInternals.eventLoopCount(vertx);
    }

    @Override
    public Future<?> start() {
        subscription = LoopMonitor.recordLag(context, Timers.of(vertx), clock, lag);
        return Future.succeededFuture();
    }

    @Override
    public Future<?> stop() {
        if (subscription != null) {
            subscription.close();
        }
        return Future.succeededFuture();
    }
}
