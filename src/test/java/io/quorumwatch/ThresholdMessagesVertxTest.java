package io.quorumwatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.internal.time.VirtualVertx;
import io.quorumwatch.testing.FakeAnswer;
import io.quorumwatch.testing.FakeMember;
import io.quorumwatch.testing.MockReceiver;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What chat and a webhook get while a threshold rule fires, and when its limit is changed. */
class ThresholdMessagesVertxTest {

    @AutoClose
    private final VirtualVertx time = new VirtualVertx();

    private FakeMember member;
    private MockReceiver slack;
    private MockReceiver webhook;
    private Agent agent;

    @BeforeEach
    void fillTheDatabase() throws Exception {
        member = FakeMember.start(time.vertx(), metrics(558));
        slack = new MockReceiver(time.vertx(), time, new HttpServerOptions());
        webhook = new MockReceiver(time.vertx(), time, new HttpServerOptions());
        agent = VirtualHost.deploy(time, time.vertx(), options(0.4).load(), null);
        time.eventually(
                "both have the warning",
                () -> assertThat(List.of(slack, webhook))
                        .allMatch(each -> each.requests().size() == 1));
    }

    @Test
    void theValueIsAFactOutsideTheSummaryAndItsChangeIsNoUpdate() {
        assertThat(slack.requests().get(0).body()).doesNotContain("0.558");
        assertThat(webhook.requests().get(0).body())
                .contains("database-quota-low measured 0.558 on m1, and its limit is 0.4");
        assertThat(new JsonObject(webhook.requests().get(0).body()).getString("summary"))
                .doesNotContain("0.558");

        member.answers(metrics(610));
        time.run(Duration.ofSeconds(45));

        assertThat(slack.requests()).hasSize(1);
        assertThat(webhook.requests()).hasSize(1);
    }

    @Test
    void aHigherLimitSendsOnlyTheResolution() throws Exception {
        time.await(agent.reload(options(0.9).load()));
        time.run(Duration.ofSeconds(30));

        assertThat(slack.requests())
                .hasSize(2)
                .last()
                .matches(each -> each.body().contains("Resolved"));
        assertThat(webhook.requests()).hasSize(2);
    }

    @Test
    void aLimitThatIsStillExceededSendsNothing() throws Exception {
        time.await(agent.reload(options(0.5).load()));
        time.run(Duration.ofSeconds(45));

        assertThat(slack.requests()).hasSize(1);
        assertThat(webhook.requests()).hasSize(1);
    }

    private AgentOptions options(double share) {
        JsonObject cluster = JsonObject.of("name", "kv", "profile", "etcd", "probe-every", "off")
                .put("thresholds", JsonObject.of("database-share", share, "database-quota-low", "5s"))
                .put(
                        "members",
                        JsonArray.of(JsonObject.of(
                                "name", "m1", "metrics", member.metrics().toString())));
        return new AgentOptions()
                .setListen("127.0.0.1:0")
                .setNotify(JsonObject.of(
                        "slack", JsonArray.of(slack.url("/slack")), "webhooks", JsonArray.of(webhook.url("/hook"))))
                .addCluster(cluster);
    }

    private static FakeAnswer metrics(int databaseBytes) {
        return FakeAnswer.page("""
                etcd_server_has_leader 1
                etcd_server_is_leader 1
                etcd_server_proposals_committed_total 1
                etcd_server_quota_backend_bytes 1000
                etcd_mvcc_db_total_size_in_bytes %d
                """.formatted(databaseBytes));
    }
}
