package io.quorumwatch.incident.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Durations;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.Likelihood;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.incident.diagnosis.Candidate.CauseId;
import io.quorumwatch.incident.diagnosis.Candidate.Status;
import io.quorumwatch.replay.Replayed;
import io.quorumwatch.testing.Seeds;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("simulation")
class SettlementTest {

    private static final List<String> INFERRED = List.of(Cause.MEMBER_FROZEN, Cause.MEMBER_STARVED, Cause.DISK_STALLED);

    private final CaseFile file = Case.of("etcd", 3)
            .passes(60)
            .refuses("m2")
            .passes(10)
            .firesFor("m2", "member-down")
            .file();
    private final Instant start = file.state().reading().answeredAt();
    private final List<Verdict> firing = file.verdicts().firing(start);
    private final Settlement settlement = new Settlement(file, new CauseHistory(file), Settlement.PERIOD);

    @Test
    void aCauseIsNamedExactlyWhileItHasStayedFirstForThePeriod() {
        Random random = new Random(1);
        int second = 0;
        for (int turn = 0; turn < Seeds.count(300); turn++) {
            Candidate proposed = candidate(INFERRED.get(turn % INFERRED.size()), Status.ACTIVE);
            int length = 2 + random.nextInt(15);
            for (int held = 0; held < length; held++) {
                boolean settled = held >= Settlement.PERIOD.toSeconds();
                assertThat(first(second++, proposed).id().cause())
                        .isEqualTo(settled ? proposed.id().cause() : Cause.UNKNOWN);
                assertThat(settlement.allowsDisruptiveStep(proposed)).isEqualTo(settled);
            }
        }
    }

    @Test
    void aRefusedPortIsNamedAtOnceAndStaysUntilItsRivalHasSettled() {
        Candidate stopped = candidate(Cause.MEMBER_STOPPED, Status.ACTIVE);
        Candidate frozen = candidate(Cause.MEMBER_FROZEN, Status.ACTIVE);

        assertThat(first(0, stopped)).isEqualTo(stopped);
        assertThat(first(1, frozen, stopped)).isEqualTo(stopped);
        assertThat(first(8, frozen, stopped)).isEqualTo(stopped);
        assertThat(first(9, frozen, stopped)).isEqualTo(frozen);
    }

    @Test
    void aFaultHasNotEndedWhileItsMemberDoesNotServe() {
        assertThat(first(0, candidate(Cause.MEMBER_STOPPED, Status.ACTIVE)).status())
                .isEqualTo(Status.ACTIVE);
        assertThat(first(1, candidate(Cause.MEMBER_STOPPED, Status.RECOVERED)).status())
                .isEqualTo(Status.AWAITING_SERVICE);
    }

    @Test
    void anOrdinaryFailoverIsNoSplitBrain() {
        assertThat(Replayed.of("findings/patroni/archive-failing").incidents())
                .isNotEmpty()
                .flatExtracting(Incident::causes)
                .noneMatch(cause ->
                        cause.cause().equals("split-brain") || cause.next().contains("Stop the other primary"));
    }

    @ParameterizedTest
    @CsvSource({"findings/vault/new-address, vault-1, 45, 75", "findings/nomad/wrong-certificate, nomad-2, 45, 80"})
    void aRestartThatExposesAnotherFaultHasNotEnded(String recording, String member, int from, int until) {
        for (int second = from; second < until; second++) {
            Incident incident = Replayed.of(recording).incidentAt(second);
            assertThat(incident.impact().members()).containsKey(member);
            assertThat(incident.causes()).noneMatch(RankedCause::recovered);
        }
    }

    @Test
    void aCrashInAPausedClusterPagesAndSaysHowToResume() {
        assertThat(Replayed.of("findings/patroni/paused-then-crash").incidents())
                .filteredOn(incident -> incident.severity().pages())
                .first()
                .satisfies(page -> {
                    assertThat(page.impact().service()).isEqualTo(Impact.Service.NOT_SERVING);
                    assertThat(page.firstCause().next()).contains("patronictl resume");
                });
    }

    @Test
    void aSecondCertainFaultIsNoMereAlternative() {
        Candidate stopped = candidate(Cause.MEMBER_STOPPED, Status.ACTIVE);
        Candidate frozen = candidate(Cause.MEMBER_FROZEN, Status.ACTIVE);
        Candidate unstarted = new Candidate(
                new CauseId("voter-not-started", null),
                Status.ACTIVE,
                Likelihood.VERY_LIKELY,
                stopped.evidence(),
                stopped.step(),
                firing,
                Hypothesis.Reach.ALL);
        CauseRanking ranking = new CauseRanking(
                List.of(stopped, unstarted, frozen), Map.of(firing.get(0).topic(), stopped.id()));

        assertThat(ranking.candidates()).filteredOn(ranking::isAlternative).containsExactly(frozen);
    }

    @Test
    void theResolutionHasTheDurationOfTheOutage() {
        // The majority is killed at second 10 and started again at second 66.
        Durations durations =
                Replayed.of("lab/kill-majority").incidentAt(Replayed.END).durations();

        assertThat(durations.downMs()).isBetween(54_000L, 60_000L);
        assertThat(durations.degradedMs()).isBetween(durations.downMs(), 62_000L);
    }

    private Candidate candidate(String cause, Status status) {
        Evidence evidence = new Evidence(List.of(), List.of(), List.of());
        return new Candidate(
                new CauseId(cause, "m2"),
                status,
                Likelihood.LIKELY,
                evidence,
                Step.of(cause),
                firing,
                Hypothesis.Reach.ALL);
    }

    private Candidate first(int second, Candidate... proposed) {
        CauseRanking proposal =
                new CauseRanking(List.of(proposed), Map.of(firing.get(0).topic(), proposed[0].id()));
        return settlement
                .settle(proposal, firing, start.plusSeconds(second))
                .candidates()
                .get(0);
    }
}
