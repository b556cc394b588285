package io.quorumwatch.watcher.rule;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.EventKind;
import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.profile.ThresholdOverride;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.profile.mosaik.BaselineRules;
import io.quorumwatch.profile.mosaik.escalation.EscalationRules;
import io.quorumwatch.testing.Records;
import io.quorumwatch.testing.TestClusters;
import io.quorumwatch.watcher.bond.BondWatcher;
import io.quorumwatch.watcher.member.MemberWatcher;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a judge repeats every few seconds. */
class ConcernJudgeTest {

    private static final Instant BEGIN = Instant.parse("2026-01-01T00:00:00Z");

    private final WatchPlan plan =
            WatchPlan.of(TestClusters.of("kv", "etcd", Map.of(), "m1"), Set.of("voter"), Map.of());
    private final ConcernJudge judge = new ConcernJudge(plan, MemberWatcher.rules());

    private void refusedAt(int second) {
        judge.read(refused(second));
    }

    private Verdict repeatedAt(int second) {
        List<Verdict> down = judge.heartbeat(BEGIN.plusSeconds(second)).stream()
                .filter(verdict -> verdict.condition().equals(Condition.MEMBER_DOWN.key()))
                .toList();
        assertThat(down).hasSize(1);
        return down.get(0);
    }

    @Test
    void repeatsTheVerySameFactsAsLongAsTheyAreTheSame() {
        refusedAt(0);
        Verdict first = repeatedAt(1);
        Verdict second = repeatedAt(2);
        assertThat(second.at()).isEqualTo(BEGIN.plusSeconds(2));
        assertThat(second.evidence()).isNotEmpty().isSameAs(first.evidence());
        refusedAt(3);
        assertThat(repeatedAt(3).evidence()).isNotEqualTo(first.evidence());
    }

    @Test
    void aConditionThatOnlyWarnsPagesAfterTheHoldThatSomebodyHasWritten() {
        ConcernJudge paging = judgeWith(new ThresholdOverride(true, null, Duration.ofSeconds(20), null, null));
        for (int second = 0; second < 4; second++) {
            paging.read(refused(second));
        }
        assertThat(down(paging, 19).severity()).isEqualTo(Severity.WARNING);
        assertThat(down(paging, 20).severity()).isEqualTo(Severity.PAGE);

        ConcernJudge usual = new ConcernJudge(plan, MemberWatcher.rules());
        for (int second = 0; second < 4; second++) {
            usual.read(refused(second));
        }
        assertThat(down(usual, 600).severity()).isEqualTo(Severity.WARNING);
    }

    @Test
    void aHoldThatSomebodyHasWrittenPagesForNothingThatIsNotSeen() {
        ConcernJudge paging = judgeWith(new ThresholdOverride(true, null, Duration.ofSeconds(20), null, null));
        assertThat(down(paging, 600).state()).isEqualTo(VerdictState.UNKNOWN);
    }

    @Test
    void whatWasShownOnceOutlastsAStepOfTheClock() {
        WatchPlan zipnet = zipnetOfOne();
        ConcernJudge escalations = new ConcernJudge(zipnet, new EscalationRules(zipnet));
        escalations.hear(new LogEvent("kv", "m1", "committee", BEGIN, BEGIN, EventKind.DUPLICATE_CLIENT, Map.of(), ""));
        assertThat(escalations.judge(BEGIN)).singleElement().matches(Verdict::firing);

        escalations.startOver(new ProfileRules(List.of(new EscalationRules(zipnet))), BEGIN, BEGIN.plusSeconds(60));

        assertThat(escalations.heartbeat(BEGIN.plusSeconds(120)))
                .singleElement()
                .matches(Verdict::firing);
    }

    @Test
    void whatIsSlowToShowOutlastsAStepOfTheClock() {
        WatchPlan zipnet = zipnetOfOne();
        ConcernJudge members = new ConcernJudge(zipnet, new BaselineRules(zipnet));
        assertThat(computes(members, 0, 400)).endsWith(VerdictState.FIRING);

        members.startOver(
                new ProfileRules(List.of(new BaselineRules(zipnet))), BEGIN.plusSeconds(400), BEGIN.minusSeconds(3600));

        assertThat(computes(members, -3600, 70)).containsExactly(VerdictState.UNKNOWN, VerdictState.FIRING);
    }

    @ParameterizedTest
    @ValueSource(ints = {-3600, 3600})
    void aPendingPeriodCountsOnlyTheElapsedTimeAcrossAStepOfTheClock(int step) {
        ConcernJudge paging =
                judgeWith(new ThresholdOverride(true, Duration.ofSeconds(20), Duration.ofSeconds(20), null, null));
        for (int second = 0; second <= 10; second++) {
            paging.read(refused(second));
        }
        assertThat(down(paging, 10).state()).isEqualTo(VerdictState.PENDING);

        paging.startOver(
                new ProfileRules(List.of(MemberWatcher.rules())), BEGIN.plusSeconds(10), BEGIN.plusSeconds(step));

        assertThat(down(paging, step).state()).isEqualTo(VerdictState.UNKNOWN);
        // The new rule needs ten seconds to call the member down, and ten of the pending period remain.
        for (int second = 0; second < 20; second++) {
            paging.read(refused(step + second));
            assertThat(down(paging, step + second).firing()).isFalse();
        }
        assertThat(down(paging, step + 20).firing()).isTrue();
    }

    private static WatchPlan zipnetOfOne() {
        return WatchPlan.of(TestClusters.of("kv", "zipnet", Map.of(), "m1"), Set.of("committee"), Map.of());
    }

    /** What is said of the resources of a member that uses a whole core for so long. */
    private static List<VerdictState> computes(ConcernJudge judge, int from, int seconds) {
        List<Verdict> said = new ArrayList<>();
        for (int second = 0; second < seconds; second++) {
            Instant at = BEGIN.plusSeconds(from).plusSeconds(second);
            Signals.Builder page = new Signals.Builder();
            page.set(Signal.CPU_SECONDS, second);
            judge.read(Records.reading(
                    "kv", "m1", "committee", at, at, null, false, false, page.build(), Map.of(), null, null, null));
            said.addAll(judge.judge(at));
        }
        return said.stream()
                .filter(Condition.RESOURCES_OUTSIDE_BASELINE::isOf)
                .map(Verdict::state)
                .toList();
    }

    /** One of three dies: nothing fires yet, but fewer may fail now, and that is shown. */
    @Test
    void owesWhatIsShownWhenItHasMoved() {
        WatchPlan three =
                WatchPlan.of(TestClusters.of("kv", "etcd", Map.of(), "m1", "m2", "m3"), Set.of("member"), Map.of());
        ConcernJudge bonds = new ConcernJudge(three, BondWatcher.rules());
        List.of("m1", "m2", "m3").forEach(member -> bonds.read(bonded(member)));
        assertThat(bonds.heartbeat(BEGIN)).isNotEmpty();
        assertThat(bonds.heartbeat(BEGIN)).isNotEmpty();
        assertThat(bonds.owesFigures()).isFalse();

        bonds.read(refused(1));
        assertThat(bonds.judge(BEGIN.plusSeconds(1))).isNotNull();

        assertThat(bonds.owesFigures()).isTrue();
    }

    private static MemberReading bonded(String member) {
        Signals.Builder signals = new Signals.Builder();
        signals.set(Signal.IN_GROUP, 1);
        signals.set(Signal.BONDS, 2);
        return Records.reading(
                "kv", member, "voter", BEGIN, BEGIN, null, false, false, signals.build(), Map.of(), null, null, null);
    }

    private ConcernJudge judgeWith(ThresholdOverride memberDown) {
        WatchPlan written = WatchPlan.of(
                TestClusters.of("kv", "etcd", Map.of(), "m1"), Set.of("voter"), Map.of("member-down", memberDown));
        return new ConcernJudge(written, MemberWatcher.rules());
    }

    private static MemberReading refused(int second) {
        Instant at = BEGIN.plusSeconds(second);
        return MemberReading.failed("kv", "m1", "voter", at, at, ScrapeFailure.REFUSED, false);
    }

    private static Verdict down(ConcernJudge asked, int second) {
        return asked.heartbeat(BEGIN.plusSeconds(second)).stream()
                .filter(verdict -> verdict.condition().equals(Condition.MEMBER_DOWN.key()))
                .reduce((one, other) -> other)
                .orElseThrow();
    }

    @Test
    void whatNobodyCouldSeeYetIsUnknownSinceItWasFirstAskedFor() {
        assertThat(repeatedAt(1).since()).isEqualTo(BEGIN.plusSeconds(1));
        Verdict later = repeatedAt(6);
        assertThat(later.state()).isEqualTo(VerdictState.UNKNOWN);
        assertThat(later.since()).isEqualTo(BEGIN.plusSeconds(1));
    }

    @Test
    void withoutMembersTheAgentIsBlindAndEverythingElseIsUnknown() {
        WatchPlan empty = WatchPlan.of(
                TestClusters.of("kv", "etcd", Map.of()),
                Set.of("voter"),
                Profiles.load().profile("etcd").thresholds());
        JudgePanel panel = new JudgePanel(empty);
        List<Verdict> standing = panel.standing(BEGIN.plusSeconds(30));
        assertThat(standing).extracting(Verdict::condition).contains("quorum-lost", "leader-absent", "watcher-blind");
        assertThat(standing)
                .filteredOn(verdict -> verdict.state() == VerdictState.PENDING)
                .extracting(Verdict::condition)
                .containsExactly("watcher-blind");
        assertThat(standing)
                .filteredOn(verdict -> !verdict.condition().equals("watcher-blind"))
                .allMatch(verdict -> verdict.state() == VerdictState.UNKNOWN)
                .allMatch(verdict -> verdict.reason().equals(UnknownReason.NO_MEMBERS.word()));
        assertThat(UnknownReason.NO_MEMBERS.countsAgainstHealth()).isTrue();
    }
}
