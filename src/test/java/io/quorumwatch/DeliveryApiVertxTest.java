package io.quorumwatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.internal.time.VirtualVertx;
import io.quorumwatch.testing.FakeAnswer;
import io.quorumwatch.testing.FakeMember;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** What the API of a whole agent says of a message that waits. */
class DeliveryApiVertxTest {

    @AutoClose
    private final VirtualVertx time = new VirtualVertx();

    private VirtualHost host;
    private Agent agent;

    @Test
    void aFaultWithinAWindowWaitsUntilItsEnd() throws Exception {
        Instant end = time.wall().plusSeconds(600).truncatedTo(ChronoUnit.SECONDS);
        watchDeadMember(
                JsonArray.of(window(end.minusSeconds(900), end), window(end.plusSeconds(60), end.plusSeconds(120))));

        JsonObject waiting = awaitWaiting();
        assertThat(waiting.getString("reason")).isEqualTo("maintenance");
        assertThat(waiting.getString("explanation")).startsWith("A maintenance window");
        assertThat(waiting.getInstant("until")).isEqualTo(end);

        time.run(Duration.ofSeconds(10));
        String id = json("/api/v1/clusters/kv").getJsonObject("incident").getString("id");
        JsonObject incident = json("/api/v1/incidents/" + id);
        assertThat(incident.getJsonArray("waiting")).hasSize(1);
        assertThat(incident.containsKey("notifier")).isFalse();
        for (String list : new String[] {"events", "timeline"}) {
            assertThat(incident.getJsonArray(list).stream().map(JsonObject.class::cast))
                    .filteredOn(event -> event.getString("kind").equals("notification-held"))
                    .singleElement()
                    .satisfies(event ->
                            assertThat(event.getString("explanation")).isEqualTo(waiting.getString("explanation")));
        }
        assertThat(host.messages()).isEmpty();
    }

    @Test
    void aWaitWithoutAKnownEndHasNoTime() throws Exception {
        Instant now = time.wall();
        watchDeadMember(JsonArray.of(
                window(now.minusSeconds(60), now.plusSeconds(600)),
                window(now.minusSeconds(60), now.plusSeconds(900))));

        assertThat(awaitWaiting().getMap())
                .containsEntry("reason", "maintenance")
                .containsEntry("until", null);
    }

    private void watchDeadMember(JsonArray windows) throws Exception {
        host = new VirtualHost(time);
        FakeMember member = FakeMember.start(time.vertx(), FakeAnswer.page("etcd_server_has_leader 1\n"));
        member.die();
        JsonObject cluster = host.cluster("kv")
                .put(
                        "members",
                        JsonArray.of(JsonObject.of(
                                "name", "m1", "metrics", member.metrics().toString())));
        JsonObject config = host.options().addCluster(cluster).toJson().put("maintenance", windows);
        agent = host.deploy(new AgentOptions(config));
    }

    private static JsonObject window(Instant from, Instant until) {
        return JsonObject.of(
                "clusters", JsonArray.of("kv"), "from", from.toString(), "until", until.toString(), "outage", true);
    }

    private JsonObject awaitWaiting() {
        host.eventually(() ->
                assertThat(json("/api/v1/clusters/kv").getJsonArray("waiting")).hasSize(1));
        return json("/api/v1/clusters")
                .getJsonArray("clusters")
                .getJsonObject(0)
                .getJsonArray("waiting")
                .getJsonObject(0);
    }

    private JsonObject json(String path) {
        return new JsonObject(host.get(agent, path));
    }
}
