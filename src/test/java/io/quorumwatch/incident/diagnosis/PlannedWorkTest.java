package io.quorumwatch.incident.diagnosis;

import static io.quorumwatch.bus.Likelihood.POSSIBLE;
import static io.quorumwatch.bus.Likelihood.VERY_LIKELY;
import static io.quorumwatch.catalogue.runbook.Cause.MEMBER_STOPPED;
import static io.quorumwatch.catalogue.runbook.Cause.PLANNED_WORK;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.IncidentFact;
import io.quorumwatch.bus.IncidentState;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.alerting.Maintenance;
import io.quorumwatch.incident.IncidentLifecycle;
import io.quorumwatch.incident.Readiness;
import io.quorumwatch.incident.journal.ClusterMemory;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Whoever works on a cluster by day must wake nobody, and whoever leaves it broken must. */
class PlannedWorkTest {

    private final Case committee = Case.of(3);

    private @Nullable Incident review() {
        return committee.ledger.evaluate(committee.now());
    }

    private Incident news() {
        return Objects.requireNonNull(review());
    }

    private List<String> told() {
        return told(news());
    }

    /** What people are told of. */
    private static List<String> told(Incident incident) {
        return incident.conditions().stream()
                .filter(IncidentCondition::unplanned)
                .map(IncidentCondition::condition)
                .toList();
    }

    private void stopsM2() {
        committee
                .refuses("m2")
                .bonds(1, "m1", "m3")
                .passes(5)
                .firesFor("m2", "member-down")
                .fires("quorum-margin", null, Severity.WARNING, Map.of());
    }

    @Test
    void whatWorkOnAMemberBringsAboutIsToldToNobody() {
        committee.isWorkedOn(600, false, "m2");
        stopsM2();
        committee.ranking().begins(PLANNED_WORK, VERY_LIKELY, "m2").goesOn(MEMBER_STOPPED, VERY_LIKELY, "m2");
        Incident opened = news();
        assertThat(told(opened)).isEmpty();
        RankedCause first = opened.firstCause();
        assertThat(first.supporting())
                .contains("maintenance of m2 is scheduled until 2026-05-01T12:10:30Z: new image")
                .contains("the maintenance window covers all firing conditions");
        assertThat(first.next()).contains("2026-05-01T12:10:30Z");
    }

    @Test
    void whatHasNotRecoveredWhenTheWorkIsToBeOverIsTold() {
        committee.isWorkedOn(60, false, "m2");
        stopsM2();
        assertThat(told()).isEmpty();
        committee.passes(60);
        Incident late = news();
        assertThat(late.state()).isEqualTo(IncidentState.CHANGED);
        assertThat(told(late)).containsExactly("member-down", "quorum-margin");
        assertThat(late.firstCause().cause()).isEqualTo(MEMBER_STOPPED);
        assertThat(late.causes().get(1)).satisfies(cause -> {
            assertThat(cause.cause()).isEqualTo(PLANNED_WORK);
            assertThat(cause.likelihood()).isEqualTo(POSSIBLE);
            assertThat(cause.next()).startsWith("Ask the operator who is working on m2");
        });
    }

    @Test
    void workThatIsToBeginLaterExcusesNothing() {
        Instant later = committee.now().plusSeconds(60);
        committee
                .declares(new Maintenance(Set.of(), Set.of("m2"), later, later.plusSeconds(60), false, null))
                .fires("member-down", "m2", Severity.WARNING, Map.of());
        assertThat(told()).containsExactly("member-down");
        committee.ranking().doesNotName(PLANNED_WORK);
    }

    @Test
    void workThatIsTakenBackIsNoCauseAnyMore() {
        committee.isWorkedOn(600, false, "m2");
        stopsM2();
        assertThat(told()).isEmpty();
        committee
                .declaresNothing()
                .answers("m2")
                .hides(Signal.BONDS, "m1", "m2", "m3")
                .passes(5);
        assertThat(news().causes()).noneMatch(cause -> cause.cause().equals(PLANNED_WORK));
    }

    @Test
    void thatTheMajorityIsLostIsToldAllTheSame() {
        committee.isWorkedOn(600, false, "m2");
        stopsM2();
        committee.refuses("m3").passes(20).firesFor("m3", "member-down").fires("quorum-lost");
        assertThat(told()).containsExactly("quorum-lost", "member-down");
        committee.ranking().begins(MEMBER_STOPPED, VERY_LIKELY, "m2", "m3").goesOn(PLANNED_WORK, POSSIBLE, "m2");
    }

    @Test
    void anOutageThatIsDeclaredMayStopTheWholeCluster() {
        committee.isWorkedOn(600, true);
        committee
                .refuses("m1", "m2", "m3")
                .passes(20)
                .firesFor("m1", "member-down")
                .fires("quorum-lost", "round-stall", "universe-incident");
        assertThat(told()).isEmpty();
        committee.ranking().begins(PLANNED_WORK, VERY_LIKELY);
    }

    @Test
    void whatLosesDataOrIsForOthersIsNeverPartOfTheWork() {
        committee.isWorkedOn(600, true);
        committee
                .fires("history-diverging", null, Severity.CRITICAL, Map.of())
                .fires("escalation")
                .firesFor("m2", "attestation-refused");
        assertThat(told()).containsExactlyInAnyOrder("history-diverging", "escalation", "attestation-refused");
    }

    @Test
    void thatTheOthersMissTheMemberIsPartOfTheWorkOnIt() {
        committee
                .isWorkedOn(600, false, "m2")
                .bonds(0, "m2")
                .bonds(1, "m1", "m3")
                .passes(5);
        committee
                .fires("bond-missing", "m2", Severity.PAGE, Map.of("missing", 2))
                .fires("bond-missing", "m1", Severity.PAGE, Map.of("missing", 1))
                .fires("watcher-blind", null, Severity.PAGE, Map.of("unseen", List.of("m2")))
                .fires(
                        "partition",
                        null,
                        Severity.PAGE,
                        Map.of("fragment_members", List.of(List.of("m1", "m3"), List.of("m2")), "fragments", "[2, 1]"));
        assertThat(told()).isEmpty();
        committee
                .bonds(0, "m1", "m3")
                .passes(3)
                .fires("bond-missing", "m1", Severity.PAGE, Map.of("missing", 2))
                .fires("partition", null, Severity.PAGE, Map.of("missing_edges", List.of("m1->m3")))
                .fires("watcher-blind", null, Severity.PAGE, Map.of("unseen", List.of("m2", "m3")));
        assertThat(told()).containsExactlyInAnyOrder("bond-missing", "partition", "watcher-blind");
    }

    @Test
    void aMemberThatIsWellUnderTheWorkHasNoPartInTheTroubleOfAnother() {
        committee.isWorkedOn(600, false, "m3");
        stopsM2();
        assertThat(told()).containsExactly("member-down");
        committee.ranking().begins(MEMBER_STOPPED, VERY_LIKELY, "m2").doesNotName(PLANNED_WORK);
    }

    @Test
    void anAgentThatIsStartedMeanwhileTellsNobodyEither() {
        committee.isWorkedOn(600, false, "m2");
        stopsM2();
        assertThat(told()).isEmpty();
        WatchPlan plan = committee.plan();
        ClusterMemory left = committee.ledger.snapshot(committee.now());
        IncidentLifecycle next = new IncidentLifecycle(plan);
        next.accept(Readiness.READY);
        next.useWindows(committee.declared());
        next.restore(left, committee.now());
        assertThat(next.evaluate(committee.now().plusSeconds(1))).isNull();
        assertThat(told(Objects.requireNonNull(next.open()))).isEmpty();
    }

    @Test
    void workOnAMemberOfAnotherClusterExcusesNothingHere() {
        committee.isWorkedOn(600, true, "m9");
        committee.fires("quorum-lost").fires("leader-churn", null, Severity.WARNING, Map.of());
        assertThat(told()).containsExactly("quorum-lost", "leader-churn");
    }

    @Test
    void aLinkBetweenOthersIsNoPartOfTheWorkOnAMemberThatIsWell() {
        committee.isWorkedOn(600, false, "m3").bonds(1, "m1", "m2").passes(5);
        committee.fires("bond-missing", "m1", Severity.PAGE, Map.of("missing", 1));
        assertThat(told()).containsExactly("bond-missing");
    }

    @Test
    void whatCannotBeSeenForAMomentIsPartOfTheWorkOrNotAsItWas() {
        committee
                .isWorkedOn(600, false, "m2")
                .isSilent("m2")
                .bonds(1, "m1", "m3")
                .passes(5);
        committee.fires("bond-missing", "m1", Severity.PAGE, Map.of("missing", 1));
        assertThat(told()).isEmpty();
        committee.cannotJudge("bond-missing", "m1", Severity.PAGE, UnknownReason.NOT_LOOKED_YET);
        Incident before = Objects.requireNonNull(committee.ledger.open());
        Incident after = Objects.requireNonNull(review());
        assertThat(after.conditions()).isEqualTo(before.conditions());
        assertThat(after.facts())
                .filteredOn(fact -> !before.facts().contains(fact))
                .extracting(IncidentFact::kind)
                .containsExactly(IncidentFact.Kind.NOT_EVALUATED);
        assertThat(told(Objects.requireNonNull(committee.ledger.open()))).isEmpty();

        committee
                .bonds(0, "m1", "m3")
                .passes(3)
                .fires("partition", null, Severity.PAGE, Map.of("missing_edges", List.of("m1->m3")));
        assertThat(told()).containsExactly("partition", "cluster-not-ready");
        committee.fires("partition", null, Severity.PAGE, Map.of("missing_edges", List.of()));
        var unused = review();
        assertThat(told(Objects.requireNonNull(committee.ledger.open())))
                .containsExactly("partition", "cluster-not-ready");
    }

    @Test
    void roundsThatWaitForTheMemberAreAnOutageUnlessTheWindowExpectsOne() {
        committee.isWorkedOn(600, false, "m2").refuses("m2").passes(20).fires("round-stall");
        assertThat(told()).containsExactly("round-stall", "cluster-not-ready");
        committee.isWorkedOn(600, true, "m2").passes(5);
        assertThat(told()).isEmpty();
    }

    @Test
    void aCrashLoopEndsTheSilenceOfAReservedRestart() {
        committee.declares(new Maintenance(
                Set.of(), Set.of("m2"), committee.now(), committee.now().plusSeconds(600), false, null, true));
        stopsM2();
        assertThat(told()).isEmpty();

        for (int start = 0; start < 3; start++) {
            committee.restarts("m2").passes(5).refuses("m2").passes(20);
        }
        committee.firesFor("m2", "crash-loop");

        assertThat(told()).contains("crash-loop", "member-down");
        committee.ranking().doesNotName(PLANNED_WORK);
    }

    @Test
    void aReservedRestartStaysPlannedWhileDiscoveryHasDroppedItsMember() {
        committee.declares(new Maintenance(
                Set.of(), Set.of("m4"), committee.now(), committee.now().plusSeconds(600), false, null, true));
        committee.fires("quorum-margin", null, Severity.WARNING, Map.of());

        assertThat(told()).isEmpty();
    }
}
