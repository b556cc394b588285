package io.quorumwatch.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.config.ReceiverConfig;
import io.quorumwatch.incident.journal.Untold;
import io.quorumwatch.metrics.DeliveryCollector;
import io.quorumwatch.notify.ModelReceiver.Mode;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which clusters the compact rules leave to the agent. */
class AlertmanagerReachTest {

    private final ListenedAgent agent = new ListenedAgent("kv", "lab");
    private final Simulation world = agent.world;

    @Test
    void aWorkingAlertmanagerGetsEveryCluster() {
        agent.run(5);

        assertThat(delivered()).containsExactly("kv", "lab");
    }

    @Test
    void aPageThatCannotBeSentIsLeftToTheRulesWithinSeconds() {
        agent.run(5);
        world.alertmanager.mode = Mode.DOWN;

        agent.fire("kv", page("cluster-not-ready"));
        agent.run(10);

        assertThat(delivered()).isEmpty();

        world.alertmanager.mode = Mode.WORKS;
        agent.run(60);

        assertThat(delivered()).containsExactly("kv", "lab");
    }

    @Test
    void anAcceptedPageCountsUntilItExpires() {
        agent.fire("kv", page("cluster-not-ready"));
        agent.run(5);

        world.alertmanager.mode = Mode.DOWN;
        agent.run(120);
        assertThat(delivered()).containsExactly("kv");

        agent.run(130);
        assertThat(delivered()).isEmpty();
    }

    @Test
    void anAcceptedAlertDoesNotStandForALaterOutage() {
        agent.fire("kv", page("crash-loop"));
        agent.run(5);
        world.alertmanager.mode = Mode.DOWN;

        agent.fire("kv", page("crash-loop"), page("cluster-not-ready"));
        agent.run(10);

        assertThat(delivered()).isEmpty();
    }

    @Test
    void aRejectedPageIsLeftToTheRules() {
        world.alertmanager.refused.put("kv", 400);

        agent.fire("kv", page("cluster-not-ready"));
        agent.run(5);

        assertThat(delivered()).doesNotContain("kv");
    }

    @Test
    void removingTheAlertmanagerEndsTheDeliveryAtOnce() {
        agent.run(5);

        agent.dispatcher.configure(ReceiverConfig.settings(List.of(world.slack.config()), null));
        agent.run(2);

        assertThat(routes()).isNotEmpty().noneMatch(DeliveryCollector.Route::delivering);
    }

    @Test
    void aNotifierThatHasStoppedDeliversNothing() {
        agent.run(5);

        world.advance(35);

        assertThat(delivered()).isEmpty();
    }

    @Test
    void anAgentThatIsJoiningItsFleetClaimsNothing() {
        agent.run(5);

        world.agent().current = false;
        agent.run(2);

        assertThat(routes()).isEmpty();
    }

    @Test
    void anOpenPortDoesNotTakeAnUndeliveredPageFromTheRulesAfterARestart() {
        Simulation alone = new Simulation(1, "kv");
        alone.alertmanager.mode = Mode.UNAVAILABLE;
        alone.fire("kv", page("cluster-not-ready"));
        alone.advance(30);

        alone.kill(alone.agent());
        alone.agent().start(alone.journal(Untold.NOTHING, List.of()), false);

        for (int second = 0; second < 30; second++) {
            alone.advance(1);
            assertThat(alone.agent().routes.get()).noneMatch(DeliveryCollector.Route::delivering);
        }
        alone.fire("kv", page("cluster-not-ready"));
        alone.alertmanager.mode = Mode.WORKS;
        alone.advance(60);
        assertThat(alone.agent().routes.get()).isNotEmpty().allMatch(DeliveryCollector.Route::delivering);
    }

    private List<String> delivered() {
        return routes().stream()
                .filter(route -> route.delivering() && route.audience().equals("on-call"))
                .map(DeliveryCollector.Route::cluster)
                .toList();
    }

    private List<DeliveryCollector.Route> routes() {
        return agent.routes.get();
    }

    private IncidentCondition page(String condition) {
        return new IncidentCondition(condition, null, Severity.PAGE, world.time.wall(), true, null);
    }
}
