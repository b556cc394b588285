package io.quorumwatch.example;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.Agent;
import io.quorumwatch.AgentOptions;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.EtcdCluster;
import io.quorumwatch.testing.process.Eventually;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** Runs the manual's subscriber against real etcd. */
class ClusterFollowerIT {

    @Test
    void followsALossOfQuorumAndTheAgentsEnd() {
        Vertx vertx = Vertx.vertx();
        try (EtcdCluster etcd = EtcdCluster.start(3)) {
            List<String> early = follow(vertx);
            awaitLast(early, "UNKNOWN: no incident");
            String[] members = etcd.members().stream()
                    .map(member -> member.clients().getAuthority())
                    .toArray(String[]::new);
            String agent = vertx.deployVerticle(new Agent(new AgentOptions().addCluster("kv", "etcd", members)))
                    .await();
            awaitLast(early, "SERVING");

            etcd.kill(0);
            etcd.kill(1);
            awaitLast(early, "NOT_SERVING: kv is down");
            List<String> late = follow(vertx);
            awaitLast(late, "NOT_SERVING: kv is down");
            assertThat(late.get(0)).startsWith("NOT_SERVING");

            etcd.restart(0);
            awaitLast(early, "SERVING");
            vertx.undeploy(agent).await();
            awaitLast(early, "UNKNOWN: kv");
        } finally {
            vertx.close().await();
        }
    }

    private static List<String> follow(Vertx vertx) {
        List<String> lines = new CopyOnWriteArrayList<>();
        var unused = vertx.deployVerticle(new ClusterFollower(lines::add)).await();
        return lines;
    }

    private static void awaitLast(List<String> lines, String start) {
        Eventually.passes(
                start, Waiting.LIMIT, () -> assertThat(lines).last().asString().startsWith(start));
    }
}
