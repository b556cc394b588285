package io.quorumwatch.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.internal.ErrorBarrier;
import io.quorumwatch.testing.Seeds;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A new outage wakes the person, who has acknowledged every earlier one, whatever the agent has lost. PagerDuty is a model. */
@Tag("simulation")
class LostStateTest {

    enum Loss {
        NOTHING,
        INCIDENTS,
        EVERYTHING,
        READ_LATE
    }

    private Simulation world = new Simulation(1, "kv");
    private OnCallPerson person = new OnCallPerson(world);
    private SimulatedCluster kv = newCluster();

    static IntStream seeds() {
        return Seeds.first(12);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void everyOutageWakesThePerson(int seed) {
        Random random = new Random(seed * 7919L + 3);
        run(20);
        for (int outage = 0; outage < 5; outage++) {
            person.byPagerDuty.clear();
            kv.outage = SimulatedCluster.Outage.QUORUM_LOST;
            run(45 + random.nextInt(60));
            assertThat(person.byPagerDuty)
                    .as("outage %d", outage)
                    .singleElement()
                    .matches(OnCallPerson.Page::outage);

            Loss loss = Loss.values()[random.nextInt(Loss.values().length)];
            repairWhileTheAgentIsDead(loss, random.nextInt(30));
            run(loss == Loss.NOTHING ? 200 : 5 + random.nextInt(90));
            if (random.nextBoolean()) {
                world.restart(world.agent());
                run(5);
            }
        }
    }

    @Test
    void anAlertThatIsReadLateResolvesOnceTheClusterServes() {
        run(20);
        kv.outage = SimulatedCluster.Outage.QUORUM_LOST;
        run(40);
        assertThat(world.pagerDuty.open()).hasSize(1);

        repairWhileTheAgentIsDead(Loss.READ_LATE, 60);
        run(5);

        assertThat(world.pagerDuty.open()).isEmpty();
    }

    @Test
    void anAgentWithoutStateLeavesTheAlertOfItsPeerOpen() {
        world = new Simulation(3, "kv");
        person = new OnCallPerson(world);
        run(20);
        kv.outage = SimulatedCluster.Outage.QUORUM_LOST;
        run(40);

        world.kill(world.agent());
        var unused = world.agent().loseState();
        world.start(world.agent());
        run(120);

        assertThat(person.byPagerDuty).hasSize(1);
        assertThat(world.pagerDuty.news()).doesNotContain("kv resolved");
    }

    @Test
    void anOutageInTheSameMinuteAsAForgottenOneWakesThePerson() {
        run(56);
        kv.outage = SimulatedCluster.Outage.QUORUM_LOST;
        run(20);
        repairWhileTheAgentIsDead(Loss.EVERYTHING, 15);
        kv.outage = SimulatedCluster.Outage.QUORUM_LOST;
        run(20);

        assertThat(person.byPagerDuty).hasSize(2);
    }

    @Test
    void anAgentWithoutStateSendsNothingForAHealthyCluster() {
        repairWhileTheAgentIsDead(Loss.EVERYTHING, 600);

        assertThat(world.pagerDuty.requests).isZero();
    }

    private void repairWhileTheAgentIsDead(Loss loss, int secondsUntilTakeover) {
        SimulatedAgent agent = world.agent();
        world.kill(agent);
        kv.outage = SimulatedCluster.Outage.NONE;
        if (loss == Loss.NOTHING) {
            kv.restart(world.time.wall(), world.time.wall());
        } else {
            world.open.clear();
            kv = newCluster();
        }
        List<StoredAlert> lost = loss == Loss.EVERYTHING || loss == Loss.READ_LATE ? agent.loseState() : List.of();
        world.start(agent);
        run(secondsUntilTakeover);
        if (loss == Loss.READ_LATE) {
            agent.dispatcher().restoreLate(lost);
        }
    }

    private static SimulatedCluster newCluster() {
        return new SimulatedCluster(Simulation.plan("kv", Map.of()), ErrorBarrier.NONE);
    }

    private void run(int seconds) {
        for (int i = 0; i < seconds; i++) {
            if (kv.outage == SimulatedCluster.Outage.NONE) {
                world.notReady.clear();
            } else {
                world.notReady.add("kv");
            }
            world.advance(1);
            Stream.ofNullable(kv.evaluate(world.time.wall())).forEach(world::publish);
        }
    }
}
