package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.profile.Profiles;
import io.quorumwatch.restart.RestartAdvice.Reason;
import io.quorumwatch.testing.TestClusters;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.function.DoublePredicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * etcd's {@code --force-new-cluster}, where the agent reads only metrics and so has no member list. m1 and m2 stop with the revision 1000,
 * and m0 restarts alone.
 */
class ForcedClusterTest {

    private static final double RESTARTED = 28.5;
    private static final double STOPPED = 45;
    private static final double END = 70;

    private static final String WITHOUT_PROBES = "  probe-every: off\n";
    private static final String REVISION = "(?m)^(etcd_debugging_mvcc_current_revision) .*";
    private static final String INDEXES = "(?m)^(etcd_server_proposals_(?:committed|applied)_total) .*";
    private static final String KNOWN_PEER = "(?m)^(etcd_network_known_peers\\{Local=\"\\w+\",Remote=)\"%s\"} .*";
    private static final String ID_OF_M0 = "35589923c3efdad4";
    private static final String ID_OF_M2 = "3bbf80302a7b842a";

    @TempDir
    private Path directory;

    private EditedRecording recording;

    @BeforeEach
    void loadRecording() throws IOException {
        recording =
                new EditedRecording("etcd/force-new-cluster").freeze(42, END).configure(text -> text + WITHOUT_PROBES);
        replace(second -> true, REVISION, "$1 1000");
    }

    @Test
    void theFormerVotersStayStoppedWhenTheSurvivorStops() throws IOException {
        Replayed run = replayUntilAllHaveStopped();

        assertThat(run.adviceAt(END, "m0").safe()).isTrue();
        assertThat(run.adviceAt(END, "m1").reason()).isEqualTo(Reason.DATA_AT_RISK);
        assertThat(run.adviceAt(END, "m2").reason()).isEqualTo(Reason.DATA_AT_RISK);
        assertThat(run.incidentAt(END).situations().get(0).next()).contains("Do not start m1 on its old data");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 900})
    void aSurvivorWithLessDataHoldsNobodyBackAfterWritesAndAGap(int revision) throws IOException {
        replace(second -> second > RESTARTED, REVISION, "$1 " + revision);
        replace(second -> second > RESTARTED + 2, REVISION, "$1 950");
        recording = recording.fail(second -> second > RESTARTED + 4 && second < RESTARTED + 7, "timeout");

        assertBothMayStart(replayUntilAllHaveStopped());
    }

    @Test
    void aMemberThatStartsEmptyAndAloneHasLostTheHistory() throws IOException {
        replace(second -> second > RESTARTED, REVISION, "$1 1");
        replace(second -> second > RESTARTED, INDEXES, "$1 4");

        Replayed run = replayUntilAllHaveStopped();

        assertThat(run.incidentAt(STOPPED - 5).situations().get(0).cause()).isEqualTo("history-lost");
        assertBothMayStart(run);
    }

    @Test
    void aRestartedAgentStillReportsThatLoss() throws IOException {
        replace(second -> second > RESTARTED, REVISION, "$1 1");
        replace(second -> second > RESTARTED, INDEXES, "$1 4");
        Instant start = recording.replay(directory).start();
        Replay replay = new Replay(
                TestClusters.load(directory.resolve("quorumwatch.yaml")), Profiles.load(), Replay.Sight.PAGES);
        replay.restartAt(start.plusSeconds(42));

        assertThat(Replayed.of(directory, replay).incidentAt(Replayed.END).conditions())
                .anyMatch(each -> each.condition().equals("history-lost") && each.firing() && !each.recovering());
    }

    @Test
    void anAgentThatMayReadTheMemberListWaitsForIt() throws IOException {
        recording = recording.configure(text -> text.replace(WITHOUT_PROBES, ""));

        assertBothMayStart(replayUntilAllHaveStopped());
    }

    @Test
    void membersThatWereRemovedOneAtATimeAreNotHeldBack() throws IOException {
        recording = recording.edit(scrape -> {
            if (scrape.getString("member").equals("m1") && scrape.containsKey("body")) {
                scrape.put("body", scrape.getString("body").replaceAll(KNOWN_PEER.formatted(ID_OF_M2), ""));
            }
        });

        assertBothMayStart(replayUntilAllHaveStopped());
    }

    @Test
    void aMemberMayStartOnceTheSurvivorHasAddedOne() throws IOException {
        replace(second -> second > STOPPED, KNOWN_PEER.formatted(ID_OF_M0), "$0\n$1\"1234567890abcdef\"} 1");

        Replayed run = recording.replay(directory);

        assertThat(run.adviceAt(STOPPED - 5, "m1").reason()).isEqualTo(Reason.DATA_AT_RISK);
        assertThat(run.adviceAt(END, "m1").reason()).isNotEqualTo(Reason.DATA_AT_RISK);
    }

    @Test
    void aMemberMayStartOnceTheSurvivorIsRestoredWithTheOldIds() throws IOException {
        replace(second -> second > STOPPED, KNOWN_PEER.formatted(ID_OF_M2), "$1\"" + ID_OF_M2 + "\"} 1");

        assertThat(recording.replay(directory).adviceAt(END, "m2").reason()).isNotEqualTo(Reason.DATA_AT_RISK);
    }

    @Test
    void aSurvivorThatWasBehindIsStillAForcedRecovery() throws IOException {
        recording = recording.edit(scrape -> {
            if (!scrape.getString("member").equals("m0") && scrape.containsKey("body")) {
                String body = scrape.getString("body");
                scrape.put("body", body.replaceAll(REVISION, "$1 5000").replaceAll(INDEXES, "$1 5000"));
            }
        });

        assertThat(recording
                        .replay(directory)
                        .incidentAt(END)
                        .situations()
                        .get(0)
                        .cause())
                .isEqualTo("cluster-reset");
    }

    private static void assertBothMayStart(Replayed run) {
        assertThat(run.adviceAt(END, "m1").safe()).isTrue();
        assertThat(run.adviceAt(END, "m2").safe()).isTrue();
    }

    private Replayed replayUntilAllHaveStopped() throws IOException {
        return recording.fail(second -> second > STOPPED, "refused").replay(directory);
    }

    private void replace(DoublePredicate when, String pattern, String replacement) {
        recording = recording.edit(scrape -> {
            if (when.test(recording.secondOf(scrape)) && scrape.containsKey("body")) {
                scrape.put("body", scrape.getString("body").replaceAll(pattern, replacement));
            }
        });
    }
}
