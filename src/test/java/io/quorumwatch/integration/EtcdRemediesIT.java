package io.quorumwatch.integration;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.etcd.EtcdFault;
import io.quorumwatch.testing.etcd.WatchedEtcd;
import io.quorumwatch.testing.process.AgentProcess;
import io.quorumwatch.testing.process.EtcdCluster;
import io.quorumwatch.testing.process.Eventually;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Runs the commands that incidents suggest on real etcd, and checks that they cure the fault. */
class EtcdRemediesIT {

    private static final Pattern COMMAND = Pattern.compile("`(etcdctl[^`]*)`");
    private static final String SHORT_DELAYS = """
                probe-every: 1s
                thresholds: {database-full: {clear-after: 1s}, corruption-alarm: {clear-after: 1s}, quorum-margin: 1s, quorum-lost: 3s}
            """;

    @Test
    void theNospaceCommandsWorkWhateverWasDoneBefore() {
        try (EtcdCluster etcd = EtcdCluster.start(1, member -> List.of("--quota-backend-bytes=4000000"));
                AgentProcess agent = AgentProcess.run(etcd.configuration("kv") + SHORT_DELAYS)) {
            WatchedEtcd watched = new WatchedEtcd(etcd, agent);
            fill(watched);
            List<String> commands = suggested(agent, "database-full", "compact");
            assertThat(commands.get(0)).contains("snapshot save");
            commands.forEach(command -> etcd.shell(0, command));
            watched.awaitServing();

            fill(watched);
            compact(etcd);
            suggested(agent, "database-full", "compact").forEach(command -> etcd.shell(0, command));
            watched.awaitServing();

            fill(watched);
            compact(etcd);
            etcd.shell(0, "etcdctl defrag");
            List<String> disarm = suggested(agent, "database-full", "still armed");
            assertThat(disarm).hasSize(1);
            assertThat(watched.acceptsWrites()).isFalse();
            etcd.shell(0, disarm.get(0));
            watched.awaitServing();
        }
    }

    @Test
    void replacingTheCorruptMemberRestoresWritesAndItsData() throws IOException {
        try (EtcdCluster etcd = EtcdCluster.start(3)) {
            etcd.shell(2, "etcdctl put key original-value");
            etcd.stop(2);
            Path database = etcd.dataDirectory(2).resolve("member/snap/db");
            String bytes = Files.readString(database, StandardCharsets.ISO_8859_1);
            Files.writeString(database, bytes.replace("original-value", "modified-value"), StandardCharsets.ISO_8859_1);
            etcd.restart(2);
            awaitValue(etcd, "modified-value");
            // The periodic check of etcd 3.4 does not name the member, so the alarm is raised as later versions do.
            Closeable unused = EtcdFault.CORRUPT_ALARM.inject(etcd, 0, 2);
            try (AgentProcess agent = AgentProcess.run(etcd.configuration("kv") + SHORT_DELAYS)) {
                WatchedEtcd watched = new WatchedEtcd(etcd, agent);
                watched.awaitHealth(503, "corruption-alarm");
                assertThat(watched.acceptsWrites()).isFalse();
                assertThat(watched.approvesRestart(0)).isFalse();
                List<String> commands = suggested(agent, "data-corrupted", "member remove");
                assertThat(commands.get(0)).contains("snapshot save");
                for (String command : commands) {
                    if (command.contains("member remove")) {
                        etcd.kill(2);
                        etcd.takeDataAway(2);
                    }
                    run(etcd, command.replace("PEER_URL", etcd.member(2).peers().toString()));
                    if (command.contains("member add")) {
                        etcd.restart(2, "--initial-cluster-state=existing");
                    }
                }
                awaitValue(etcd, "original-value");
                watched.awaitServing();
            }
        }
    }

    @Test
    void removingAnUnstartedVoterMakesRestartsSafeAgain() throws IOException {
        try (EtcdCluster etcd = EtcdCluster.start(3);
                AgentProcess agent = AgentProcess.run(etcd.configuration("kv") + SHORT_DELAYS)) {
            WatchedEtcd watched = new WatchedEtcd(etcd, agent);
            Closeable unused = EtcdFault.UNSTARTED_VOTER.inject(etcd, 0, 1);
            List<String> commands = suggested(agent, "voter-not-started", "member remove");
            assertThat(watched.approvesRestart(1)).isFalse();
            commands.forEach(command -> run(etcd, command));
            watched.awaitApproval(1);
            etcd.stop(1);
            watched.awaitServing();
        }
    }

    @Test
    void forcingANewClusterRecoversASingleMemberFromAnUnstartedVoter() throws IOException {
        try (EtcdCluster etcd = EtcdCluster.start(1);
                AgentProcess agent = AgentProcess.run(etcd.configuration("kv") + SHORT_DELAYS)) {
            WatchedEtcd watched = new WatchedEtcd(etcd, agent);
            etcd.shell(0, "etcdctl put key kept");
            Closeable unused = EtcdFault.UNSTARTED_VOTER.inject(etcd, 0, 0);
            watched.awaitHealth(503, "quorum-lost");
            assertThat(suggested(agent, "voter-not-started", "start etcd-1 once with --force-new-cluster"))
                    .isEmpty();
            etcd.kill(0);
            etcd.restart(0, "--force-new-cluster");
            watched.awaitServing();
            assertThat(etcd.shell(0, "etcdctl get key")).contains("kept");
        }
    }

    private static void awaitValue(EtcdCluster etcd, String value) {
        Eventually.passes(
                "etcd-3 serves " + value,
                Waiting.LIMIT,
                () -> assertThat(etcd.shell(2, "etcdctl get key")).contains(value));
    }

    /** Retries, because etcd rejects membership changes for five seconds after a peer connects. */
    private static void run(EtcdCluster etcd, String command) {
        Eventually.passes(command, Waiting.LIMIT, () -> etcd.shell(0, command));
    }

    private static void fill(WatchedEtcd watched) {
        String put = "head -c 400000 /dev/zero | etcdctl put key || true";
        Eventually.passes(
                "the quota is reached",
                Waiting.LIMIT,
                () -> assertThat(watched.etcd().shell(0, put))
                        .anyMatch(line -> line.contains("database space exceeded")));
        watched.awaitHealth(503, "database-full");
    }

    private static void compact(EtcdCluster etcd) {
        etcd.shell(
                0,
                "etcdctl compact --physical "
                        + etcd.call(0, "/v3/maintenance/status", "{}")
                                .at("/header/revision")
                                .asText());
    }

    /** Waits until the open incident leads with the cause and a next step that contains the text; returns the step's commands. */
    private static List<String> suggested(AgentProcess agent, String cause, String text) {
        return Eventually.found("an incident suggests " + text, Waiting.LIMIT, () -> {
            JsonNode first = agent.http().get("/api/v1/incidents").json().findParents("causes").stream()
                    .filter(incident -> !incident.path("state").asText().equals("resolved"))
                    .findFirst()
                    .orElseThrow()
                    .at("/causes/0");
            assertThat(first.path("cause").asText()).as("%s", first).isEqualTo(cause);
            assertThat(first.path("next").asText()).contains(text);
            return COMMAND.matcher(first.path("next").asText())
                    .results()
                    .map(match -> match.group(1))
                    .toList();
        });
    }
}
