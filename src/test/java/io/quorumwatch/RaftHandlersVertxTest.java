package io.quorumwatch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.raft.RaftReply;
import io.quorumwatch.raft.RaftReplyHandler;
import io.quorumwatch.raft.RaftRole;
import io.vertx.core.Future;
import io.vertx.ext.web.Router;
import java.util.List;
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
