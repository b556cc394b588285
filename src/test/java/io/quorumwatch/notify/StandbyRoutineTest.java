package io.quorumwatch.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.cli.replay.EtcdModel;
import io.quorumwatch.cli.replay.ModelEvaluation;
import io.quorumwatch.fleet.transport.InMemoryFleet;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** At a long interval, an absence shows before {@code member-down} fires. One agent of these three only has the shared incident. */
@Tag("simulation")
class StandbyRoutineTest {

    private final Simulation world = new Simulation(3);
    private final EtcdModel etcd = new EtcdModel();

    @ParameterizedTest
    @CsvSource({"1, 80", "10, 90", "14, 110"})
    void aLeadersRebootIsSilent(int seed, int seconds) {
        loseLeadersHost(seed);
        run(seconds);
        etcd.repair();
        run(300);

        assertThat(world.messageEvents).map(MessageEvent::reason).contains(NewsRow.ABSENCE_GRACE);
        assertThat(world.slack.messages).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aLeaderThatStaysAwayIsReportedOnceAfterTheGrace(int seed) {
        loseLeadersHost(seed);
        run(180);
        assertThat(world.slack.messages).isEmpty();

        run(240);
        assertThat(world.slack.news()).containsExactly("kv warning");
    }

    private void loseLeadersHost(int seed) {
        Random random = new Random(seed);
        world.watch(ModelEvaluation.plan(30));
        world.configure(world.slack.config());
        InMemoryFleet network = new InMemoryFleet();
        List<ScrapingAgent> agents = world.agents.stream()
                .map(each -> new ScrapingAgent(world, each, etcd, network, 2, random))
                .toList();
        run(150 + random.nextInt(30));
        assertThat(agents).filteredOn(each -> each.evaluation().isPresent()).hasSize(2);

        etcd.losePower();
        etcd.stopLeader();
    }

    private void run(int seconds) {
        for (int i = 0; i < seconds; i++) {
            etcd.tick();
            world.advance(1);
        }
    }
}
