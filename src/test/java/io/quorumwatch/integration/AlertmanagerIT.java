package io.quorumwatch.integration;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.AlertmanagerServer;
import io.quorumwatch.testing.process.EtcdCluster;
import io.quorumwatch.testing.process.Eventually;
import io.quorumwatch.testing.process.RunningAgent;
import io.quorumwatch.testing.process.WorkDirectory;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What a real Alertmanager knows of a real cluster. */
class AlertmanagerIT {

    private static JsonNode onlyAlert(AlertmanagerServer alertmanager) {
        return Eventually.found("one alert is active", Waiting.LIMIT, () -> {
            List<JsonNode> alerts = alertmanager.alerts();
            assertThat(alerts).hasSize(1);
            return alerts.get(0);
        });
    }

    @Test
    void aStoppedMemberIsOneAlertThatARestartOfTheAgentDoesNotChangeAndItsReturnEnds() {
        try (EtcdCluster etcd = EtcdCluster.start(3);
                AlertmanagerServer alertmanager = AlertmanagerServer.start();
                WorkDirectory journal = WorkDirectory.create("journal")) {
            String configuration =
                    etcd.quickConfiguration("kv").replace("directory: none", "directory: " + journal.path())
                            + "notify: {alertmanagers: [{url: '" + alertmanager.address() + "', absence-grace: 0s}]}\n";
            JsonNode before;
            int victim;
            try (RunningAgent agent = RunningAgent.run(configuration)) {
                agent.eventually(
                        "the cluster is well",
                        view -> assertThat(view.get("/health/kv").status()).isEqualTo(200));
                victim = etcd.follower();
                etcd.kill(victim);
                Eventually.passes(
                        "the alert names the cause",
                        Waiting.LIMIT,
                        () -> assertThat(onlyAlert(alertmanager)
                                        .at("/annotations/cause")
                                        .asText())
                                .startsWith("member-stopped on "
                                        + etcd.member(victim).name()));
                before = onlyAlert(alertmanager);
                assertThat(before.at("/labels/watched").asText()).isEqualTo("kv");
                agent.eventually(
                        "the delivery is counted",
                        view -> assertThat(
                                        view.metrics().value("quorumwatch_notifications_total", Map.of("result", "ok")))
                                .isPositive());
            }
            try (RunningAgent agent = RunningAgent.run(configuration)) {
                Eventually.passes(
                        "it is told again",
                        Waiting.LIMIT,
                        () -> assertThat(onlyAlert(alertmanager)
                                        .path("updatedAt")
                                        .asText())
                                .isGreaterThan(before.path("updatedAt").asText()));
                JsonNode after = onlyAlert(alertmanager);
                assertThat(after.path("fingerprint")).isEqualTo(before.path("fingerprint"));
                assertThat(after.path("startsAt")).isEqualTo(before.path("startsAt"));
                agent.consistently(
                        "the incident is not opened again",
                        view -> assertThat(view.events("incident_opened")).isEmpty());

                etcd.restart(victim);
                // The member has to be calm for a while, and the alert outlasts the incident by some seconds.
                Eventually.passes(
                        "no alert stands",
                        Waiting.LIMIT.multipliedBy(2),
                        () -> assertThat(alertmanager.alerts()).isEmpty());
            }
        }
    }
}
