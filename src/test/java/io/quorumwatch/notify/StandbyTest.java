package io.quorumwatch.notify;

import static io.quorumwatch.notify.Trouble.OUTAGE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.Severity;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Replication can merge two changes of an incident, so the agents of a fleet may disagree on when an update is due. */
class StandbyTest {

    private static final IncidentCondition CRITICAL = Trouble.firing("quorum-lost", Severity.CRITICAL);

    private final Simulation world = new Simulation(2, "kv");

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 5})
    void anUpdateThatTheFirstAgentStillGathersIsSentOnce(int secondsApart) {
        world.fire("kv", OUTAGE);
        world.settle();
        SimulatedAgent standby = world.agents.remove(1);
        world.fire("kv", CRITICAL);
        world.agents.add(standby);
        world.advance(secondsApart);
        world.diagnose("kv", Trouble.cause("disk-stalled", "check the disk"), CRITICAL);
        world.advance(60);

        assertThat(world.webhook.news()).containsExactly("kv critical", "kv critical");
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 10, 12, 14, 18})
    void aResolutionDoesNotInheritTheWaitOfAnEarlierUpdate(int secondsAfterJoin) {
        world.fire("kv", OUTAGE);
        world.settle();
        SimulatedAgent standby = world.agents.get(1);
        standby.kill();
        world.diagnose("kv", Trouble.cause("disk-stalled", "check the disk"), OUTAGE);
        world.settle();
        // For the first agent this cause only returns, so it waits two minutes and confirms no change meanwhile.
        world.fire("kv", OUTAGE);
        world.start(standby);
        world.advance(2 + secondsAfterJoin);

        world.recover("kv");
        world.advance(60);

        assertThat(world.webhook.news()).containsOnlyOnce("kv resolved");
    }

    @Test
    void anUpdateThatReachesTheStandbyBeforeAnyReceiptIsSentOnce() {
        Simulation fleet = new Simulation(3, "kv");
        SimulatedAgent standby = fleet.agents.remove(1);
        fleet.fire("kv", OUTAGE);
        Incident page = fleet.open.get("kv");
        fleet.advance(2);
        fleet.fire("kv", CRITICAL);
        fleet.advance(2);

        var delayedReceipts = Map.copyOf(fleet.receipts);
        fleet.receipts.clear();
        fleet.agents.add(1, standby);
        standby.dispatcher().update(page);
        fleet.diagnose("kv", Trouble.cause("disk-stalled", "check the disk"), CRITICAL);
        fleet.receipts.putAll(delayedReceipts);
        fleet.advance(60);

        assertThat(fleet.webhook.news()).containsExactly("kv page", "kv critical", "kv critical");
    }
}
