package io.quorumwatch.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.notify.ModelReceiver.Mode;
import java.util.List;
import org.junit.jupiter.api.Test;

class UndeliveredRisksTest {

    private final ListenedAgent agent = new ListenedAgent("db");
    private final Simulation world = agent.world;

    @Test
    void onePagerMustAcceptThePageAndChatIsNotEnough() {
        world.alertmanager.mode = Mode.DOWN;
        world.pagerDuty.mode = Mode.DOWN;
        agent.fire("db", new IncidentCondition("split-brain-risk", "m0", Severity.PAGE, world.time.wall(), true, null));
        agent.run(60);
        assertThat(agent.undeliveredRisks).containsExactly(List.of("db", "m0"));

        world.pagerDuty.mode = Mode.WORKS;
        agent.run(120);
        assertThat(agent.undeliveredRisks).isEmpty();
    }
}
