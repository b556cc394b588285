package io.quorumwatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.ComponentHealth;
import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.fleet.transport.FleetTransport;
import io.quorumwatch.internal.time.VirtualVertx;
import io.quorumwatch.metrics.VertxMetrics;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.runtime.AgentRuntime;
import io.quorumwatch.testing.CanIgnoreReturnValue;
import io.quorumwatch.watcher.registered.WatcherRegistry;
import io.quorumwatch.watcher.registered.WatcherScheduler;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.platform.commons.support.ReflectionSupport;

/** An {@link EmbeddingHost} whose agents and mocks run in virtual time. */
final class VirtualHost extends EmbeddingHost {

    private final VirtualVertx time;

    VirtualHost(VirtualVertx time) throws Exception {
        super(time.vertx(), time);
        this.time = time;
    }

    @CanIgnoreReturnValue
    Agent deploy(AgentOptions options) throws Exception {
        return deploy(time, time.vertx(), options.load(), null);
    }

    /** Deploys an agent as {@code new Agent(options)} would build it, but on the virtual clock. The transport is null without a fleet. */
    @CanIgnoreReturnValue
    static Agent deploy(VirtualVertx time, Vertx vertx, AgentConfig config, FleetTransport transport) throws Exception {
        Agent agent = new Agent(new AgentRuntime(
                config,
                VertxMetrics.newRegistry(),
                Profiles.load(),
                time,
                Agents.loadWebConfig(config),
                List.of(),
                new WatcherRegistry(),
                transport));
        time.holdWhile(() -> isCallingAWatcher(vertx));
        time.await(vertx.deployVerticle(agent));
        return agent;
    }

    /** Registered watchers run on the agent's own threads, and would time out if the clock did not wait for them. */
    private static boolean isCallingAWatcher(Vertx vertx) {
        return ((VertxInternal) vertx)
                .deploymentManager().deployments().stream()
                        .flatMap(each -> each.deployment().instances().stream())
                        .filter(WatcherScheduler.class::isInstance)
                        .flatMap(scheduler -> ((Map<?, ?>) field(scheduler, "loops")).values().stream())
                        .anyMatch(loop -> (Boolean) field(loop, "executing"));
    }

    private static Object field(Object owner, String name) {
        try {
            return ReflectionSupport.tryToReadFieldValue(owner.getClass().getDeclaredField(name), owner)
                    .get();
        } catch (Exception missing) {
            throw new AssertionError(missing);
        }
    }

    void undeploy(Agent agent) {
        time.await(time.vertx().undeploy(agent.deploymentID()));
    }

    void eventually(Runnable assertion) {
        time.eventually("the agent catches up", assertion::run);
    }

    @Override
    void awaitMessage(String... parts) {
        eventually(() ->
                assertThat(messages()).anySatisfy(message -> assertThat(message).contains(parts)));
    }

    @CanIgnoreReturnValue
    ComponentHealth awaitStatus(Agent agent, String name, HealthStatus status, String reason) {
        ComponentHealth[] found = new ComponentHealth[1];
        eventually(() -> {
            found[0] = agent.health().components().get(name);
            assertThat(found[0])
                    .as(name)
                    .matches(each -> each.status() == status && Objects.equals(each.reason(), reason));
        });
        return found[0];
    }
}
