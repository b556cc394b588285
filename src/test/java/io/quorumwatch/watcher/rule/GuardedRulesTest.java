package io.quorumwatch.watcher.rule;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Topic;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.internal.ErrorBarrier;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.Rules;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.testing.CustomProfiles;
import io.quorumwatch.testing.Looks;
import io.quorumwatch.watcher.member.MemberWatcher;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GuardedRulesTest {

    private static final String PROFILE = """
            signals: {depth: {metrics: queue_depth}}
            rules:
              queue-full: {concern: member, value: depth, above: 10, for: {page: 0s, clear-after: 0s}}
              own: {concern: member, for: {page: 0s, clear-after: 0s}}
            java-rules: ['io.quorumwatch.watcher.rule.GuardedRulesTest$Own']
            """;

    private static final ThreadLocal<String> FAILING = ThreadLocal.withInitial(() -> "");
    private static final ThreadLocal<Boolean> FAULT = ThreadLocal.withInitial(() -> true);

    private final ClusterConfig cluster =
            CustomProfiles.cluster(PROFILE, "members: [{name: a, metrics: 'http://a.test:1/metrics'}]");
    private final Profiles profiles = CustomProfiles.with(PROFILE);
    private final WatchPlan plan = profiles.profile(cluster).plan(cluster);
    private final ErrorBarrier barrier = new ErrorBarrier(() -> 0);
    private final Map<Topic, Verdict> latest = new HashMap<>();
    private final List<Verdict> reported = new ArrayList<>();
    private ConcernJudge judge;
    private long millis;

    GuardedRulesTest() throws InvalidConfigException {}

    /** Throws in the method that the test has chosen. */
    public static final class Own implements Rules {

        private final WatchPlan plan;

        public Own(WatchPlan plan) {
            enter("constructor");
            this.plan = plan;
        }

        private static void enter(String method) {
            if (FAILING.get().equals(method)) {
                throw new AssertionError(method);
            }
        }

        @Override
        public Concern concern() {
            return Concern.MEMBER;
        }

        @Override
        public void read(ClusterView view, MemberReading reading) {
            enter("read");
        }

        @Override
        public void change(WatchPlan changed, Set<String> members) {
            enter("change");
        }

        @Override
        public void assess(Instant now, ClusterView view, Findings findings) {
            enter("assess");
            findings.reportSeen(FAULT.get(), plan.catalogue().require("own"), "a", now, () -> {
                enter("evidence");
                return Map.of();
            });
        }

        @Override
        public Instant nextDeadline(Instant now) {
            enter("nextDeadline");
            return Instant.MAX;
        }

        @Override
        public long figuresMoved() {
            enter("figuresMoved");
            return 0;
        }
    }

    @AfterEach
    void reset() {
        FAILING.remove();
        FAULT.remove();
    }

    @ParameterizedTest
    @ValueSource(strings = {"read", "assess", "change"})
    void aFiringConditionIsUnknownWhileItsRuleFailsAndResolvesOnlyAfterwards(String method) {
        start();
        scrape(2, 0);
        assertThat(verdict("own", "a").state()).isEqualTo(VerdictState.FIRING);

        FAILING.set(method);
        FAULT.set(false);
        if (method.equals("change")) {
            keep(judge.change(plan, now()));
        }
        scrape(120, 30);
        assertThat(verdict("own", "a").reason()).isEqualTo("rule-failed");
        assertThat(reported)
                .filteredOn(each -> each.condition().equals("own"))
                .noneMatch(each -> each.state() == VerdictState.OK);
        assertThat(verdict("queue-full", "a").state()).isEqualTo(VerdictState.FIRING);
        assertThat(verdict("member-down", "a").state()).isEqualTo(VerdictState.OK);
        assertThat(barrier.errors()).containsOnlyKeys(Own.class.getName());

        FAILING.remove();
        scrape(10, 30);
        assertThat(verdict("own", "a").state()).isEqualTo(VerdictState.OK);
    }

    @ParameterizedTest
    @ValueSource(strings = {"constructor", "read", "assess"})
    void aRuleThatNeverWorkedIsUnknown(String method) {
        FAILING.set(method);
        start();
        scrape(2, 30);

        assertThat(verdict("own", null).reason()).isEqualTo("rule-failed");
        assertThat(verdict("queue-full", "a").state()).isEqualTo(VerdictState.FIRING);
        assertThat(barrier.errors()).containsOnlyKeys(Own.class.getName());
    }

    @Test
    void aRestoredConditionIsNotResolvedByARuleThatFails() {
        start();
        scrape(2, 30);
        List<Verdict> before = List.copyOf(latest.values());

        FAILING.set("assess");
        start();
        judge.resume(before, now(), now());
        scrape(300, 30);

        assertThat(verdict("own", "a").reason()).isEqualTo("rule-failed");
        assertThat(reported)
                .filteredOn(each -> each.condition().equals("own"))
                .noneMatch(each -> each.state() == VerdictState.OK);
    }

    @ParameterizedTest
    @ValueSource(strings = {"evidence", "nextDeadline", "figuresMoved"})
    void aFindingCountsEvenIfSomethingElseOfItsRuleFails(String method) {
        FAILING.set(method);
        start();
        scrape(2, 0);

        assertThat(verdict("own", "a").state()).isEqualTo(VerdictState.FIRING);
        assertThat(barrier.errors()).hasSize(1);
    }

    private void start() {
        judge = new ConcernJudge(
                plan, ProfileRules.with(unused -> MemberWatcher.rules()).apply(plan), barrier);
    }

    private void scrape(int seconds, int depth) {
        for (int i = 0; i < seconds; i++) {
            millis += 1000;
            judge.read(profiles.readerFor(cluster).read(Looks.page(cluster, "a", millis, "queue_depth " + depth)));
            keep(judge.judgeScrape(now()));
            keep(i % 5 == 0 ? judge.refresh(now()) : List.of());
            assertThat(judge.nextChange(now())).isAfter(now());
        }
    }

    private void keep(List<Verdict> verdicts) {
        reported.addAll(verdicts);
        verdicts.forEach(each -> latest.put(each.topic(), each));
    }

    private Verdict verdict(String condition, String subject) {
        return latest.get(new Topic(condition, subject));
    }

    private Instant now() {
        return Looks.START.plusMillis(millis);
    }
}
