package io.quorumwatch.web;

import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.internal.time.AgentClock;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The health of a running agent. */
record AgentProbes(WebSources sources, AgentClock clock, boolean isShuttingDown) implements ProbeSource {

    @Override
    public Answer liveness() {
        return ProbeRoutes.liveness(sources);
    }

    @Override
    public boolean isReady() {
        return Readiness.of(sources).ready();
    }

    @Override
    public HealthReport report() {
        return sources.health().report();
    }

    @Override
    public @Nullable Map<String, Object> readiness(String cluster, String member) {
        return new ClusterDirectory(sources).readiness(cluster, member, clock.wall());
    }
}
