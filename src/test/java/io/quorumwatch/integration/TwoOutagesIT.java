package io.quorumwatch.integration;

import static io.quorumwatch.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.internal.time.SystemClock;
import io.quorumwatch.testing.MockReceiver;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.AgentProcess;
import io.quorumwatch.testing.process.AlertmanagerServer;
import io.quorumwatch.testing.process.EtcdCluster;
import io.quorumwatch.testing.process.Eventually;
import io.quorumwatch.testing.process.RunningAgent;
import io.quorumwatch.testing.process.WorkDirectory;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The packaged agent on real etcd, with a real Alertmanager and mocks of the other receivers. */
class TwoOutagesIT {

    private final Vertx vertx = Vertx.vertx();
    private MockReceiver mock;

    @AfterEach
    void close() throws Exception {
        await(vertx.close());
    }

    @Test
    void bothOutagesOfOneIncidentReachEveryReceiverAndARestartRepeatsNothing() throws Exception {
        mock = new MockReceiver(vertx, new SystemClock(), new HttpServerOptions());
        try (EtcdCluster etcd = EtcdCluster.start(3);
                AlertmanagerServer alertmanager = AlertmanagerServer.start();
                WorkDirectory journal = WorkDirectory.create("journal")) {
            String configuration =
                    etcd.quickConfiguration("kv").replace("directory: none", "directory: " + journal.path())
                            + """
                    notify:
                      alertmanagers: [{url: "ALERTMANAGER", absence-grace: 0s}]
                      webhooks: ["MOCK/hook"]
                      slack: ["MOCK/slack"]
                      pagerduty: [{url: "MOCK/v2/enqueue", routing-key: "KEY"}]
                      heartbeat: {url: "MOCK/ping", interval: 1s}
                    """.replace("ALERTMANAGER", alertmanager.address().toString())
                                    .replace("MOCK", mock.url(""))
                                    .replace("KEY", MockReceiver.ROUTING_KEY);
            try (RunningAgent agent = RunningAgent.run(configuration)) {
                agent.eventually(
                        "the cluster is ready",
                        view -> assertThat(view.get("/health/kv").status()).isEqualTo(200));
                etcd.kill(0);
                etcd.kill(1);
                awaitEverywhere(alertmanager, "page");
                etcd.restart(1);
                awaitEverywhere(alertmanager, "warning");
                assertThat(bodies("/ping")).as("heartbeats").isNotEmpty();
                // A kill just after a request may repeat it; an orderly stop must not.
                assertThat(agent.stop()).isEqualTo(AgentProcess.TERMINATED);
            }
            try (RunningAgent agent = RunningAgent.run(configuration)) {
                agent.eventually(
                        "the cluster serves",
                        view -> assertThat(view.get("/health/kv").status()).isEqualTo(200));
                etcd.kill(1);
                awaitEverywhere(alertmanager, "page");
            }
            assertThat(bodies("/hook"))
                    .extracting(body -> body.getString("id"))
                    .containsOnly(last("/hook").getString("id"));
            assertThat(bodies("/hook"))
                    .extracting(body -> body.getString("state"))
                    .containsOnlyOnce("opened")
                    .doesNotContain("resolved");
            assertThat(bodies("/slack"))
                    .filteredOn(body -> body.getString("text").startsWith("Firing"))
                    .hasSize(1);
            List<String> events = bodies("/v2/enqueue").stream()
                    .map(body -> body.getString("event_action"))
                    .toList();
            assertThat(events)
                    .as("the only resolution is the one between the outages")
                    .startsWith("trigger")
                    .endsWith("trigger")
                    .containsOnlyOnce("resolve");
        }
    }

    private void awaitEverywhere(AlertmanagerServer alertmanager, String severity) {
        Eventually.passes("every receiver has the severity " + severity, Waiting.LIMIT.multipliedBy(2), () -> {
            assertThat(alertmanager.alerts())
                    .extracting(alert -> alert.at("/labels/severity").asText())
                    .containsExactly(severity.equals("page") ? "critical" : severity);
            assertThat(last("/hook").getString("severity")).isEqualTo(severity);
            assertThat(last("/slack").getString("text")).contains("(" + severity + "): kv");
            assertThat(last("/v2/enqueue").getString("event_action"))
                    .isEqualTo(severity.equals("page") ? "trigger" : "resolve");
        });
    }

    private List<JsonObject> bodies(String path) {
        return mock.requests().stream()
                .filter(each -> each.uri().equals(path) && each.status() < 300)
                .map(MockReceiver.Request::json)
                .toList();
    }

    private JsonObject last(String path) {
        List<JsonObject> bodies = bodies(path);
        assertThat(bodies).as(path).isNotEmpty();
        return bodies.get(bodies.size() - 1);
    }
}
