package io.quorumwatch.incident.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.EventKind;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.Likelihood;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.runbook.Cause;
import io.quorumwatch.cli.replay.Replayed;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The order of causes during concurrent faults, recovery and in the resolved incident. */
@Tag("simulation")
class RootCauseTest {

    private final Case committee = Case.of(3);

    private static Incident last(String recording) {
        return Replayed.of("recordings/zipnet/" + recording).incidentAt(Replayed.END);
    }

    private static RankedCause causeOf(Incident incident, String condition) {
        return incident.causeOf(incident.conditions().stream()
                .filter(each -> each.condition().equals(condition))
                .findFirst()
                .orElseThrow());
    }

    /** Reviews once per second and returns the last result. */
    private Incident after(int seconds) {
        Incident latest = null;
        for (int i = 0; i < seconds; i++) {
            Incident published = committee.passes(1).ledger.evaluate(committee.now());
            latest = published != null ? published : committee.ledger.open();
        }
        return Objects.requireNonNull(latest);
    }

    @Test
    void stoppedClientDoesNotExplainAMissingLeader() {
        Incident incident = last("client-down-hides-cause");
        assertThat(incident.firstCause().explains()).contains("leader-absent", "round-stall");
        assertThat(incident.firstCause().toString()).doesNotContain("client-1");
        assertThat(causeOf(incident, "member-down").subjects()).containsExactly("client-1");
    }

    @Test
    void eachAudienceHasItsOwnCause() {
        Incident incident = last("esc-then-stall");
        assertThat(causeOf(incident, "round-stall")).isEqualTo(incident.firstCause());
        assertThat(incident.firstCause().next()).doesNotContain("client-1");
        assertThat(causeOf(incident, "escalation").subjects()).containsExactly("client-1");
    }

    @Test
    void ticketIsTheFirstCauseThroughout() {
        Replayed replay = Replayed.of("recordings/zipnet/ticket-expiry-then-kill");
        assertThat(replay.incidents().stream()
                        .map(incident -> incident.firstCause().cause())
                        .distinct())
                .containsExactly("attestation-expiring", "attestation-expired");
        assertThat(replay.incidentAt(Replayed.END).causes().get(1).cause()).isEqualTo(Cause.MEMBER_STOPPED);
    }

    @Test
    void resolvedIncidentKeepsBothFaultsAndNotTheRepair() {
        Incident incident = last("link-cut-then-leader-kill");
        assertThat(incident.resolved()).isTrue();
        assertThat(incident.causes())
                .extracting(RankedCause::cause)
                .containsExactlyInAnyOrder(Cause.NETWORK_PARTITION, Cause.MEMBER_STOPPED);
    }

    @Test
    void rollingRestartIsNotMistakenForAnotherFault() {
        assertThat(Replayed.of("recordings/zipnet/rolling-restart").incidents())
                .allMatch(incident -> !incident.severity().pages()
                        && incident.firstCause().cause().equals(Cause.MEMBER_RESTARTED));
    }

    @Test
    void restartThatRepairsAFrozenMemberIsShownAsProgress() {
        committee.isSilent("m2").bonds(1, "m1", "m3").passes(5).firesFor("m2", "member-down");
        assertThat(after(40).firstCause().cause()).isEqualTo(Cause.MEMBER_FROZEN);
        committee.refuses("m2");
        assertThat(after(1).firstCause().cause()).as("the present fault").isEqualTo(Cause.MEMBER_STOPPED);
        assertThat(after(8).firstCause().cause()).isEqualTo(Cause.MEMBER_STOPPED);
        committee.restarts("m2").bonds(2, "m1", "m3");
        RankedCause root = after(2).firstCause();
        assertThat(root.cause()).isEqualTo(Cause.MEMBER_FROZEN);
        assertThat(root.recovered()).isTrue();
        assertThat(root.supporting()).anyMatch(fact -> fact.startsWith("m2 restarted at"));
        committee.calms("member-down", "m2");
        assertThat(after(1).causes())
                .extracting(RankedCause::cause)
                .containsExactly(Cause.MEMBER_FROZEN, Cause.MEMBER_STOPPED);
    }

    @Test
    void linksThatAreStillFormingBecomeAPartitionOnlyIfTheyStayDown() {
        committee.refuses("m2", "m3").bonds(0, "m1", "m2", "m3").passes(5).fires("quorum-lost");
        assertThat(after(20).firstCause().cause()).isEqualTo(Cause.MEMBER_STOPPED);
        committee.restarts("m2", "m3").passes(1).parts("[1, 1, 1]");
        assertThat(after(40).causes()).extracting(RankedCause::cause).containsExactly(Cause.MEMBER_STOPPED);
        assertThat(after(40).firstCause().cause()).isEqualTo(Cause.NETWORK_PARTITION);
    }

    @Test
    void refusedPortOutranksInferredStarvation() {
        committee.logsAreRead();
        for (int burst = 0; burst < 3; burst++) {
            committee.isSilent("m2").passes(4).answers("m2").passes(6);
        }
        committee
                .logs("m1", EventKind.BOND_SILENT, "m2")
                .refuses("m3")
                .bonds(1, "m1")
                .passes(1)
                .fires("round-stall")
                .ranking()
                .begins(Cause.MEMBER_STOPPED, Likelihood.VERY_LIKELY, "m3")
                .goesOn(Cause.MEMBER_STARVED, Likelihood.VERY_LIKELY, "m2");
    }

    @Test
    void restartedAgentKeepsARecoveredRootCause() {
        committee.refuses("m2").bonds(1, "m1", "m3").passes(5).fires("quorum-margin");
        assertThat(after(20).firstCause().recovered()).isFalse();
        committee.restarts("m2").bonds(2, "m1", "m3");
        assertThat(after(2).firstCause().recovered()).isTrue();
        committee.agentRestarts();
        assertThat(after(15).firstCause().cause()).isEqualTo(Cause.MEMBER_STOPPED);
        committee.calms("quorum-margin", null);
        assertThat(after(1).firstCause().subjects()).containsExactly("m2");
    }

    @ParameterizedTest
    @CsvSource({"110, member-frozen", "300, watcher-cut-off"})
    void countersShowAfterwardsWhetherTheMembersWerePaused(int activity, String cause) {
        String[] all = {"m1", "m2", "m3", "aggregator"};
        committee
                .signal(Signal.GROUP_ACTIVITY, 0, all)
                .passes(10)
                .signal(Signal.GROUP_ACTIVITY, 100, all)
                .passes(1);
        committee.isSilent(all).passes(5).fires("watcher-blind");
        assertThat(after(15).firstCause().likelihood()).isEqualTo(Likelihood.POSSIBLE);
        committee.answers(all).signal(Signal.GROUP_ACTIVITY, activity, all);
        assertThat(after(5).firstCause().cause()).isEqualTo(cause);
    }

    @Test
    void troubleWhileAMemberComesBackRanksBehindItsStop() {
        committee.refuses("m2").bonds(1, "m1", "m3").passes(5).firesFor("m2", "member-down");
        assertThat(after(10).firstCause().cause()).isEqualTo(Cause.MEMBER_STOPPED);
        committee.restarts("m2").bonds(2, "m1", "m3").calms("member-down", "m2").firesFor("m2", "fsync-slow");
        assertThat(after(60).firstCause().cause()).isEqualTo("disk-slow");
        committee.calms("fsync-slow", "m2");
        assertThat(after(1).causes()).extracting(RankedCause::cause).containsExactly(Cause.MEMBER_STOPPED, "disk-slow");
    }
}
