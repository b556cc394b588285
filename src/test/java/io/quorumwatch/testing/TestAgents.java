package io.quorumwatch.testing;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.quorumwatch.Agent;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.server.WebConfig;
import io.quorumwatch.internal.time.SystemClock;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.runtime.AgentRuntime;
import java.util.List;

/** Creates agents from a configuration that a test has built. */
public final class TestAgents {

    private TestAgents() {}

    /** Returns an agent on the system's clock, whose server has neither TLS nor authentication. */
    public static Agent of(AgentConfig config, PrometheusMeterRegistry registry) {
        return new Agent(
                new AgentRuntime(config, registry, Profiles.load(), new SystemClock(), WebConfig.OPEN, List.of())
                        .interceptBus());
    }
}
