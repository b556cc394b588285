package io.quorumwatch.runtime;

import io.quorumwatch.incident.activity.IncidentActivity;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.LoopMonitor;
import io.quorumwatch.internal.time.PollLoop;
import io.quorumwatch.internal.time.Timers;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.time.Duration;

/** Expires acknowledgements. The expiry is a stored and shared change, so it reaches older agents and survives a clock step. */
final class AcknowledgementExpiry extends VerticleBase {

    private static final Duration INTERVAL = Duration.ofSeconds(2);

    private final IncidentActivity activity;
    private final AgentClock clock;

    AcknowledgementExpiry(IncidentActivity activity, AgentClock clock) {
        this.activity = activity;
        this.clock = clock;
    }

    @Override
    public Future<?> start() {
        new PollLoop(Timers.of(vertx), clock, INTERVAL, () -> activity.expire(clock.wall()))
                .start(Duration.ZERO, LoopMonitor.REST_PERIOD);
        return Future.succeededFuture();
    }
}
