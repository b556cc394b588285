package io.quorumwatch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.raft.RaftReply;
import io.quorumwatch.raft.RaftReplyHandler;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.FreePorts;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** What becomes of the Raft handlers of {@link AgentOptions}. */
@Timeout(Waiting.SECONDS)
@ExtendWith(VertxExtension.class)
class RaftOptionsVertxTest {

    private static RaftReplyHandler handler(String id) {
        return RaftReplyHandler.create(() -> new RaftReply().setId(id));
    }

    private static AgentOptions options(String... groups) {
        AgentOptions options = new AgentOptions();
        for (String group : groups) {
            options = options.addRaftGroup(group, "n1", handler(group));
        }
        return options;
    }

    private static String idInReply(Vertx vertx, String group) {
        return vertx.eventBus()
                .<JsonObject>request("quorumwatch.raft-reply." + group, null)
                .await()
                .body()
                .getString("id");
    }

    @Test
    void aDeploymentThatIsTriedAgainHasItsHandlers(Vertx vertx) throws Exception {
        Agent agent;
        try (ServerSocket taken =
                new ServerSocket(FreePorts.takeStable(1).get(0), 1, InetAddress.getLoopbackAddress())) {
            agent = new Agent(options("a").setListen("127.0.0.1:" + taken.getLocalPort()));
            assertThatThrownBy(() -> vertx.deployVerticle(agent).await()).isInstanceOf(BindException.class);
        }
        vertx.deployVerticle(agent).await();

        assertThat(idInReply(vertx, "a")).isEqualTo("a");
    }

    @Test
    void aReloadKeepsEachHandlerAndRefusesAGroupWithoutOne(Vertx vertx) throws Exception {
        Agent agent = new Agent(options("a"));
        vertx.deployVerticle(agent).await();

        assertThatThrownBy(() -> agent.reload(options("a", "b").load()).await())
                .hasMessageContainingAll("group b", "Agent.addRaftGroup");

        agent.addRaftGroup("b", "n1", handler("added")).await();
        agent.reload(options("b").load()).await();
        agent.reload(options("a", "b").load()).await();
        assertThat(idInReply(vertx, "a")).isEqualTo("a");
        assertThat(idInReply(vertx, "b")).isEqualTo("added");
    }

    @Test
    void aGroupOfTheOptionsCanBeRemovedAndAddedWithAnotherHandler(Vertx vertx) throws Exception {
        Agent agent = new Agent(options("a"));
        vertx.deployVerticle(agent).await();

        agent.removeCluster("a").await();
        assertThatThrownBy(() -> idInReply(vertx, "a")).hasMessageContaining("No handlers");
        assertThatThrownBy(() -> agent.reload(options("a").load()).await()).hasMessageContaining("group a");

        agent.addRaftGroup("a", "n1", handler("another")).await();
        assertThat(idInReply(vertx, "a")).isEqualTo("another");
    }

    @Test
    void optionsThatHaveLostTheirHandlersFailTheDeployment(Vertx vertx) {
        Agent agent = new Agent(new AgentOptions(options("a").toJson()));

        assertThatThrownBy(() -> vertx.deployVerticle(agent).await())
                .hasMessageContainingAll("group a", "new Agent(options)");
    }
}
