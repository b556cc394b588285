package io.quorumwatch.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.testing.process.EtcdCluster;
import io.quorumwatch.testing.process.Eventually;
import io.quorumwatch.testing.process.HttpProbe;
import io.quorumwatch.testing.process.RunningAgent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The state of an agent after work on real etcd: reservations of a member and of a host, a window that has silenced an outage, and the
 * voters that a forced recovery has dropped.
 */
final class PlannedWorkFixture {

    private static final String TOKEN = "0123456789abcdef";
    private static final String[] HEADERS = {"Authorization", "Bearer " + TOKEN, "Content-Type", "application/json"};
    private static final String MEMBER = "/api/v1/clusters/kv/reservations/etcd-2";
    private static final String HOST = "/api/v1/hosts/db-2/reservation";

    private PlannedWorkFixture() {}

    /** Writes it into a state directory. Ending a reservation erases it, so the file of each kind is copied while that is held. */
    static void write(Path state) throws IOException {
        Path token = Files.writeString(Files.createDirectories(state).resolveSibling("token"), TOKEN);
        try (EtcdCluster etcd = EtcdCluster.start(3)) {
            String configuration = etcd.configuration("kv")
                    .replace("journal-directory: none", "journal-directory: " + state)
                    .replace("http: {", "http: {write-token-file: " + token + ", ")
                    .replaceAll("name: etcd-(\\d),", "$0 host: db-$1,");
            try (RunningAgent agent = RunningAgent.run(configuration)) {
                HttpProbe http = new HttpProbe(agent.address());
                create(http, MEMBER, "{\"for\": \"1h\", \"holder\": \"ann\", \"until_release\": true}");
                copyReservations(state, "member");
                release(http, MEMBER);

                create(http, HOST, "{\"for\": \"1h\", \"holder\": \"ann\", \"silence\": true}");
                copyReservations(state, "held-host");
                create(http, "/api/v1/maintenance", "{\"clusters\": [\"kv\"], \"for\": \"1h\", \"outage\": true}");
                etcd.kill(1);
                release(http, HOST);

                etcd.kill(2);
                awaitStored(state.resolve("incidents/activity.json"), "\"silenced\"");
                etcd.kill(0);
                etcd.restart(0, "--force-new-cluster");
                awaitStored(state.resolve("history/status.json"), "\"dropped\"");
                int unused = agent.stop();
            }
        }
    }

    private static void create(HttpProbe http, String path, String body) {
        Eventually.passes(
                path + " is created",
                RunningAgent.LIMIT,
                () -> assertThat(http.post(path, body, HEADERS).status()).isEqualTo(201));
    }

    private static void release(HttpProbe http, String path) {
        assertThat(http.delete(path + "?holder=ann", HEADERS).status()).isEqualTo(200);
    }

    private static void copyReservations(Path state, String kind) throws IOException {
        Files.copy(state.resolve("reservations.jsonl"), state.resolve("reservations-" + kind + ".jsonl"));
    }

    private static void awaitStored(Path file, String text) {
        Eventually.passes(
                file + " has " + text,
                RunningAgent.LIMIT,
                () -> assertThat(file).content().contains(text));
    }
}
