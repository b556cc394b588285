package io.quorumwatch.watcher.rule;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.AgentDoubt;
import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.ConditionSpec;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.testing.TestClusters;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimelessEvidenceTest {

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    @ParameterizedTest
    @CsvSource({
        "interop, cross-safety-violated, CRITICAL",
        "interop, finality-violated, CRITICAL",
        "interop, message-invalid, PAGE",
        "zookeeper, digest-mismatch, PAGE",
        "interop, chain-stalled, WARNING",
        "zookeeper, leader-absent, WARNING"
    })
    void aPauseLowersOnlyWhatDependsOnTime(String profile, String key, Severity expected) {
        ClusterConfig cluster = TestClusters.of("c", profile, Map.of(), "a");
        WatchPlan plan = Profiles.load().profile(cluster).plan(cluster);
        ConcernJudge judge = new ConcernJudge(plan, new AlwaysTrue(plan.condition(key)));
        Instant resumed = START.plusSeconds(600);

        judge.doubt(new AgentDoubt(resumed, resumed.plusSeconds(3), resumed.plusSeconds(30), AgentDoubt.PAUSED, 5000));

        assertThat(judge.judge(resumed.plusSeconds(4)))
                .filteredOn(Verdict::firing)
                .extracting(Verdict::severity)
                .containsExactly(expected);
    }

    private record AlwaysTrue(ConditionSpec condition) implements ConcernRule {
        @Override
        public Concern concern() {
            return condition.concern();
        }

        @Override
        public void evaluate(Instant now, ClusterView view, Findings findings) {
            ((SpecFindings) findings).reportTrue(condition, null, START, Severity.CRITICAL, Map::of);
        }
    }
}
