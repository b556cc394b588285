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
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A real etcd whose volume did not come back with it. */
class EmptiedEtcdIT {

    @Test
    void anEtcdThatComesBackWithoutItsDataIsToldAndStaysInService() {
        try (EtcdCluster etcd = EtcdCluster.start(1)) {
            write(etcd);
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
            write(etcd);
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

    /** The old server keeps running, and the new one has the same member name and far less data. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aMoveToAnotherHostBeginsANewHistoryOnlyInAWindow(boolean planned) {
        try (EtcdCluster blue = EtcdCluster.start(1);
                EtcdCluster green = EtcdCluster.start(1)) {
            write(blue);
            String window = "maintenance: [{clusters: [kv], outage: " + planned + ", until: "
                    + Instant.now().plusSeconds(3600) + "}]\n";
            try (RunningAgent agent = RunningAgent.run(window + blue.configuration("kv"));
                    BusSubscriber verdicts = agent.subscribe("quorumwatch.verdict.kv")) {
                assertThat(await(verdicts, "ok").path("evidence")).isEmpty();

                reload(agent, window + green.configuration("kv").replace("//127.0.0.1", "//localhost"));

                if (planned) {
                    staysIntact(agent, green);
                } else {
                    assertThat(await(verdicts, "firing").path("severity").asText())
                            .isEqualTo("page");
                }
            }
        }
    }

    @Test
    void aClusterThatIsRemovedAndAddedAgainBeginsANewHistory(@TempDir Path state) {
        try (EtcdCluster etcd = EtcdCluster.start(1)) {
            write(etcd);
            String configuration =
                    etcd.configuration("kv").replace("journal-directory: none", "journal-directory: " + state);
            for (String name : List.of("kv", "other")) {
                try (RunningAgent agent = RunningAgent.run(configuration.replace("name: kv", "name: " + name))) {
                    agent.eventually(
                            "it serves",
                            view -> assertThat(view.get("/health/" + name).status())
                                    .isEqualTo(200));
                    assertThat(agent.stop()).isEqualTo(AgentProcess.TERMINATED);
                }
            }

            etcd.kill(0);
            etcd.takeDataAway(0);
            etcd.restart(0);

            try (RunningAgent agent = RunningAgent.run(configuration)) {
                staysIntact(agent, etcd);
            }
        }
    }

    private static void write(EtcdCluster etcd) {
        try (EtcdWriter writer = EtcdWriter.start(etcd, 50)) {
            Eventually.passes(
                    "some writes",
                    Waiting.LIMIT,
                    () -> assertThat(writer.written()).isGreaterThan(50));
        }
    }

    private static void reload(RunningAgent agent, String configuration) {
        var unused = agent.files().write("quorumwatch.yaml", configuration);
        agent.process().signal("HUP");
    }

    /** A loss would be pending from the leader's first scrape on, and last for 15 minutes on an idle server. */
    private static void staysIntact(RunningAgent agent, EtcdCluster etcd) {
        agent.eventually("it watches that server", view -> {
            assertThat(view.get("/api/v1/clusters/kv").body())
                    .contains(":" + etcd.member(0).clients().getPort());
            assertThat(view.get("/health/kv").json().path("status").asText()).isEqualTo("ready");
        });
        try (BusSubscriber verdicts = agent.subscribe("quorumwatch.verdict.kv")) {
            assertThat(await(verdicts, "ok").path("evidence")).isEmpty();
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
