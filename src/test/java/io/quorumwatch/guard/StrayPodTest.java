package io.quorumwatch.guard;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.cli.replay.VirtualAgent;
import io.quorumwatch.restart.RestartAdvice;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The selector matches a fourth pod, which has never responded. */
class StrayPodTest {

    @ParameterizedTest
    @CsvSource({"true, false", "false, true"})
    void itBlocksRestartsOnlyIfTheClusterListsAVoterForIt(boolean listed, boolean safe) {
        SimulatedEtcd etcd = new SimulatedEtcd("etcd-", 4, 0);
        etcd.server(3).stop();
        if (!listed) {
            etcd.remove(3);
        }
        WatchPlan plan = etcd.plan(Duration.ofSeconds(1), name -> null);
        Instant now = ClusterModel.NOW;
        VirtualAgent agent = new VirtualAgent(plan, now);
        for (int second = 0; second < 60; second++) {
            now = now.plusSeconds(1);
            agent.scraped(plan, List.of(), List.of(), etcd.scrape(now), now);
        }

        RestartAdvice advice = RestartAdvice.of(agent.snapshot(), "etcd-1", now);
        assertThat(advice.safe()).as("%s", advice).isEqualTo(safe);
    }
}
