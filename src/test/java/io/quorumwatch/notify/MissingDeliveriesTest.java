package io.quorumwatch.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.Severity;
import org.junit.jupiter.api.Test;

/** An agent that has never had a message to send has no file of deliveries, but can have an incident in its journal. */
class MissingDeliveriesTest {

    private static final IncidentCondition PAGE = Trouble.firing("crash-loop", Severity.PAGE);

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

    private void restartWith(IncidentCondition condition) {
        world.kill(world.agent());
        world.fire("kv", condition);
        world.start(world.agent(), true);
    }
}
