package io.quorumwatch;

import static io.quorumwatch.EmbeddingHost.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.custom.WatcherOptions;
import io.quorumwatch.internal.ErrorBarrier;
import io.quorumwatch.raft.RaftReplyHandler;
import io.quorumwatch.subscriber.ClusterSubscription;
import io.quorumwatch.testing.Waiting;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An exception in a callback of the host reaches the exception handler of Vert.x. */
@Timeout(Waiting.SECONDS)
@ExtendWith(VertxExtension.class)
class HostCallbacksVertxTest {

    private final Set<String> reported = ConcurrentHashMap.newKeySet();

    @BeforeEach
    void collectExceptions(Vertx vertx) {
        vertx.exceptionHandler(error -> reported.add(error.getMessage()));
    }

    @Test
    void aSubscriberThatThrowsGetsLaterReports(Vertx vertx) {
        AtomicReference<String> service = new AtomicReference<>("serving");
        vertx.eventBus()
                .consumer(
                        Addresses.CLUSTER_REQUEST,
                        request -> request.reply(
                                JsonObject.of("watched", "kv", "service", service.get(), "status", "ready")));
        ClusterSubscription.open(vertx, "kv", report -> {
            throw new IllegalStateException(report.service().name());
        });
        await(() -> assertThat(reported).containsOnly("SERVING"));

        service.set("unknown");
        await(() -> assertThat(reported).containsOnly("SERVING", "UNKNOWN"));
    }

    @Test
    void aWatcherAndEachKindOfRaftSupplierAreReported(Vertx vertx) throws Exception {
        Agent agent = new Agent(new AgentOptions()
                .addRaftGroup("a", "n1", RaftReplyHandler.create(() -> {
                    throw new IllegalStateException("direct");
                }))
                .addRaftGroup("b", "n1", RaftReplyHandler.createBlocking(() -> {
                    throw new IllegalStateException("blocking");
                }))
                .addRaftGroup("c", "n1", RaftReplyHandler.createAsync(() -> {
                    throw new IllegalStateException("async");
                })));
        agent.register("a", new WatcherOptions("late").setSummary("it is late").setStep("Hurry."), cluster -> {
            throw new IllegalStateException("watcher");
        });
        vertx.deployVerticle(agent).await();

        await(() -> assertThat(reported).containsOnly("direct", "blocking", "async", "watcher"));
    }

    @Test
    void aRuleOrDiagnosisBehindTheBarrierIsReported(Vertx vertx) {
        vertx.runOnContext(now -> new ErrorBarrier(() -> 0).run("a rule", () -> {
            throw new IllegalStateException("rule");
        }));

        await(() -> assertThat(reported).containsOnly("rule"));
    }

    @Test
    void aListenerOfAChangeIsReported(Vertx vertx) throws Exception {
        Agent agent = new Agent(new AgentOptions());
        vertx.deployVerticle(agent).await();
        var unusedAddition = agent.addCluster("a", "raft", "eventbus:a").onSuccess(done -> {
            throw new IllegalStateException("addition");
        });
        var unusedReload = agent.reload(new AgentOptions().load()).onSuccess(done -> {
            throw new IllegalStateException("reload");
        });

        await(() -> assertThat(reported).containsOnly("addition", "reload"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"shutDown", "reload", "addCluster", "addRaftGroup", "removeCluster"})
    void aFutureSurvivesTheCloseOfVertxAndStillReportsItsListeners(String method) throws Exception {
        Vertx own = Vertx.vertx().exceptionHandler(error -> reported.add(error.getMessage()));
        Agent agent = new Agent(new AgentOptions());
        own.deployVerticle(agent).await();
        Future<Void> call = switch (method) {
            case "shutDown" -> agent.shutDown();
            case "reload" -> agent.reload(new AgentOptions().load());
            case "addCluster" -> agent.addCluster("a", "raft", "eventbus:a");
            case "addRaftGroup" ->
                agent.addRaftGroup("a", "n1", RaftReplyHandler.createAsync(() -> Future.failedFuture("none")));
            default -> agent.removeCluster("a");
        };

        Future<Void> closed = call.compose(done -> own.close());
        Waiting.await(closed);
        Waiting.await(call);
        var unused = closed.onSuccess(done -> {
            throw new IllegalStateException("late");
        });

        await(() -> assertThat(reported).contains("late"));
    }

    @Test
    void aVerticleCanShutDownTheAgentAndCloseVertx() throws Exception {
        Vertx own = Vertx.vertx();
        Agent agent = new Agent(new AgentOptions());
        own.deployVerticle(agent).await();
        Promise<Void> closed = Promise.promise();

        own.runOnContext(now -> agent.shutDown().compose(done -> own.close()).onComplete(closed));

        Waiting.await(closed.future());
        assertThat(agent.health().status().healthy()).isFalse();
    }
}
