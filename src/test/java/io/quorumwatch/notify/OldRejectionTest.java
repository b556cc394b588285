package io.quorumwatch.notify;

import static io.quorumwatch.notify.Trouble.OUTAGE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.config.ReceiverConfig;
import io.quorumwatch.config.alerting.HeartbeatConfig;
import io.quorumwatch.testing.Records;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A receiver that rejected a message once, and works again, wakes nobody later. */
class OldRejectionTest {

    private Simulation world;

    @Test
    void aStandbysRejectionEndsWhenAPeerDelivers() {
        start(2);
        world.webhook.refused.put("kv", 404);
        outage(() -> world.webhook.refused.clear());
        world.pagerDuty.messages.clear();

        outage(() -> {});

        assertThat(world.pagerDuty.news().toString()).contains("kv page").doesNotContain("agent");
        assertThat(world.slack.open()).isEmpty();
    }

    @Test
    void aStandbysHeartbeatResumesWhenPagerDutyAcceptsAPeersPage() {
        start(2);
        world.pagerDuty.refused.put("kv", 400);

        outage(() -> world.pagerDuty.refused.clear());

        assertThat(world.agents)
                .allSatisfy(agent ->
                        assertThat(agent.heartbeatAt).isAfter(world.time.wall().minusSeconds(120)));
    }

    @Test
    void aPageOnItsWayIsNotMissed() {
        start(1);
        world.webhook.refused.put("kv", 404);
        world.fire("kv", Trouble.WARNING);
        world.advance(60);
        world.recover("kv");
        world.advance(600);
        world.webhook.refused.clear();
        world.agent().link.latency = () -> new ModelLink.Latency(0, 1500);

        outage(() -> {});

        assertThat(world.pagerDuty.news().toString()).contains("kv page").doesNotContain("agent");
    }

    private void start(int agents) {
        world = new Simulation(agents, "kv");
        HeartbeatConfig heartbeat = Records.heartbeatConfig(
                "http://switch.test/", null, world.webhook.config().access(), Duration.ofMinutes(1));
        List<ReceiverConfig> receivers =
                List.of(world.slack.config(), world.webhook.config(), world.pagerDuty.config());
        world.configure(ReceiverConfig.settings(receivers, null).withHeartbeat(heartbeat));
        world.advance(60);
    }

    /** The outage lasts long enough for a rejected page to be retried. */
    private void outage(Runnable afterTwoMinutes) {
        world.fire("kv", OUTAGE);
        world.advance(120);
        afterTwoMinutes.run();
        world.advance(900);
        world.recover("kv");
        world.advance(600);
    }
}
