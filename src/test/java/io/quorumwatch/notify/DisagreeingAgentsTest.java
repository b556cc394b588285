package io.quorumwatch.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.cli.replay.EtcdModel;
import io.quorumwatch.cli.replay.ModelEvaluation;
import io.quorumwatch.notify.ModelReceiver.Message;
import io.quorumwatch.notify.agent.DeliveryGate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two independent agents have paged for one outage. Each has its own model of etcd, so that one can miss the repair. */
@Tag("simulation")
class DisagreeingAgentsTest {

    private final List<EtcdModel> views = List.of(new EtcdModel(), new EtcdModel());
    private final Simulation world = new Simulation(2);
    private final OnCallPerson person = new OnCallPerson(world);
    private ScrapingAgent first;
    private ScrapingAgent second;

    @BeforeEach
    void pageInTheMiddleOfALaterMinute() {
        world.watch(ModelEvaluation.plan(1));
        world.agents.forEach(each -> each.gate = DeliveryGate.OPEN);
        first = new ScrapingAgent(world, world.agents.get(0), views.get(0), null, 1, new Random(1));
        second = new ScrapingAgent(world, world.agents.get(1), views.get(1), null, 1, new Random(2));
        run(80 - world.time.wall().getEpochSecond() % 60);
        views.forEach(view -> List.of(1, 2).forEach(view::stop));
        run(90);
        assertThat(person.byAlertmanager).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {60, 120, 200, 220, 235, 300})
    void anAgentThatReturnsAfterTheRecoveryWakesNobody(int awaySeconds) {
        second.kill();
        views.forEach(EtcdModel::repair);
        run(awaySeconds);

        second.start();
        run(120);

        assertThat(person.byAlertmanager).hasSize(1);
        assertThat(person.byPagerDuty).hasSize(1);
        assertThat(world.alertmanager.open()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anAgentThatReturnsAfterARelapsePagesOnlyForAnotherOne(boolean relapsesAgain) {
        views.forEach(EtcdModel::repair);
        run(45);
        views.forEach(view -> List.of(1, 2).forEach(view::stop));
        run(90);
        second.kill();
        views.forEach(EtcdModel::repair);
        run(600);
        int wakeUps = person.byAlertmanager.size();

        first.kill();
        second.start();
        run(70);
        if (relapsesAgain) {
            views.forEach(view -> List.of(1, 2).forEach(view::stop));
        }
        run(60);

        assertThat(person.byAlertmanager).hasSize(wakeUps + (relapsesAgain ? 1 : 0));
    }

    @Test
    void anAgentThatReturnsInTheOutageResendsItsAlertAfterTheFirstScrapes() {
        first.kill();
        second.kill();
        world.alertmanager.forget();
        run(30);

        second.start();
        run(10);

        assertThat(world.alertmanager.open()).anyMatch(each -> each.severity().pages());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 10, 30, 50})
    void anAgentThatMissesTheRepairWakesThePersonAtMostOnceMore(int phaseSeconds) {
        run(phaseSeconds);
        views.get(0).repair();
        Instant repairedAt = world.time.wall();
        run(420);

        assertThat(person.byAlertmanager).hasSizeBetween(1, 2);
        assertThat(person.byPagerDuty).hasSize(2);
        List<Instant> repeats = world.alertmanager.messages.stream()
                .filter(each -> each.at().isAfter(repairedAt)
                        && each.severity() != null
                        && each.severity().pages())
                .map(Message::at)
                .toList();
        assertThat(repeats).hasSizeGreaterThanOrEqualTo(6);
        for (int i = 1; i < repeats.size(); i++) {
            assertThat(Duration.between(repeats.get(i - 1), repeats.get(i))).isLessThan(Duration.ofSeconds(62));
        }

        views.get(1).repair();
        run(120);
        assertThat(world.alertmanager.open()).isEmpty();
        assertThat(world.pagerDuty.open()).isEmpty();
    }

    private void run(long seconds) {
        for (long i = 0; i < seconds; i++) {
            views.forEach(EtcdModel::tick);
            world.advance(1);
            person.tick(world.time.wall());
        }
    }
}
