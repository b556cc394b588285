package io.quorumwatch.integration;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.AgentProcess;
import io.quorumwatch.testing.process.AlertmanagerServer;
import io.quorumwatch.testing.process.EtcdCluster;
import io.quorumwatch.testing.process.Eventually;
import io.quorumwatch.testing.process.WorkDirectory;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What a real Alertmanager knows of a real cluster. */
class AlertmanagerIT {

    private static JsonNode onlyAlert(AlertmanagerServer alertmanager) {
        Eventually.passes(
                "one alert stands",
                Waiting.LIMIT,
                () -> assertThat(alertmanager.alerts()).hasSize(1));
        return alertmanager.alerts().get(0);
    }

    @Test
    void aStoppedMemberIsOneAlertThatARestartOfTheAgentDoesNotChangeAndItsReturnEnds() {
        try (EtcdCluster etcd = EtcdCluster.start(3);
                AlertmanagerServer alertmanager = AlertmanagerServer.start();
                WorkDirectory journal = WorkDirectory.create("journal")) {
            String configuration =
                    etcd.quickConfiguration("kv").replace("directory: none", "directory: " + journal.path())
                            + "notify: {alertmanagers: [\"" + alertmanager.address() + "\"]}\n";
            JsonNode before;
            try (AgentProcess agent = AgentProcess.run(configuration)) {
                Eventually.passes(
                        "the cluster is well",
                        Waiting.LIMIT,
                        () -> assertThat(agent.http().get("/health/kv").status())
                                .isEqualTo(200));
                etcd.kill(0);
                Eventually.passes(
                        "the alert names the cause",
                        Waiting.LIMIT,
                        () -> assertThat(onlyAlert(alertmanager)
                                        .at("/annotations/cause")
                                        .asText())
                                .startsWith(
                                        "member-stopped on " + etcd.member(0).name()));
                before = onlyAlert(alertmanager);
                assertThat(before.at("/labels/watched").asText()).isEqualTo("kv");
                Eventually.passes(
                        "the delivery is counted",
                        Waiting.LIMIT,
                        () -> assertThat(agent.http()
                                        .get("/metrics")
                                        .metrics()
                                        .value("quorumwatch_notifications_total", Map.of("result", "ok")))
                                .isPositive());
            }
            try (AgentProcess agent = AgentProcess.run(configuration)) {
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
                assertThat(agent.events("incident_opened")).isEmpty();

                etcd.restart(0);
                // The member has to be calm for a while, and the alert outlasts the incident by some seconds.
                Eventually.passes(
                        "no alert stands",
                        Waiting.LIMIT.multipliedBy(2),
                        () -> assertThat(alertmanager.alerts()).isEmpty());
            }
        }
    }
}
