package io.quorumwatch.incident.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Durations;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.catalogue.runbook.Cause;
import io.quorumwatch.cli.replay.Replayed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("simulation")
class CauseRankingTest {

    @Test
    void aLeaderThatCommitsIsNotInAnotherCluster() {
        // Both followers restart behind a firewall that rejects new connections. They still dial out.
        Replayed run = Replayed.of("recordings/etcd/firewalld");

        assertThat(run.incidents())
                .flatExtracting(Incident::causes)
                .noneMatch(cause -> cause.subjects().contains("etcd-2"));
        assertThat(run.incidentAt(Replayed.END).causes()).noneMatch(RankedCause::proven);
        assertThat(run.incidentAt(Replayed.END).firstCause().next()).contains("accepts new connections");
    }

    @Test
    void aFormerPrimaryOnAnOldTimelineNeedsARewindOrARebuild() {
        Replayed run = Replayed.of("recordings/patroni/diverged");

        RankedCause cause = run.incidentAt(160).firstCause();
        assertThat(cause.cause()).isEqualTo("timeline-outdated");
        assertThat(cause.proven()).isTrue();
        assertThat(cause.next()).contains("pg-1 is on timeline 1, and the primary on 2", "a rewind or a rebuild");
    }

    @Test
    void fencingDoesNotWaitForAProofOfWhyThePrimaryIsSilent() {
        Incident page = Replayed.of("recordings/patroni/diverged").incidentAt(60);

        assertThat(page.firstCause().next()).contains("Keep clients away from it");
        assertThat(page.causes())
                .filteredOn(cause -> cause.cause().equals(Cause.MEMBER_FROZEN))
                .singleElement()
                .matches(RankedCause::guessed);
    }

    @Test
    void anOrdinaryFailoverIsNoSplitBrain() {
        assertThat(Replayed.of("recordings/patroni/archive-failing").incidents())
                .isNotEmpty()
                .flatExtracting(Incident::causes)
                .noneMatch(cause ->
                        cause.cause().equals("split-brain") || cause.next().contains("Stop the other primary"));
    }

    @ParameterizedTest
    @CsvSource({"recordings/vault/new-address, vault-1, 45, 75", "recordings/nomad/wrong-certificate, nomad-2, 45, 80"})
    void aRestartThatExposesAnotherFaultHasNotEnded(String recording, String member, int from, int until) {
        for (int second = from; second < until; second++) {
            Incident incident = Replayed.of(recording).incidentAt(second);
            assertThat(incident.impact().members()).containsKey(member);
            assertThat(incident.causes()).noneMatch(RankedCause::recovered);
        }
    }

    @Test
    void aCrashInAPausedClusterPagesAndSaysHowToResume() {
        assertThat(Replayed.of("recordings/patroni/paused-then-crash").incidents())
                .filteredOn(incident -> incident.severity().pages())
                .first()
                .satisfies(page -> {
                    assertThat(page.impact().service()).isEqualTo(Impact.Service.NOT_SERVING);
                    assertThat(page.firstCause().next()).contains("patronictl resume");
                });
    }

    @Test
    void theResolutionHasTheDurationOfTheOutage() {
        // The majority is killed at second 10 and started again at second 66.
        Durations durations = Replayed.of("recordings/etcd/kill-majority")
                .incidentAt(Replayed.END)
                .durations();

        assertThat(durations.downMs()).isBetween(54_000L, 60_000L);
        assertThat(durations.degradedMs()).isBetween(durations.downMs(), 62_000L);
    }
}
