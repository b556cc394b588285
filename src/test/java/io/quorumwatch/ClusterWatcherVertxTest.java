package io.quorumwatch;

import static io.quorumwatch.bus.HealthStatus.AFFECTED;
import static io.quorumwatch.bus.HealthStatus.READY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.custom.WatcherContext;
import io.quorumwatch.custom.WatcherOptions;
import io.quorumwatch.internal.time.VirtualVertx;
import io.quorumwatch.testing.CanIgnoreReturnValue;
import io.vertx.core.Deployable;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Watchers that are verticles, and verticles with several instances. The member and Slack are mocks. */
@Tag("slow")
class ClusterWatcherVertxTest {

    private static final int INSTANCES = 4;
    private static final int UNKNOWN = -1;

    @AutoClose
    private final VirtualVertx time = new VirtualVertx();

    private final AtomicIntegerArray orders = new AtomicIntegerArray(INSTANCES);
    private VirtualHost host;

    private class Backlog extends ClusterWatcher {
        private final int instance;

        Backlog(String cluster, int instance) {
            super(cluster, options());
            this.instance = instance;
        }

        @Override
        public Future<Boolean> holds(WatcherContext cluster) {
            return hasBacklog(cluster, instance);
        }
    }

    @BeforeEach
    void startMocks() throws Exception {
        host = new VirtualHost(time);
    }

    @ParameterizedTest
    @ValueSource(strings = {"before the agent", "after the agent", "with register"})
    void firesIfAnyInstanceSaysSo(String how) throws Exception {
        if (how.equals("before the agent")) {
            deploy(instance -> new Backlog("kv", instance));
        }
        Agent agent = host.deploy(host.options("kv"));
        if (how.equals("after the agent")) {
            deploy(instance -> new Backlog("kv", instance));
        } else if (how.equals("with register")) {
            deploy(instance -> context -> {
                agent.register("kv", options(), cluster -> hasBacklog(cluster, instance));
                return Future.succeededFuture();
            });
        }

        for (int instance : List.of(INSTANCES - 1, 0)) {
            host.awaitStatus(agent, "kv/backlog", READY, null);
            orders.set(1, UNKNOWN);
            orders.set(instance, 7);
            host.awaitStatus(agent, "kv/backlog", AFFECTED, "backlog");
            host.awaitMessage("its outbox is not drained", "Drain 7 orders.");

            orders.set(instance, 0);
            time.run(Duration.ofSeconds(15));
            assertThat(agent.openIncidents()).as("one instance cannot tell").isNotEmpty();
            orders.set(1, 0);
        }
    }

    @Test
    void outlivesItsAgentAndCanBeRedeployed() throws Exception {
        orders.set(2, 7);
        String first = deploy(instance -> new Backlog("kv", instance));
        host.undeploy(host.deploy(host.options("kv")));

        Agent agent = host.deploy(host.options("kv"));
        host.awaitStatus(agent, "kv/backlog", AFFECTED, "backlog");

        time.await(time.vertx().undeploy(first));
        orders.set(2, 0);
        deploy(instance -> new Backlog("kv", instance));
        host.awaitStatus(agent, "kv/backlog", READY, null);
    }

    @Test
    void anEarlyWatcherWaitsForItsClusterAndDoesNotFailTheAgent() throws Exception {
        orders.set(0, 7);
        deploy(instance -> new Backlog("later", instance));
        Agent agent = host.deploy(host.options("kv"));
        host.awaitStatus(agent, "kv/service", READY, null);

        for (int i = 0; i < 2; i++) {
            time.await(agent.addCluster(host.cluster("later")));
            host.awaitStatus(agent, "later/backlog", AFFECTED, "backlog");
            time.await(agent.removeCluster("later"));
            host.eventually(() -> assertThat(agent.health().components()).doesNotContainKey("later/backlog"));
        }
    }

    @Test
    void otherDuplicatesAndMistakesFailTheirOwnDeployment() throws Exception {
        deploy(instance -> new Backlog("kv", instance));
        assertThatThrownBy(() -> deploy(instance -> new Backlog("kv", instance)))
                .hasMessageContaining("already registered for kv");

        Agent agent = host.deploy(host.options("kv", "other"));
        assertThatThrownBy(() -> deploy(instance -> new Backlog("typo", instance)))
                .hasMessageContaining("there is no cluster 'typo'");
        assertThatThrownBy(() -> deploy(instance -> context -> {
                    agent.register("other", options().setOutage(instance == 2), cluster -> hasBacklog(cluster, 0));
                    return Future.succeededFuture();
                }))
                .hasMessageContaining("must use the same options");
        assertThatThrownBy(() -> time.await(time.vertx().deployVerticle(context -> {
                    agent.register("other", options("twice"), cluster -> hasBacklog(cluster, 0));
                    agent.register("other", options("twice"), cluster -> hasBacklog(cluster, 1));
                    return Future.succeededFuture();
                })))
                .hasMessageContaining("already registered for other");
        host.awaitStatus(agent, "kv/backlog", READY, null);
    }

    @Test
    void isCalledOnlyAfterItsSetUp() throws Exception {
        Agent agent = host.deploy(host.options("kv"));
        Promise<Void> ready = Promise.promise();
        Future<String> deployed = time.vertx().deployVerticle(new Backlog("kv", 0) {
            @Override
            protected Future<?> setUp() {
                return ready.future();
            }
        });
        time.run(Duration.ofSeconds(5));
        assertThat(agent.health().components()).doesNotContainKey("kv/backlog");

        ready.complete();
        time.await(deployed);
        host.awaitStatus(agent, "kv/backlog", READY, null);
    }

    @CanIgnoreReturnValue
    private String deploy(IntFunction<Deployable> instances) {
        AtomicInteger next = new AtomicInteger();
        return time.await(time.vertx()
                .deployVerticle(
                        () -> instances.apply(next.getAndIncrement()),
                        new DeploymentOptions().setInstances(INSTANCES)));
    }

    private Future<Boolean> hasBacklog(WatcherContext cluster, int instance) {
        int waiting = orders.get(instance);
        cluster.addEvidence("orders", waiting);
        return waiting == UNKNOWN ? Future.succeededFuture() : Future.succeededFuture(waiting > 0);
    }

    private static WatcherOptions options() {
        return options("backlog");
    }

    private static WatcherOptions options(String condition) {
        return new WatcherOptions(condition)
                .setSummary("its outbox is not drained")
                .setStep("Drain {detail.orders} orders.")
                .setInterval(Duration.ofSeconds(1));
    }
}
