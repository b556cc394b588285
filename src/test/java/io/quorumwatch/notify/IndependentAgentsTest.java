package io.quorumwatch.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Severity;
import io.quorumwatch.cli.replay.EtcdModel;
import io.quorumwatch.cli.replay.ModelEvaluation;
import io.quorumwatch.notify.agent.DeliveryGate;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two agents that share only a model etcd and their receivers. */
@Tag("simulation")
class IndependentAgentsTest {

    private final EtcdModel etcd = new EtcdModel();
    private final Simulation world = new Simulation(2);
    private final OnCallPerson person = new OnCallPerson(world);
    private final List<ScrapingAgent> agents = new ArrayList<>();

    @BeforeEach
    void startBothAndAwaitTheMiddleOfALaterMinute() {
        world.watch(ModelEvaluation.plan(1));
        Random random = new Random(1);
        for (SimulatedAgent each : world.agents) {
            each.gate = DeliveryGate.OPEN;
            agents.add(new ScrapingAgent(world, each, etcd, null, 1, random));
        }
        run(80 - world.time.wall().getEpochSecond() % 60);
    }

    @Test
    void pagersMergeAnOutageAndChatGetsItTwice() {
        loseQuorum();
        assertWakeUps(1);
        assertThat(world.slack.messages)
                .filteredOn(each -> each.severity() == Severity.PAGE)
                .hasSize(2);

        recover();
        assertWakeUps(1);
    }

    @Test
    void theSurvivorResolvesASharedPageAndSendsTheNext() {
        loseQuorum();
        agents.get(0).kill();
        recover();
        assertWakeUps(1);

        loseQuorum();
        assertWakeUps(2);
    }

    @Test
    void anAgentThatFirstSeesTheOutageInALaterMinutePagesAgain() {
        agents.get(0).kill();
        loseQuorum();
        agents.get(0).start();
        run(90);
        assertWakeUps(2);

        recover();
    }

    private void loseQuorum() {
        List.of(1, 2).forEach(etcd::stop);
        run(90);
    }

    private void recover() {
        etcd.repair();
        run(180);
        assertThat(world.pagerDuty.open()).isEmpty();
        assertThat(world.alertmanager.open()).isEmpty();
    }

    private void assertWakeUps(int count) {
        assertThat(person.byPagerDuty).hasSize(count);
        assertThat(person.byAlertmanager).hasSize(count);
    }

    private void run(long seconds) {
        for (long i = 0; i < seconds; i++) {
            etcd.tick();
            world.advance(1);
            person.tick(world.time.wall());
        }
    }
}
