package io.quorumwatch.integration;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.AgentProcess;
import io.quorumwatch.testing.process.BusSubscriber;
import io.quorumwatch.testing.process.EtcdCluster;
import io.quorumwatch.testing.process.EtcdWriter;
import io.quorumwatch.testing.process.Eventually;
import io.quorumwatch.testing.process.RunningAgent;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real etcd whose volume did not come back with it. */
class EmptiedEtcdIT {

    @Test
    void anEtcdThatComesBackWithoutItsDataIsToldAndStaysInService() {
        try (EtcdCluster etcd = EtcdCluster.start(1)) {
            try (EtcdWriter writer = EtcdWriter.start(etcd, 50)) {
                Eventually.passes(
                        "some writes",
                        Waiting.LIMIT,
                        () -> assertThat(writer.written()).isGreaterThan(50));
            }
            try (RunningAgent agent = RunningAgent.run(etcd.configuration("kv"));
                    BusSubscriber verdicts = agent.subscribe("quorumwatch.verdict.kv")) {
                assertThat(await(verdicts, "ok").path("evidence")).isEmpty();

                etcd.kill(0);
                etcd.takeDataAway(0);
                etcd.restart(0);

                assertThat(await(verdicts, "firing")
                                .at("/evidence/commit_index_before")
                                .asLong())
                        .isGreaterThan(50);
                agent.eventually("health and the incident tell of it", view -> {
                    assertThat(view.get("/health/kv").json().path("status").asText())
                            .isEqualTo("affected");
                    assertThat(view.get("/api/v1/incidents").body()).contains("--data-dir");
                });
            }
        }
    }

    @Test
    void aLossWhileTheAgentIsDownIsFoundFromItsStateDirectory(@TempDir Path state) {
        try (EtcdCluster etcd = EtcdCluster.start(1)) {
            try (EtcdWriter writer = EtcdWriter.start(etcd, 50)) {
                Eventually.passes(
                        "some writes",
                        Waiting.LIMIT,
                        () -> assertThat(writer.written()).isGreaterThan(50));
            }
            String configuration =
                    etcd.configuration("kv").replace("journal-directory: none", "journal-directory: " + state);
            try (RunningAgent agent = RunningAgent.run(configuration)) {
                agent.eventually(
                        "it serves",
                        view -> assertThat(view.get("/health/kv").status()).isEqualTo(200));
                assertThat(agent.stop()).isEqualTo(AgentProcess.TERMINATED);
            }

            etcd.kill(0);
            etcd.takeDataAway(0);
            etcd.restart(0);

            try (RunningAgent agent = RunningAgent.run(configuration)) {
                agent.eventually(
                        "it reports the loss",
                        view -> assertThat(view.get("/api/v1/incidents").body()).contains("history-lost"));
            }
        }
    }

    private static JsonNode await(BusSubscriber verdicts, String state) {
        return verdicts.await(
                "history-lost is " + state,
                Waiting.LIMIT,
                said -> said.path("condition").asText().equals("history-lost")
                        && said.path("state").asText().equals(state));
    }
}
