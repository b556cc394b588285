package io.quorumwatch.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.Severity;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The file of deliveries is missing, but the journal has an open incident. */
class MissingDeliveriesTest {

    private static final IncidentCondition PAGE = Trouble.firing("crash-loop", Severity.PAGE);
    private static final IncidentCondition[] OUTAGE = {
        Trouble.firing("quorum-lost", Severity.PAGE), Trouble.firing("cluster-not-ready", Severity.PAGE)
    };

    private final Simulation world = new Simulation(1, "kv", "lab");

    @Test
    void aRestoredPageDoesNotWait() {
        restartWith(PAGE);
        world.advance(1);

        assertThat(world.pagerDuty.news()).containsExactly("kv page");
        world.advance(120);
        assertThat(world.pagerDuty.news()).isEmpty();
        assertThat(world.slack.news()).containsExactly("kv page");
    }

    @Test
    void plannedWorkResolvesNoOtherCluster() {
        restartWith(Trouble.planned(PAGE));
        world.advance(120);

        assertThat(world.pagerDuty.news()).isEmpty();
        assertThat(world.slack.news()).isEmpty();
    }

    @Test
    void aLastingOutagePagesOnce() {
        restartWith(OUTAGE);
        world.advance(120);

        assertThat(world.pagerDuty.open())
                .singleElement()
                .satisfies(alert -> assertThat(alert.key()).contains("/outage/"));
    }

    @Test
    void chatGetsOneResolution() {
        restartWith(PAGE);
        world.advance(5);
        world.recover("kv");
        world.advance(120);

        assertThat(world.slack.news()).containsExactly("kv page", "kv resolved");
    }

    @Test
    void afterAnEmptiedFileAnOutageHasOneAlertUntilItEnds() {
        world.fire("kv", OUTAGE);
        world.advance(30);
        restartWithEmptiedFile();
        world.advance(120);

        assertThat(world.pagerDuty.open())
                .singleElement()
                .satisfies(alert -> assertThat(alert.key()).contains("/outage/"));
        world.recover("kv");
        world.advance(120);
        assertThat(world.pagerDuty.open()).isEmpty();
    }

    @Test
    void afterAnEmptiedFileARepairedFaultSendsNoPageAndGuessesNoKey() {
        world.fire("kv", PAGE);
        world.advance(30);
        assertThat(world.pagerDuty.news()).containsExactly("kv page");

        restartWithEmptiedFile();
        world.advance(5);
        world.recover("kv");
        world.advance(120);

        assertThat(world.pagerDuty.news()).doesNotContain("kv page");
        assertThat(world.pagerDuty.open()).containsExactly(world.pagerDuty.messages.get(0));
    }

    @Test
    void renamingAClusterDoesNotResolveItsOutage() {
        world.fire("kv", OUTAGE);
        world.advance(30);
        restartWithEmptiedFile();
        world.advance(100);
        int sent = world.pagerDuty.messages.size();

        Incident incident = world.open.get("kv");
        world.unwatch("kv");
        world.watch(Simulation.plan("store", Map.of()));
        world.open.put("store", incident);
        world.fire("store", OUTAGE);
        world.advance(300);

        assertThat(world.pagerDuty.messages.stream().skip(sent)).noneMatch(message -> message.severity() == null);
        assertThat(world.pagerDuty.open()).hasSize(1);
    }

    private void restartWithEmptiedFile() {
        world.kill(world.agent());
        world.agent().wipe();
        world.start(world.agent());
    }

    private void restartWith(IncidentCondition... conditions) {
        world.kill(world.agent());
        world.fire("kv", conditions);
        world.start(world.agent(), true);
    }
}
