package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.restart.RestartAdvice;
import io.quorumwatch.restart.RestartAdvice.Reason;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Restart advice on recordings. Times are seconds since the first scrape. */
@Tag("simulation")
class RestartRecordingsTest {

    @Test
    void aFailedMemberThatIsWronglyConfiguredAsALearnerGetsNoVoterApproved() {
        Replayed run = Replayed.of("recordings/vault/voter-configured-as-learner-modelled");

        assertThat(run.adviceAt(30, "m1").safe()).isTrue();
        for (int second = 41; second < 90; second++) {
            assertThat(run.adviceAt(second, "m1").safe())
                    .as("second %d", second)
                    .isFalse();
        }
    }

    @Test
    void aLearnerThatTheListShowsAsAVoterIsNotCountedOn() {
        RestartAdvice advice =
                Replayed.of("recordings/etcd/learner-listed-as-voter-modelled").adviceAt(Replayed.END, "m1");

        assertThat(advice.reason()).isEqualTo(Reason.MAJORITY_AT_RISK);
        assertThat(advice.message()).contains("a learner by its own report, and so not counted: m2");
    }

    @Test
    void aRolloutThatRaisesTheQuotaProceedsOneMemberAtATime() {
        Replayed rollout = Replayed.of("recordings/etcd/quota-rollout-modelled");

        assertThat(List.of(rollout.adviceAt(88, "m2"), rollout.adviceAt(128, "m1"), rollout.adviceAt(168, "m0")))
                .allMatch(RestartAdvice::safe);
        assertThat(List.of(rollout.adviceAt(92, "m1"), rollout.adviceAt(132, "m0")))
                .noneMatch(RestartAdvice::safe);
    }

    @Test
    void membersMayRestartToRaiseAnExhaustedQuota() {
        Replayed full = Replayed.of("recordings/etcd/nospace-advice");

        assertThat(full.firingAt(12)).contains("database-full");
        assertThat(full.adviceAt(12, "m0").reason()).isEqualTo(RestartAdvice.Reason.RECOMMENDED);
        assertThat(full.incidentAt(12).firstCause().restarts()).containsExactly("m0", "m1", "m2");
    }

    @Test
    void aRefusalNamesTheVotersThatAreNotWatched() {
        assertThat(Replayed.of("recordings/etcd/grow-to-five")
                        .adviceAt(55, "m1")
                        .message())
                .contains("Not watched, and so not counted: m3, m4.");
    }

    @Test
    void aSecondRollingRestartContinues() {
        Replayed replayed = Replayed.of("recordings/etcd/second-rolling-restart");
        assertThat(replayed.fired()).doesNotContain("crash-loop");
        assertThat(replayed.adviceAt(Replayed.END, "m1").safe()).isTrue();
    }

    @Test
    void nothingIsApprovedBetweenFlaps() {
        Replayed replayed = Replayed.of("recordings/etcd/flapping-restart");
        double firstFlap = replayed.secondOf(Instant.parse("2026-12-25T21:56:01Z"));
        assertThat(replayed.advice())
                .anyMatch(change -> change.advice().safe() && replayed.secondOf(change.at()) < firstFlap);
        // The first scrape of m1 has timed out by then.
        double noticed = firstFlap + 3;
        for (String member : List.of("m0", "m1", "m2")) {
            assertThat(replayed.adviceAt(noticed, member).safe()).isFalse();
        }
        assertThat(replayed.advice())
                .filteredOn(change ->
                        replayed.secondOf(change.at()) > noticed && replayed.secondOf(change.at()) < firstFlap + 133)
                .extracting(AdviceChange::advice)
                .filteredOn(RestartAdvice::safe)
                .allMatch(advice -> advice.reason() == Reason.ALREADY_DOWN);
    }

    @Test
    void aStalledLeaderMayBeRestartedOnceTheOthersServeWithoutIt() {
        Replayed replayed = Replayed.of("recordings/etcd/leader-disk-stall");
        double stalled = replayed.secondOf(Instant.parse("2026-12-25T21:20:54Z"));
        assertThat(replayed.adviceAt(stalled + 60, "m0").message())
                .contains("m0 serves no clients", "2 of 3 voters serve without it");
        assertThat(replayed.adviceAt(stalled + 60, "m1").safe()).isFalse();
        assertThat(replayed.adviceAt(stalled + 60, "m1").message())
                .contains("m0")
                .doesNotContain("starting");
    }

    @Test
    void aCutOffConsulServerThatAnswersDnsIsRefused() {
        Replayed run = Replayed.of("recordings/consul/cut-off-reader");

        // It still names its leader until second 35.
        for (int second = 28; second < 73; second++) {
            assertThat(run.adviceAt(second, "consul-1").safe())
                    .as("second %d", second)
                    .isFalse();
        }
        assertThat(run.adviceAt(70, "consul-1").message()).contains("DNS", "move its clients", "without approval");
    }

    @Test
    void aNetsyPrimaryWithAnEmptyBufferMayLoadNewCredentials() {
        Replayed run = Replayed.of("recordings/netsy/credentials-expired");

        assertThat(run.adviceAt(100, "node-3").reason()).isEqualTo(Reason.RECOMMENDED);
        assertThat(run.adviceAt(100, "node-1").safe()).isFalse();
        // The scrapes end before the logs do.
        RestartAdvice outdated = run.adviceAt(Replayed.END, "node-3");
        assertThat(outdated.reason()).isEqualTo(Reason.DATA_AT_RISK);
        assertThat(outdated.message()).contains("pause writes and back up");
    }

    @Test
    void theOnlySequencerIsRefusedForThePauseThatItCauses() {
        assertThat(Replayed.of("recordings/zksync/main-upgrade-modelled")
                        .adviceAt(15, "main")
                        .message())
                .contains("pauses while it restarts", "without approval");
    }

    @Test
    void aReplicaThatAnswersReadsIsNotSaidToServeNobody() {
        assertThat(Replayed.of("recordings/patroni/replica-wal-removed").advice())
                .anyMatch(change -> change.advice().message().startsWith("pg-3 is cut off from the primary"));
    }
}
