package io.quorumwatch.subscriber;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Addresses;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import io.vertx.junit5.VertxTestContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The manual's test of a subscriber, which needs no agent. */
@ExtendWith(VertxExtension.class)
class StubbedAgentVertxTest {

    @Test
    void followsTheLeader(Vertx vertx, VertxTestContext test) {
        JsonObject reply = new JsonObject("""
                {"watched": "kv", "service": "serving", "status": "affected", "leader": "n1",
                 "members": {"n1": {"state": "serving"}, "n2": {"state": "not-serving", "reason": "down"}}}""");
        vertx.eventBus().consumer(Addresses.CLUSTER_REQUEST, request -> request.reply(reply));

        ClusterSubscription.openWithMembers(
                vertx,
                "kv",
                (report, members) -> test.verify(() -> {
                    assertThat(members.leader()).isEqualTo("n1");
                    assertThat(members.reason("n2")).isEqualTo("down");
                    test.completeNow();
                }));
    }
}
