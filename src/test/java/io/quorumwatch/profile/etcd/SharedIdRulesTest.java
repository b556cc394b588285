package io.quorumwatch.profile.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.testing.Looks;
import io.quorumwatch.testing.TestClusters;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three servers each lead a cluster of one, under the same id. */
class SharedIdRulesTest {

    private static final List<String> MEMBERS = List.of("m1", "m2", "m3");
    private static final List<String> SPLIT = List.of("leader-multiple", "history-diverging");
    private static final String LEADS_ALONE = """
            etcd_server_id{server_id="a"} 1
            etcd_network_known_peers{Local="a",Remote="a"} 1
            etcd_server_has_leader 1
            etcd_server_is_leader 1
            """;

    private final ClusterConfig cluster = TestClusters.of("kv", "etcd", Map.of(), MEMBERS.toArray(String[]::new));
    private final EtcdEvaluation evaluation = new EtcdEvaluation(cluster);
    private long second;

    @ParameterizedTest
    @ValueSource(strings = {"m1", "m3"})
    void theSplitEndsWhenAllButOneHaveStopped(String kept) {
        run(30, MEMBERS);
        assertThat(evaluation.firing()).containsAll(SPLIT);

        run(90, List.of(kept));

        assertThat(evaluation.standing())
                .filteredOn(verdict -> SPLIT.contains(verdict.condition()))
                .map(Verdict::state)
                .containsExactly(VerdictState.OK, VerdictState.OK);
    }

    private void run(int seconds, List<String> running) {
        for (long end = second + seconds; second < end; second++) {
            for (int index = 0; index < MEMBERS.size(); index++) {
                String member = MEMBERS.get(index);
                long millis = 1000 * second + index;
                String own =
                        EtcdEvaluation.indexes(second, second) + "process_start_time_seconds " + (1000 + 5 * index);
                evaluation.accept(
                        running.contains(member)
                                ? Looks.page(cluster, member, millis, LEADS_ALONE, own)
                                : Looks.failed(cluster, member, millis, ScrapeFailure.REFUSED));
            }
        }
    }
}
