package io.quorumwatch.notify;

import static io.quorumwatch.notify.Trouble.OUTAGE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.internal.ErrorBarrier;
import io.quorumwatch.notify.agent.DeliveryGate;
import java.time.Duration;
import java.util.AbstractMap;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Bugs in the code that turns an incident into a message. */
class FormatterErrorsTest {

    private final Simulation world = new Simulation(1, "kv", "other");
    private final ErrorBarrier barrier = new ErrorBarrier(world.time::nanos);

    @BeforeEach
    void useBarrier() {
        world.agent().barrier = barrier;
    }

    @Test
    void anIncidentWhoseSummaryThrowsPagesWithAMinimalText() {
        world.diagnose("kv", Trouble.cause(null, "start m2"), OUTAGE);
        world.advance(10);

        assertThat(world.receivers).allSatisfy(each -> assertThat(each.news()).contains("kv page"));
        assertThat(world.pagerDuty.last().json().encode()).contains("kv has an incident: quorum-lost.");
        assertThat(world.slack.last().json().encode())
                .contains("the agent has an internal error in the incident summary");

        world.fire("kv", OUTAGE);
        world.advance(600);
        assertThat(world.slack.news()).contains("agent resolved").doesNotContain("kv resolved");
    }

    @Test
    void aMessageThatCannotBeFormattedDelaysNoOtherAndIsTriedAgain() {
        Receiver receiver = ReceiverFactory.create("r", world.alertmanager.config());
        BrokenLabels labels = new BrokenLabels();
        DeliveryContext shared = new DeliveryContext(
                "a0",
                DeliveryGate.OPEN,
                DeliveryStore.NONE,
                world.agent(),
                (alias, cluster) -> Trouble.context(cluster).guardedBy(barrier),
                new CommonCauses(new OpenIncidents()),
                world.time);
        Outbox outbox = new Outbox(receiver, new AttemptHistory(shared), shared);
        DeliveryProtocol protocol = receiver.integration().delivery(outbox, world.agent());
        Reconciler reconciler = new Reconciler(outbox, protocol);
        reconciler.update(Trouble.paging("kv"), context("kv").withLabels(labels), 0);
        reconciler.update(Trouble.paging("other"), context("other"), 0);

        labels.broken = true;
        Notification first = protocol.next();
        assertThat(first.alerts().values()).extracting(Alert::cluster).containsExactly("other");
        protocol.delivered(first, Transport.Response.UNDATED, Duration.ZERO);
        assertThat(outbox.rejection()).isEqualTo("the agent cannot format the message");
        assertThat(barrier.errors()).containsOnlyKeys("message formatting");

        labels.broken = false;
        world.advance(600);
        assertThat(protocol.next().alerts().values()).extracting(Alert::cluster).contains("kv");
    }

    private static ClusterContext context(String cluster) {
        return ClusterContext.of(cluster, cluster, Simulation.plan(cluster, Map.of()), null, null);
    }

    private static final class BrokenLabels extends AbstractMap<String, String> {

        private boolean broken;

        @Override
        public Set<Map.Entry<String, String>> entrySet() {
            if (broken) {
                throw new StackOverflowError();
            }
            return Set.of(Map.entry("team", "storage"));
        }
    }
}
