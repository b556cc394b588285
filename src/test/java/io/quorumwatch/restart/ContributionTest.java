package io.quorumwatch.restart;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.health.ClusterSnapshot;
import io.quorumwatch.health.Reading;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.verdict.VerdictTable;
import io.quorumwatch.testing.TestClusters;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContributionTest {

    /** The agent has started during a rollout, whose broken pod accepts connections but never responds. */
    @ParameterizedTest
    @CsvSource({"1, ABSENT", "2, UNKNOWN"})
    void aMemberThatWasNeverSeenIsAbsentIfTheLeaderHasNoLinkLeftForIt(int links, Contribution.Kind kind) {
        Instant now = Instant.parse("2026-05-01T12:00:00Z");
        ClusterState state = ClusterState.initial(WatchPlan.of(
                TestClusters.of("kv", "etcd", Map.of("committee-size", 3L))
                        .withMembers(Stream.of("a", "b", "c")
                                .map(name -> TestClusters.member(name, "member"))
                                .toList()),
                Set.of("member"),
                Map.of()));
        for (int scrape = 0; scrape <= 70; scrape++) {
            now = now.plusSeconds(1);
            for (String name : List.of("a", "b")) {
                state = state.with(Reading.of(name)
                        .at(now)
                        .with(Signal.LEADS, name.equals("a") ? 1 : 0)
                        .with(Signal.HEARS_LEADER, 1)
                        .with(Signal.BONDS, links)
                        .with(Signal.COMMIT_INDEX, 1)
                        .with(Signal.APPLIED_INDEX, 1)
                        .reading());
            }
            state = state.with(Reading.of("c").at(now).failed(ScrapeFailure.TIMEOUT));
        }

        List<Contribution> all =
                Contribution.of(new ClusterSnapshot(state, VerdictTable.EMPTY, List.of(), now, true), now);

        assertThat(all)
                .map(Contribution::kind)
                .containsExactly(Contribution.Kind.SERVES, Contribution.Kind.SERVES, kind);
        assertThat(all.get(2).seconds()).isGreaterThanOrEqualTo(60);
    }
}
