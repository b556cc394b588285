package io.quorumwatch.subscriber;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.Impact;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import io.vertx.junit5.VertxTestContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Replies that a host's test writes as JSON. */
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

    @ParameterizedTest
    @ValueSource(strings = {"not-serving", "not_serving"})
    void readsBothSpellings(String state) {
        JsonObject reply = JsonObject.of("watched", "kv", "service", state, "status", "not_ready")
                .put("members", JsonObject.of("n1", JsonObject.of("state", state)));

        assertThat(ClusterReport.fromJson(reply).service()).isEqualTo(Impact.Service.NOT_SERVING);
        assertThat(ClusterMembers.fromJson(reply).states()).containsEntry("n1", ClusterMembers.State.NOT_SERVING);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"service": null}                 | field service is missing
            {"status": "up"}                  | field status: invalid value up
            {"incident": "down"}              | field incident is not an object
            {"incident": {"summary": "down"}} | in incident, field watched is missing
            {"members": ["n1"]}               | field members is not an object
            {"members": {"n1": "serving"}}    | field n1 is not an object
            """)
    void namesAMalformedField(String fields, String error) {
        JsonObject reply = JsonObject.of("watched", "kv", "service", "serving", "status", "ready")
                .mergeIn(new JsonObject(fields));

        assertThatThrownBy(() -> new ClusterReply(ClusterReport.fromJson(reply), ClusterMembers.fromJson(reply)))
                .hasMessage(error);
    }
}
