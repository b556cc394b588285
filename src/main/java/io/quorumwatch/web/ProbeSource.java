package io.quorumwatch.web;

import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.subscriber.FakeHealth;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What a {@link HealthRouter} reads for one request. It never blocks, and may be called from any thread. */
public interface ProbeSource {

    /** An agent that has not been deployed yet. */
    ProbeSource STARTING = new FixedProbes(FakeHealth.NONE, false);

    /** An agent that is stopping or has stopped. */
    ProbeSource STOPPED = new FixedProbes(FakeHealth.NONE, true);

    Answer liveness();

    /** Whether the agent itself is ready, whatever the state of its clusters. */
    boolean isReady();

    boolean isShuttingDown();

    HealthReport report();

    /** Returns a member's readiness, or null if there is no such member. */
    @Nullable
    Map<String, Object> readiness(String cluster, String member);
}
