package io.quorumwatch.internal.time;

import io.quorumwatch.bus.AgentDoubt;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reports the pauses and clock jumps that the {@link LoopMonitor} of its event loop detects. */
public final class PauseWatch extends VerticleBase {

    private final AgentClock clock;
    private final Consumer<AgentDoubt> tell;
    private LoopMonitor.@Nullable Subscription subscription;

    /**
     * @param tell told of every doubt, on this verticle's event loop
     */
    public PauseWatch(AgentClock clock, Consumer<AgentDoubt> tell) {
        this.clock = clock;
        this.tell = tell;
    }

    @Override
    public Future<?> start() {
        subscription = LoopMonitor.onDoubt(context, Timers.of(vertx), clock, tell);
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
