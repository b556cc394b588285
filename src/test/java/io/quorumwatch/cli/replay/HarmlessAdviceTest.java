package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.restart.RestartAdvice;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Advice approves the restart that ends an outage, and nothing drastic rests on one witness. The expectations are model-labelled. */
@Tag("simulation")
class HarmlessAdviceTest {

    @Test
    void netsysElectorMayRestartOnceStorageWorksAgain() {
        Replayed replayed = Replayed.of("recordings/netsy/conflicting-retries");

        // Its writes are synchronous, so it holds no record that object storage lacks.
        assertThat(replayed.adviceAt(40, "node-3").message())
                .contains("Repair object storage or the credentials of node-3 first");
        assertApproved(replayed, "node-3", 60, Replayed.END);
        assertThat(replayed.firingAt(Replayed.END)).doesNotContain("object-storage-failing");
        assertThat(replayed.adviceAt(Replayed.END, "node-1").safe()).isFalse();
    }

    @Test
    void netsysElectorStaysApprovedWhileRenewedReplicasCrash() {
        Replayed replayed = Replayed.of("recordings/netsy/certificates-renewed");

        assertThat(replayed.adviceAt(90, "node-2").message()).contains("not yet in object storage");
        assertApproved(replayed, "node-2", 110, 125);
        assertThat(replayed.adviceAt(126, "node-2").reason())
                .as("while node-3 is restarted")
                .isEqualTo(RestartAdvice.Reason.RESTART_UNDER_WAY);
        assertApproved(replayed, "node-2", 128, Replayed.END);
    }

    @Test
    void nodesThatWaitForAResignedPrimaryRestartAfterTheElector() {
        Replayed replayed = Replayed.of("recordings/netsy/started-after-resignation");

        // The Elector only waits for the two nodes that have just started.
        assertThat(replayed.adviceAt(60, "node-2").reason()).isEqualTo(RestartAdvice.Reason.RESTART_UNDER_WAY);
        assertThat(replayed.adviceAt(60, "node-1").reason()).isEqualTo(RestartAdvice.Reason.NOT_CAUGHT_UP);
        assertApproved(replayed, "node-1", 70, 85);
        assertApproved(replayed, "node-3", 100, 112);
        assertThat(replayed.fired()).doesNotContain("object-storage-gap");
    }

    @Test
    void aFencedServerIsRefusedWithTheStepsToRejoin() {
        assertThat(Replayed.of("recordings/consul/own-cluster").advice())
                .filteredOn(change -> change.advice().message().contains("Do not start it as it is"))
                .isNotEmpty()
                .noneMatch(change -> change.advice().safe());
        RestartAdvice advice = Replayed.of("recordings/zookeeper/standalone").adviceAt(150, "zk-1");
        assertThat(advice.reason()).isEqualTo(RestartAdvice.Reason.DATA_AT_RISK);
        assertThat(advice.message()).contains("need no approval", "Restore the `server.N` lines");
    }

    @Test
    void onlyTheZipnetServerWithTheExpiredTicketMayRestart() {
        Replayed replayed = Replayed.of("recordings/zipnet/ticket-renewed");

        assertApproved(replayed, "server-3", 95, 130);
        assertThat(replayed.adviceAt(120, "server-1").safe()).isFalse();
        assertThat(replayed.adviceAt(120, "server-2").safe()).isFalse();
    }

    @Test
    void aNodeThatCallsAWrongForkSafeOnlyDisputesMessages() {
        Replayed replayed = Replayed.of("recordings/interop/wrong-fork");

        assertThat(replayed.fired()).doesNotContain("message-invalid", "cross-safety-violated");
        assertThat(replayed.firstFiring("nodes-disagree").evidence().toString()).contains("op-1 and op-2 disagree");
    }

    @Test
    void aPrimaryThatExitedCleanlyIsNoSplitBrain() {
        assertThat(Replayed.of("recordings/patroni/clean-reboot").fired()).containsExactly("member-down");
    }

    @Test
    void aClientCheckShowsTheExitThatEveryScrapeMissed(@TempDir Path copy) throws IOException {
        Path recording = Path.of("src/test/resources/recordings/patroni/clean-reboot");
        for (String file : List.of(RecordingFiles.CONFIG, "recording.json")) {
            Files.copy(recording.resolve(file), copy.resolve(file));
        }
        try (InputStream in = new GZIPInputStream(Files.newInputStream(recording.resolve("pages.jsonl.gz")));
                OutputStream out = new GZIPOutputStream(Files.newOutputStream(copy.resolve("pages.jsonl.gz")))) {
            List<String> scrapes = new ArrayList<>(new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList());
            assertThat(scrapes.removeIf(line -> line.contains("\"error\":\"refused\"")))
                    .isTrue();
            out.write((String.join("\n", scrapes) + "\n").getBytes(StandardCharsets.UTF_8));
        }

        assertThat(Replayed.of(copy).fired()).containsExactly("member-down");
    }

    private static void assertApproved(Replayed replayed, String member, double from, double to) {
        assertThat(replayed.adviceAt(from, member)).matches(RestartAdvice::safe);
        assertThat(replayed.advice())
                .filteredOn(change -> change.member().equals(member))
                .filteredOn(change -> replayed.secondOf(change.at()) > from && replayed.secondOf(change.at()) < to)
                .allMatch(change -> change.advice().safe());
    }
}
