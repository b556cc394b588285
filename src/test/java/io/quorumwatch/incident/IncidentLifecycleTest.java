package io.quorumwatch.incident;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.blindspot.BlindSpot;
import io.quorumwatch.bus.EventKind;
import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.HeldBackBy;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.IncidentState;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.incident.diagnosis.Case;
import io.quorumwatch.incident.journal.ClusterMemory;
import io.quorumwatch.testing.TestClusters;
import java.time.Instant;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("simulation")
class IncidentLifecycleTest {

    private Case committee = Case.of(3);

    private @Nullable Incident review() {
        return committee.ledger.evaluate(committee.now());
    }

    private Incident news() {
        return Objects.requireNonNull(review());
    }

    private static List<String> causes(Incident incident) {
        return incident.causes().stream().map(RankedCause::cause).toList();
    }

    private Incident stopsM2() {
        committee.refuses("m2").bonds(1, "m1", "m3").passes(5).firesFor("m2", "member-down");
        return news();
    }

    @Test
    void anUnchangedIncidentIsDiagnosedEveryHalfMinuteAndAChangeAtOnce() {
        committee = Case.of("mosaik", 3);
        var unused = stopsM2();
        var unusedSettling = evaluationsIn(200);

        assertThat(evaluationsIn(120)).isEqualTo(4);
        committee.answers("m2");
        assertThat(evaluationsIn(1)).isEqualTo(1);
    }

    private int evaluationsIn(int seconds) {
        int evaluations = 0;
        for (int second = 0; second < seconds; second++) {
            if (committee.passes(1).ledger.isDue(committee.now())) {
                var unused = review();
                evaluations++;
            }
        }
        return evaluations;
    }

    @Test
    void aCalmClusterHasNoIncident() {
        assertThat(review()).isNull();
        assertThat(committee.ledger.open()).isNull();
    }

    @Test
    void theFirstConditionThatFiresOpensAnIncidentWithAStableId() {
        Incident opened = stopsM2();
        assertThat(opened.state()).isEqualTo(IncidentState.OPENED);
        assertThat(opened.id()).isEqualTo("acme-20260501T120035.000Z");
        assertThat(opened.openedAt()).isEqualTo(committee.now());
        assertThat(opened.resolvedAt()).isNull();
        assertThat(opened.severity()).isEqualTo(Severity.WARNING);
        assertThat(causes(opened)).startsWith("member-stopped");
        committee.passes(5).fires("round-stall");
        Incident changed = news();
        assertThat(changed.state()).isEqualTo(IncidentState.CHANGED);
        assertThat(changed.id()).isEqualTo(opened.id());
        assertThat(changed.openedAt()).isEqualTo(opened.openedAt());
        assertThat(changed.severity()).isEqualTo(Severity.PAGE);
        assertThat(changed.conditions().stream().map(IncidentCondition::condition))
                .containsExactly("round-stall", "cluster-not-ready", "member-down");
    }

    @Test
    void whoStopsStaysStoppedWhileItStartsAgain() {
        committee = Case.of("mosaik", 3);
        Incident opened = stopsM2();
        assertThat(causes(opened)).startsWith("member-stopped");
        committee.isSilent("m2").passes(8);
        assertThat(news().firstCause().next()).startsWith("Read the end of the log of m2");
        assertThat(causes(Objects.requireNonNull(committee.ledger.open()))).startsWith("member-stopped");
        committee.passes(60);
        assertThat(review()).as("what is merely possible").isNull();
        assertThat(causes(Objects.requireNonNull(committee.ledger.open()))).startsWith("member-stopped");
    }

    @Test
    void aReviewIsDueWhenEvidenceHasMovedOrTimeAloneMayTell() {
        assertThat(due()).as("nothing is open").isFalse();
        Incident opened = stopsM2();
        assertThat(due()).as("just reviewed").isFalse();
        committee.passes(3);
        assertThat(due()).as("looks that say the same").isFalse();
        committee.passes(2);
        assertThat(due()).as("time tells").isTrue();
        assertThat(review()).isNull();

        committee.isSilent("m2").passes(1);
        assertThat(due()).as("it fails otherwise").isTrue();
        assertThat(causes(news())).as("it may only start").containsExactly("member-stopped");
        committee.restarts("m2").passes(1);
        assertThat(due()).as("it answers").isTrue();
        assertThat(review()).isNotNull();
        committee.bonds(0, "m3").passes(1);
        assertThat(due()).as("a bond is lost").isTrue();
        assertThat(review()).as("the facts have changed").isNotNull();
        committee.logs("m3", EventKind.BOND_SILENT);
        assertThat(due()).as("a log says something").isTrue();
        assertThat(review()).isNull();
        committee.firesFor("m3", "bond-missing");
        assertThat(due()).as("a judge says something else").isTrue();
        assertThat(news().id()).isEqualTo(opened.id());
        assertThat(due()).isFalse();
        assertThat(committee.ledger.isDue(committee.now().minusSeconds(3600)))
                .as("the clock was set back")
                .isTrue();
    }

    @Test
    void otherFactsBehindWhatIsTrueAreReviewedAtOnce() {
        Incident opened = stopsM2();
        committee.parts("[2, 1]");
        assertThat(committee.ledger.isUrgent()).as("a condition fires").isTrue();
        assertThat(news().id()).isEqualTo(opened.id());
        committee.parts("[2, 1]");
        assertThat(committee.ledger.isUrgent()).as("it is repeated").isFalse();
        committee.parts("[1, 1, 1]");
        assertThat(committee.ledger.isUrgent()).as("the bonds form other parts").isTrue();
        committee.bonds(0, "m1", "m3").passes(3);
        var unused = review();
        assertThat(Objects.requireNonNull(committee.ledger.open()).causes())
                .anyMatch(cause -> cause.next().contains("m1 | m3"));
        committee.calms("member-lagging", "m1");
        assertThat(review()).isNull();
        committee.calms("member-lagging", "m1");
        assertThat(committee.ledger.isUrgent()).as("all is well, as before").isFalse();
    }

    @Test
    void anEndThatIsPutOffIsWrittenDownOnceAMinute() {
        ClusterMemory written = escalatedUntil("2026-05-01T12:30:00Z");
        assertThat(escalatedUntil("2026-05-01T12:30:59Z").isAsGoodAs(written)).isTrue();
        assertThat(escalatedUntil("2026-05-01T12:31:00Z").isAsGoodAs(written)).isFalse();
    }

    private ClusterMemory escalatedUntil(String end) {
        committee.fires("escalation", "m2", Severity.PAGE, Map.of(Figures.STANDS_UNTIL, end));
        return committee.ledger.snapshot(committee.now());
    }

    @Test
    void whatAJudgeHasCountedIsRememberedForTheNextAgentUntilItCountsNoMore() {
        assertThat(review()).isNull();
        committee.counts("crash-loop", "m2", committee.now());
        assertThat(committee.ledger.isUrgent()).isTrue();
        ClusterMemory one = committee.ledger.snapshot(committee.now());
        assertThat(one.standing())
                .singleElement()
                .satisfies(verdict -> assertThat(verdict.times()).containsExactly(committee.now()));

        committee.counts("crash-loop", "m2", committee.now(), committee.now().plusSeconds(1));
        assertThat(committee.ledger.snapshot(committee.now()).isAsGoodAs(one)).isFalse();

        committee.counts("crash-loop", "m2");
        assertThat(committee.ledger.snapshot(committee.now()).isEmpty()).isTrue();
    }

    private boolean due() {
        return committee.ledger.isDue(committee.now());
    }

    @Test
    void whatIsOnlyPendingOrOnlyInformsOpensNothing() {
        committee.fires("attestation-expiring", "m1", Severity.INFO, Map.of());
        assertThat(review()).isNull();
    }

    @Test
    void theSameConditionsAndCausesAreNoNewsHoweverMuchTimePasses() {
        committee = Case.of("mosaik", 3);
        Incident opened = stopsM2();
        for (int second = 0; second < 20; second++) {
            committee.passes(1);
            assertThat(review()).isNull();
        }
        Incident shown = Objects.requireNonNull(committee.ledger.open());
        assertThat(shown.at()).isAfter(opened.at());
        assertThat(shown.state()).isEqualTo(IncidentState.OPENED);
    }

    @Test
    void aUniverseIncidentHoldsThePagesOfItsClustersBackAndNothingElse() {
        assertThat(stopsM2().conditions()).allMatch(condition -> condition.heldBackBy() == null);
        committee
                .fires("round-stall")
                .fires("history-diverging", null, Severity.CRITICAL, Map.of())
                .fires("escalation");
        assertThat(news().conditions()).allMatch(condition -> condition.heldBackBy() == null);

        committee.fires("universe-incident");
        Incident together = news();
        assertThat(together.severity()).isEqualTo(Severity.CRITICAL);
        assertThat(together.conditions().stream()
                        .filter(condition -> condition.heldBackBy() == HeldBackBy.UNIVERSE_INCIDENT)
                        .map(IncidentCondition::condition))
                .containsExactly("round-stall");

        committee.calms("universe-incident", null);
        assertThat(news().conditions()).allMatch(condition -> condition.heldBackBy() == null);
    }

    @Test
    void aUniverseWarningHoldsNoPageBack() {
        committee.fires("round-stall").fires("universe-incident", null, Severity.WARNING, Map.of());

        assertThat(news().conditions()).hasSize(3).allMatch(condition -> condition.heldBackBy() == null);
    }

    @Test
    void anotherRankingOfCausesIsNews() {
        committee.isSilent("m2").passes(5).firesFor("m2", "member-down");
        assertThat(news().firstCause().cause()).isEqualTo("member-frozen");
        committee.refuses("m2").passes(1);
        Incident changed = news();
        assertThat(changed.state()).isEqualTo(IncidentState.CHANGED);
        assertThat(changed.firstCause().cause()).isEqualTo("member-stopped");
    }

    @Test
    void aConditionIsRememberedAsLoudAsItWas() {
        committee.fires("member-lagging", "m2", Severity.PAGE, Map.of());
        assertThat(news().severity()).isEqualTo(Severity.PAGE);
        committee.fires("member-lagging", "m2", Severity.WARNING, Map.of());
        assertThat(review()).isNull();
        assertThat(Objects.requireNonNull(committee.ledger.open()).severity()).isEqualTo(Severity.PAGE);
    }

    @Test
    void aClusterHasOneIncidentHoweverManyConditionsFire() {
        Incident opened = stopsM2();
        committee.fires("round-stall", "leader-absent", "quorum-margin").firesFor("m1", "bond-missing");
        assertThat(news().id()).isEqualTo(opened.id());
        assertThat(Objects.requireNonNull(committee.ledger.open()).conditions()).hasSize(6);
    }

    @Test
    void itIsResolvedWhenTheLastConditionIsCalmAndKeepsItsCausesAndItsLoudness() {
        Incident opened = stopsM2();
        committee.passes(5).fires("round-stall");
        assertThat(news().severity()).isEqualTo(Severity.PAGE);
        committee.joins(2, "m2").bonds(2, "m1", "m3").passes(5).calms("round-stall", null);
        Incident calming = news();
        assertThat(calming.severity()).isEqualTo(Severity.WARNING);
        assertThat(causes(calming)).startsWith("member-stopped");
        committee.calms("member-down", "m2");
        Incident resolved = news();
        assertThat(resolved.state()).isEqualTo(IncidentState.RESOLVED);
        assertThat(resolved.id()).isEqualTo(opened.id());
        assertThat(resolved.resolvedAt()).isEqualTo(committee.now());
        assertThat(resolved.severity()).isEqualTo(Severity.PAGE);
        assertThat(resolved.conditions()).hasSize(3).noneMatch(IncidentCondition::firing);
        assertThat(causes(resolved)).startsWith("member-stopped");
        assertThat(committee.ledger.open()).isNull();
        assertThat(review()).isNull();
    }

    @Test
    void itGoesOnWhileItsCauseIsAboutToShowInAnotherWay() {
        Incident opened = stopsM2();
        committee.begins("round-stall").joins(2, "m2").bonds(2, "m1", "m3").calms("member-down", "m2");
        Incident calming = news();
        assertThat(calming.state()).isEqualTo(IncidentState.CHANGED);
        assertThat(calming.conditions()).noneMatch(IncidentCondition::firing);
        assertThat(causes(calming)).startsWith("member-stopped");
        committee.fires("round-stall");
        assertThat(news().id()).isEqualTo(opened.id());
        committee.calms("round-stall", null);
        assertThat(news().state()).isEqualTo(IncidentState.RESOLVED);
    }

    @Test
    void whatWouldFireMuchLaterIsNoPartOfWhatIsOver() {
        assertThat(stopsM2().firstCause().cause()).isEqualTo("member-stopped");
        committee.begins("catalog-shift").joins(2, "m2").bonds(2, "m1", "m3").calms("member-down", "m2");
        assertThat(news().state()).isEqualTo(IncidentState.RESOLVED);
    }

    @Test
    void whatOnlyPendsDoesNotReplaceTheCauseThatWasFound() {
        committee.isSilent("m2").passes(5).firesFor("m2", "member-down").fires("quorum-margin");
        assertThat(causes(news())).startsWith("member-frozen");
        committee.answers("m2").beginsFor("m3", "peer-round-trip-slow").passes(1);
        assertThat(news().firstCause().recovered()).isTrue();
        assertThat(causes(Objects.requireNonNull(committee.ledger.open()))).startsWith("member-frozen");
        committee.calms("quorum-margin", null).calms("member-down", "m2");
        Incident resolved = news();
        assertThat(resolved.state()).isEqualTo(IncidentState.RESOLVED);
        assertThat(causes(resolved)).startsWith("member-frozen").doesNotContain("network-slow");
    }

    @Test
    void aSlowNetworkThatFiresReplacesACauseThatIsOver() {
        committee.isSilent("m2").passes(5).firesFor("m2", "member-down").fires("quorum-margin");
        assertThat(causes(news())).startsWith("member-frozen");
        committee.answers("m2").firesFor("m3", "peer-round-trip-slow").passes(1);
        assertThat(causes(news())).startsWith("network-slow");
    }

    @Test
    void aRestartBeforeTheIncidentDoesNotReplaceTheCauseThatWasFound() {
        committee
                .restarts("m3")
                .passes(4)
                .isSilent("m2")
                .bonds(1, "m1", "m3")
                .passes(5)
                .firesFor("m2", "member-down")
                .fires("leader-multiple");
        assertThat(causes(news())).startsWith("member-frozen");
        committee.answers("m2").bonds(2, "m1", "m3").passes(1);
        var unused = review();
        assertThat(causes(Objects.requireNonNull(committee.ledger.open()))).startsWith("member-frozen");
        committee.calms("leader-multiple", null).calms("member-down", "m2");
        assertThat(causes(news())).startsWith("member-frozen");
    }

    @Test
    void somethingElseThatGoesWrongWhileThingsCalmDownIsNotBlamedOnTheOldCause() {
        assertThat(stopsM2().firstCause().cause()).isEqualTo("member-stopped");
        committee.joins(2, "m2").bonds(2, "m1", "m3").passes(5).fires("escalation");
        assertThat(causes(news())).containsExactly("escalation", "member-stopped");
    }

    @Test
    void whatRecoveryShowsForAMomentIsNotTakenForTheCause() {
        committee
                .refuses("m2", "m3")
                .bonds(0, "m1")
                .passes(5)
                .firesFor("m2", "member-down")
                .firesFor("m3", "member-down");
        assertThat(causes(news())).startsWith("member-stopped");

        committee.joins(0, "m2", "m3").passes(1).parts("[1, 1, 1]");
        assertThat(causes(news())).startsWith("member-stopped");
        committee.bonds(2, "m1", "m2", "m3").passes(1).calms("partition", null).fires("quorum-lost");
        assertThat(causes(news())).startsWith("member-stopped");

        committee.calms("member-down", "m2").calms("member-down", "m3").calms("quorum-lost", null);
        Incident resolved = news();
        assertThat(resolved.resolved()).isTrue();
        assertThat(resolved.firstCause().cause()).isEqualTo("member-stopped");
        assertThat(resolved.firstCause().subjects()).containsExactly("m2", "m3");
    }

    @Test
    void aConditionThatComesAgainIsTheSameIncidentUntilAllIsCalmAndAnotherOneAfterwards() {
        Incident first = stopsM2();
        committee.fires("round-stall").passes(1);
        assertThat(news().id()).isEqualTo(first.id());
        committee.calms("member-down", "m2").passes(3);
        assertThat(news().id()).isEqualTo(first.id());
        committee.firesFor("m2", "member-down").passes(1);
        Incident again = news();
        assertThat(again.id()).isEqualTo(first.id());
        assertThat(again.conditions()).hasSize(3).allMatch(IncidentCondition::firing);
        committee.calms("member-down", "m2").calms("round-stall", null);
        assertThat(news().flapping()).isTrue();
        committee.answers("m2").bonds(2, "m1", "m2", "m3").passes(120);
        assertThat(news().state()).isEqualTo(IncidentState.RESOLVED);
        committee.passes(7).firesFor("m2", "member-down");
        Incident second = news();
        assertThat(second.state()).isEqualTo(IncidentState.OPENED);
        assertThat(second.id()).isNotEqualTo(first.id()).isEqualTo("acme-20260501T120247.000Z");
        assertThat(second.conditions()).hasSize(1);
    }

    /** A stall has no hold: a moment before its deadline it is not even pending. */
    @Test
    void anIncidentGoesOnWhileNoRoundHasBeenFinalizedSinceItBegan() {
        Instant lastRound = committee.now();
        Incident opened = stopsM2();
        committee.calms("member-down", "m2").finalizedARound(lastRound).passes(5);
        assertThat(news().state()).isEqualTo(IncidentState.CHANGED);

        committee.finalizedARound(committee.now()).passes(5);
        Incident resolved = news();
        assertThat(resolved.id()).isEqualTo(opened.id());
        assertThat(resolved.state()).isEqualTo(IncidentState.RESOLVED);
    }

    @Test
    void aStallThatWouldHaveBeenToldLongAgoKeepsNoIncidentOpen() {
        Instant lastRound = committee.now();
        Incident opened = stopsM2();
        committee.answers("m2").bonds(2, "m1", "m2", "m3");
        committee.calms("member-down", "m2").finalizedARound(lastRound).passes(60);
        Incident resolved = news();
        assertThat(resolved.id()).isEqualTo(opened.id());
        assertThat(resolved.state()).isEqualTo(IncidentState.RESOLVED);
    }

    @Test
    void whatCannotBeSeenResolvesNothing() {
        committee = Case.of("mosaik", 3);
        Incident opened = stopsM2();
        committee
                .cannotJudge("member-down", "m2", Severity.WARNING, UnknownReason.STALE)
                .passes(30);
        assertThat(review()).isNull();
        assertThat(Objects.requireNonNull(committee.ledger.open()).id()).isEqualTo(opened.id());
    }

    @Test
    void aConditionOfAMemberThatIsGoneFiresUntilAnotherTakesOver() {
        committee.firesFor("m3", "bond-missing");
        assertThat(news().state()).isEqualTo(IncidentState.OPENED);
        committee.cannotJudge("bond-missing", "m3", Severity.WARNING, UnknownReason.MEMBER_UNSEEN);
        assertThat(review()).isNull();
        committee.passes(5);
        var unused = review();
        assertThat(Objects.requireNonNull(committee.ledger.open()).conditions()).allMatch(IncidentCondition::firing);
        committee.firesFor("m3", "member-down");
        assertThat(news().conditions())
                .filteredOn(IncidentCondition::firing)
                .extracting(IncidentCondition::condition)
                .containsExactly("member-down");
    }

    @Test
    void whatIsLeftToOthersForAMomentIsNoIncidentOfItsOwn() {
        committee.firesFor("m3", "member-lagging");
        Incident opened = news();
        committee.cannotJudge("member-lagging", "m3", Severity.WARNING, UnknownReason.NO_SINGLE_LEADER);
        assertThat(review()).isNull();
        committee.passes(1).firesFor("m3", "member-lagging").passes(60);
        assertThat(review()).isNull();
        assertThat(Objects.requireNonNull(committee.ledger.open()).id()).isEqualTo(opened.id());
    }

    @Test
    void whatWasNeverSeenToFireDoesNotOpenAnIncidentByBeingUnknown() {
        committee.cannotJudge("leader-absent", UnknownReason.STALE);
        assertThat(review()).isNull();
    }

    @Test
    void aSubjectThatItsJudgeDoesNotNameAnyMoreHasLeft() {
        committee.firesFor("m3", "member-down").firesFor("m2", "member-booting");
        assertThat(news().conditions()).hasSize(2);
        committee.forgets("member-down", "m3").passes(21);
        assertThat(news().conditions().stream().filter(IncidentCondition::firing))
                .extracting(IncidentCondition::condition)
                .containsExactly("member-booting");
    }

    @Test
    void aConditionThatIsSwitchedOffBetweenTwoAgentsKeepsNoIncidentOpen() {
        committee.fires("quorum-margin");
        Incident opened = news();
        IncidentLifecycle next = new IncidentLifecycle(committee.plan());
        next.accept(Readiness.READY);
        next.restore(committee.ledger.snapshot(committee.now()), committee.now());
        next.retainConditions(EnumSet.complementOf(EnumSet.of(Condition.QUORUM_MARGIN)));
        Incident resolved = Objects.requireNonNull(next.evaluate(committee.now()));
        assertThat(resolved.id()).isEqualTo(opened.id());
        assertThat(resolved.state()).isEqualTo(IncidentState.RESOLVED);
    }

    @Test
    void aPauseOfTheWatcherForgetsNobody() {
        Incident opened = stopsM2();
        committee.isPausedFor(120);
        assertThat(review()).isNull();
        assertThat(Objects.requireNonNull(committee.ledger.open()).id()).isEqualTo(opened.id());
    }

    @Test
    void aMemberThatLeavesTheConfigurationTakesItsConditionsAlong() {
        assertThat(stopsM2().state()).isEqualTo(IncidentState.OPENED);
        committee.ledger.reconfigure(
                WatchPlan.of(TestClusters.of("acme", "zipnet", Map.of(), "m1", "m3"), Set.of("committee"), Map.of()));
        assertThat(news().state()).isEqualTo(IncidentState.RESOLVED);
    }

    @Test
    void aFlappingMemberThatLeavesTheConfigurationIsNotAwaited() {
        assertThat(stopsM2().state()).isEqualTo(IncidentState.OPENED);
        committee.answers("m2").bonds(2, "m1", "m3").passes(10).calms("member-down", "m2");
        assertThat(news().state()).isEqualTo(IncidentState.RESOLVED);
        assertThat(stopsM2().flapping()).isTrue();
        committee.ledger.reconfigure(
                WatchPlan.of(TestClusters.of("acme", "zipnet", Map.of(), "m1", "m3"), Set.of("committee"), Map.of()));
        assertThat(news().state()).isEqualTo(IncidentState.RESOLVED);
    }

    @Test
    void theFollowUpForAMemberThatLeftTheConfigurationNamesNoOther() {
        committee.firesFor("m3", "certificate-expiring");
        assertThat(causes(stopsM2())).contains("member-stopped");
        committee.ledger.reconfigure(
                WatchPlan.of(TestClusters.of("acme", "zipnet", Map.of(), "m1", "m3"), Set.of("committee"), Map.of()));
        assertThat(news().causes())
                .filteredOn(cause -> cause.cause().equals("member-stopped"))
                .singleElement()
                .satisfies(cause -> assertThat(cause.next()).doesNotContain("m1"));
    }

    @Test
    void closingEndsWhatIsOpenAndOnlyThat() {
        assertThat(committee.ledger.remove(committee.now())).isNull();
        Incident opened = stopsM2();
        Incident closed = Objects.requireNonNull(committee.ledger.remove(committee.now()));
        assertThat(closed.state()).isEqualTo(IncidentState.RESOLVED);
        assertThat(closed.id()).isEqualTo(opened.id());
        assertThat(committee.ledger.open()).isNull();
    }

    @Test
    void aLongIncidentWithEverNewMembersStaysBounded() {
        committee.fires("round-stall");
        assertThat(news().conditions()).hasSize(2);
        for (int member = 0; member < IncidentConditions.MAX_CONDITIONS + 50; member++) {
            committee.firesFor("pod-" + member, "member-down");
            assertThat(review()).isNotNull();
            committee.calms("member-down", "pod-" + member).forgets("member-down", "pod-" + member);
        }
        List<IncidentCondition> kept =
                Objects.requireNonNull(committee.ledger.open()).conditions();
        assertThat(kept).hasSize(IncidentConditions.MAX_CONDITIONS);
        assertThat(kept.get(0).condition()).isEqualTo("round-stall");
    }

    @Test
    void membersWithoutALogAreBlindSpotsUntilItIsRead() {
        assertThat(spots()).containsOnlyKeys("m1", "m2", "m3");
        assertThat(spots().get("m1")).isEqualTo("its log is not read");
        committee.logs("m1", EventKind.LOG_FOLLOWED);
        assertThat(spots()).containsOnlyKeys("m2", "m3");
    }

    @Test
    void aLogThatIsLostIsABlindSpotWithItsReasonUntilItIsReadAgain() {
        committee.logsAreRead().logs("m2", EventKind.LOG_LOST, Map.of("reason", "not-found"));
        assertThat(spots()).isEqualTo(Map.of("m2", "its log cannot be read any more: not-found"));
        committee.logs("m2", EventKind.ROUND_OPENED);
        assertThat(spots()).isEmpty();
    }

    @Test
    void aLogThatToldOfAStartAndOfNoBondIsQuiet() {
        committee.logsAreRead().logs("m2", EventKind.NODE_UP).passes(60);
        assertThat(spots()).isEmpty();
        committee.passes(1);
        assertThat(spots()).containsOnlyKeys("m2");
        assertThat(spots().get("m2")).contains("no lines about elections and bonds");
        committee.logs("m2", EventKind.BOND_FORMED, "m1");
        assertThat(spots()).isEmpty();
    }

    @Test
    void aLogThatSaidNothingWhenBondsChangedIsQuiet() {
        committee.logsAreRead().passes(300);
        assertThat(spots()).isEmpty();
        committee.bonds(1, "m1").passes(62);
        assertThat(spots()).containsOnlyKeys("m1");
    }

    @Test
    void aLogThatIsReadFromTheMiddleOfACalmTimeIsNotCalledQuiet() {
        committee.logsAreRead().logs("m1", EventKind.ROUND_FINALIZED).passes(3600);
        assertThat(spots()).isEmpty();
    }

    @Test
    void aMemberThatBeginsAnewAtALowerLevelIsQuietAgain() {
        committee
                .logsAreRead()
                .logs("m1", EventKind.BOND_FORMED, "m2")
                .passes(300)
                .logs("m1", EventKind.NODE_UP)
                .passes(61);
        assertThat(spots()).containsOnlyKeys("m1");
    }

    @Test
    void whereNoRoundsAreExpectedLogsAreNotMissed() {
        WatchPlan kv = WatchPlan.of(TestClusters.of("kv", "etcd", Map.of(), "a"), Set.of("member"), Map.of());
        assertThat(new IncidentLifecycle(kv).blindSpots(Case.START)).isEmpty();
    }

    private Map<String, String> spots() {
        Map<String, String> reasons = new HashMap<>();
        for (BlindSpot spot : committee.ledger.blindSpots(committee.now())) {
            reasons.put(Objects.requireNonNull(spot.member()), spot.reason());
            assertThat(spot.watched()).isEqualTo("acme");
            assertThat(spot.conditions()).contains("attestation-refused");
            assertThat(spot.remedy()).contains(Objects.requireNonNull(spot.member()));
        }
        return reasons;
    }

    /** What could be seen of it is gone, and its rounds have not come back yet. */
    @Test
    void whatIsOverAsksForNothingToBeDoneAboutIt() {
        Incident opened = stopsM2();
        assertThat(opened.causes().get(0).next()).doesNotContain("to see whether each member serves");
        committee.answers("m2").passes(1);

        Incident healing = news();

        assertThat(healing.causes().get(0).cause()).isEqualTo("member-stopped");
        assertThat(healing.causes().get(0).next()).contains("to see whether each member serves");
        assertThat(healing.causes().get(0).against()).contains("m2: its port no longer refuses connections");

        committee.refuses("m2").passes(1);
        assertThat(news().causes().get(0).next()).doesNotContain("to see whether each member serves");
    }

    /** The pages show how many clients there are no more than before; there is something that was found. */
    @Test
    void aGuessTakesThePlaceOfNothingThatWasFound() {
        Incident opened = stopsM2();
        committee
                .fires("round-stall")
                .answers("m2")
                .passes(40)
                .calms("member-down", "m2")
                .passes(5);
        Incident later = review();
        assertThat(causes(later == null ? opened : later)).startsWith("member-stopped");
    }

    /** All were killed and are back; their bonds are not all made yet, and the stall of the outage is not over. */
    @Test
    void whatPendsSinceAStartIsNotTheCauseOfTheOutageBefore() {
        committee
                .refuses("m1", "m2", "m3")
                .passes(5)
                .firesFor("m1", "member-down")
                .fires("round-stall");
        assertThat(causes(news())).startsWith("member-stopped");
        committee.passes(20).joins(1, "m1", "m2", "m3").leads("m1").passes(1).begins("partition");

        Incident later = review();

        assertThat(causes(later == null ? Objects.requireNonNull(committee.ledger.open()) : later))
                .startsWith("member-stopped");
    }

    /** They come back one after the other. */
    @Test
    void allThatWereStoppedAreNamedUntilTheEnd() {
        committee
                .refuses("m1", "m2", "m3")
                .passes(5)
                .firesFor("m1", "member-down")
                .fires("round-stall");
        assertThat(news().causes().get(0).subjects()).containsExactly("m1", "m2", "m3");

        committee.joins(2, "m1").passes(1).joins(2, "m2").passes(1);
        var unused = review();
        committee.joins(2, "m3").passes(1);
        unused = review();

        assertThat(Objects.requireNonNull(committee.ledger.open())
                        .causes()
                        .get(0)
                        .subjects())
                .containsExactly("m1", "m2", "m3");
    }
}
