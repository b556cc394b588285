package io.quorumwatch.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.cli.replay.EtcdModel;
import io.quorumwatch.cli.replay.ModelEvaluation;
import io.quorumwatch.incident.journal.ClusterMemory;
import io.quorumwatch.testing.Seeds;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The {@link OutageRecordPromise} holds for drawn series of outages, at short and long intervals. */
@Tag("simulation")
class OutageWorldTest {

    private final EtcdModel etcd = new EtcdModel();
    private final OutageRecordPromise promise = new OutageRecordPromise();
    private ModelEvaluation evaluation;
    private int poll;
    private int second;

    static IntStream seeds() {
        return Seeds.first(8);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theMessagesAgreeWithTheRecord(int seed) {
        Random random = new Random(seed * 7919L);
        poll = List.of(1, 3, 1, 15).get(Math.floorMod(seed, 4));
        WatchPlan plan = ModelEvaluation.plan(poll);
        Instant start = RecordedAgent.START;
        evaluation =
                new ModelEvaluation(plan, ClusterMemory.of(plan, start, null, List.of()), null, promise::add, start);
        run(60);
        for (int outage = 0; outage < 5; outage++) {
            switch (random.nextInt(3)) {
                case 0 -> etcd.partition();
                case 1 -> etcd.stopLeader();
                default -> IntStream.of(1, 2).forEach(etcd::stop);
            }
            run(5 + random.nextInt(60));
            etcd.hide(random.nextInt(4) == 0);
            run(random.nextInt(20));
            etcd.hide(false);
            etcd.repair();
            run(10 + random.nextInt(150));
        }
        run(900);

        assertThat(evaluation.incident()).isNotNull().matches(Incident::resolved);
        promise.verify("seed " + seed);
    }

    private void run(int seconds) {
        for (int i = 0; i < seconds; i++) {
            etcd.tick();
            if (++second % poll == 0) {
                for (int member = 0; member < EtcdModel.MEMBERS; member++) {
                    evaluation.scrape(etcd, member, RecordedAgent.START.plusSeconds(second));
                }
                promise.add(evaluation.snapshot().state());
            }
        }
    }
}
