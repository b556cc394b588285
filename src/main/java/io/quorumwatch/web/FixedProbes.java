package io.quorumwatch.web;

import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.subscriber.FakeHealth;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The health without a running agent: that of a test's fake clusters, or of no cluster. */
record FixedProbes(FakeHealth health, boolean isShuttingDown) implements ProbeSource {

    @Override
    public Answer liveness() {
        return ProbeRoutes.ALIVE;
    }

    @Override
    public boolean isReady() {
        return health.isAgentReady();
    }

    @Override
    public HealthReport report() {
        return health.report();
    }

    @Override
    public @Nullable Map<String, Object> readiness(String cluster, String member) {
        String state = health.state(cluster, member);
        return state == null ? null : Map.of("state", state);
    }
}
