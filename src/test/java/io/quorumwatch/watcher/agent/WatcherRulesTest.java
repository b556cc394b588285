package io.quorumwatch.watcher.agent;

import static io.quorumwatch.catalogue.Condition.WATCHER_BLIND;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.testing.Records;
import io.quorumwatch.testing.TestClusters;
import io.quorumwatch.watcher.rule.ConcernJudge;
import io.quorumwatch.watcher.rule.Scene;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class WatcherRulesTest {

    private final Scene scene = Scene.committee(3);

    @Test
    void moreThanAThirdOfTheMembersUnseenIsABlindWatcher() {
        scene.run(10);
        scene.actor(1).fails(ScrapeFailure.TIMEOUT);
        scene.actor(2).fails(ScrapeFailure.UNREACHABLE);
        scene.run(32);
        scene.expect(WATCHER_BLIND, VerdictState.PENDING);
        scene.run(3);
        scene.expectFiring(WATCHER_BLIND, Severity.WARNING);
        scene.run(30);
        scene.expectFiring(WATCHER_BLIND, Severity.PAGE);
        scene.all(Scene.Actor::answers);
        scene.run(32);
        scene.expect(WATCHER_BLIND, VerdictState.OK);
    }

    @Test
    void membersThatRefuseAreSeenToBeDown() {
        scene.run(10);
        scene.actor(1).fails(ScrapeFailure.REFUSED);
        scene.actor(2).fails(ScrapeFailure.REFUSED);
        scene.run(120);
        scene.expect(WATCHER_BLIND, VerdictState.OK);
    }

    @Test
    void membersThatTheirPeersHaveLostTooAreInTrouble() {
        scene.run(10);
        scene.actor(1).fails(ScrapeFailure.TIMEOUT);
        scene.actor(2).fails(ScrapeFailure.TIMEOUT);
        scene.actor(3).has(0);
        scene.run(120);
        scene.expect(WATCHER_BLIND, VerdictState.OK);
    }

    @Test
    void oneOfThreeUnseenIsNotBlindness() {
        scene.run(10);
        scene.actor(1).fails(ScrapeFailure.TIMEOUT);
        scene.run(120);
        scene.expect(WATCHER_BLIND, VerdictState.OK);
    }

    @Test
    void aCommitteeThatNobodySeesIsABlindWatcherHoweverManyOthersAnswer() {
        List<MemberConfig> members = new ArrayList<>();
        for (int i = 1; i <= 12; i++) {
            members.add(TestClusters.member("member-" + i, i <= 3 ? "committee" : "client"));
        }
        WatchPlan plan = WatchPlan.of(
                TestClusters.of("acme", "zipnet", Map.of(), Duration.ofSeconds(1), members),
                Set.of("committee"),
                Map.of());
        ConcernJudge judge = new ConcernJudge(plan, new WatcherRules());
        Instant now = Instant.parse("2026-01-01T00:00:00Z");
        List<Verdict> said = new ArrayList<>();
        for (int second = 0; second < 70; second++) {
            now = now.plusSeconds(1);
            for (MemberConfig member : members) {
                judge.read(look(member, now, member.role().equals("committee") ? ScrapeFailure.TIMEOUT : null));
            }
            said.addAll(judge.judge(now));
        }
        assertThat(said).last().satisfies(verdict -> {
            assertThat(verdict.condition()).isEqualTo(WATCHER_BLIND.key());
            assertThat(verdict.state()).isEqualTo(VerdictState.FIRING);
            assertThat(verdict.severity()).isEqualTo(Severity.PAGE);
        });
    }

    private static MemberReading look(MemberConfig member, Instant at, @Nullable ScrapeFailure failure) {
        return Records.reading(
                "acme",
                member.name(),
                member.role(),
                at,
                at,
                failure,
                false,
                false,
                Signals.NONE,
                Map.of(),
                null,
                null,
                null);
    }
}
