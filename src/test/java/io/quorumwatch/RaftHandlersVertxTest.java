package io.quorumwatch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.raft.RaftLifecycle;
import io.quorumwatch.raft.RaftReply;
import io.quorumwatch.raft.RaftReplyHandler;
import io.quorumwatch.raft.RaftRole;
import io.vertx.core.Future;
import io.vertx.ext.web.Router;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Several groups in one JVM, whose mock members give their handlers to the agent. */
@Tag("slow")
class RaftHandlersVertxTest {

    private static final RaftReplyHandler FOLLOWING = RaftReplyHandler.create(
            () -> new RaftReply().setRole(RaftRole.FOLLOWER).setLeader("n2").setPeers(List.of("n2")));
    private static final RaftReplyHandler FAILED = RaftReplyHandler.create(() -> new RaftReply().setError("disk full"));

    @AutoClose
    private final RaftWorld world = new RaftWorld();

    private final Router router = Router.router(world.vertx);

    private Future<Void> add(String group, RaftReplyHandler handler) {
        Agent agent = world.agent;
        router.get("/" + group + "/raft").handler(handler);
        return agent.addRaftGroup(group, "n1", handler);
    }

    static AgentOptions options(
            Router router, String member, List<String> groups, Map<String, Supplier<RaftReply>> opened) {
        Supplier<RaftReply> starting = () -> new RaftReply().setLifecycle(RaftLifecycle.STARTING);
        AgentOptions options = new AgentOptions();
        for (String group : groups) {
            RaftReplyHandler handler = RaftReplyHandler.createBlocking(
                    () -> opened.getOrDefault(group, starting).get());
            router.get("/" + group + "/raft").handler(handler);
            options = options.addRaftGroup(group, member, handler);
        }
        return options;
    }

    @Test
    void theRecipeIsNotReadyUntilEachKnownGroupRunsOrIsRemoved() throws Exception {
        Map<String, Supplier<RaftReply>> opened = new ConcurrentHashMap<>();
        Runnable notReady = () -> assertThat(world.agent.health().status()).isEqualTo(HealthStatus.NOT_READY);
        world.deploy(options(router, "n1", List.of("orders", "shard7"), opened));
        world.time.run(Duration.ofSeconds(3), notReady);

        opened.put(
                "orders",
                () -> new RaftReply().setRole(RaftRole.FOLLOWER).setLeader("n2").setPeers(List.of("n2")));
        world.time.eventually(
                "one group runs",
                () -> assertThat(world.status("orders").healthy()).isTrue());
        world.time.run(Duration.ofSeconds(3), notReady);

        world.await(world.agent.removeCluster("shard7"));
        world.time.eventually(
                "it is ready",
                () -> assertThat(world.agent.health().status().healthy()).isTrue());
    }

    @Test
    void eachGroupKeepsItsHandlerUntilItIsRemoved() throws Exception {
        world.deploy(new AgentOptions());
        world.await(add("orders", FOLLOWING));
        world.await(add("shard7", FAILED));
        assertThatThrownBy(() -> world.await(add("orders", FAILED))).hasMessageContaining("orders");
        world.run(3);
        world.run(7);
        assertThat(world.statuses).allMatch(HealthStatus::healthy);
        assertThat(world.status("shard7").healthy()).isFalse();

        Future<Void> removal = world.agent.removeCluster("shard7");
        world.await(add("shard7", FOLLOWING));
        world.await(removal);
        world.run(7);
        assertThat(world.status("shard7").healthy()).isTrue();

        world.await(world.agent.removeCluster("shard7"));
        world.run(1);
        assertThatThrownBy(() -> world.await(world.vertx.eventBus().request("quorumwatch.raft-reply.shard7", null)))
                .hasMessageContaining("No handlers");
    }

    @Test
    void aGroupWithAHandlerTakesNoOtherMembers() {
        assertThatThrownBy(() -> new AgentOptions().addRaftGroup(RaftWorld.cluster("orders", "n2"), "n1", FOLLOWING))
                .hasMessageContaining("takes no members");
    }

    @Test
    void aUrlShowsTheGroupAndThePathOfTheProfile() throws Exception {
        router.get("/hunter2/orders/raft").handler(FOLLOWING);
        int port = world.await(
                        world.vertx.createHttpServer().requestHandler(router).listen(0, "127.0.0.1"))
                .actualPort();
        world.deploy(new AgentOptions()
                .setListen("127.0.0.1:0")
                .addCluster("orders", "raft", "http://127.0.0.1:" + port + "/hunter2/orders/raft"));
        world.time.eventually(
                "it serves", () -> assertThat(world.status("orders").healthy()).isTrue());

        assertThat(world.get("/api/v1/clusters/orders"))
                .contains(port + "/REDACTED/orders/raft")
                .doesNotContain("hunter2");
    }
}
