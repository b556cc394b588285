package io.quorumwatch.notify;

import static io.quorumwatch.notify.Trouble.BREACH;
import static io.quorumwatch.notify.Trouble.WARNING;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Impact.Service;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.Severity;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A chat that gets the alerts of two audiences, when an outage begins during the other audience's page. */
@Tag("simulation")
class SharedChatTest {

    private static final IncidentCondition OUTAGE_PAGE = Trouble.firing("cluster-not-ready", Severity.PAGE);

    private final Simulation world = new Simulation(1, "kv");
    private final IncidentDraft incident = new IncidentDraft(world);

    @Test
    void chatGetsOneMessageForOneFactAndThePagerAnAlertForEachAudience() {
        publish(Service.SERVING, BREACH, WARNING);
        world.settle();

        publish(Service.NOT_SERVING, BREACH, WARNING, OUTAGE_PAGE);
        world.advance(60);

        assertThat(world.slack.news()).containsExactly("kv page");
        assertThat(world.slack.last().json().encode()).contains("kv is down").doesNotContain("audience=security");
        assertThat(world.pagerDuty.open()).hasSize(2);
    }

    @Test
    void anOutageThatDoesNotPageYetIsReportedAtOnce() {
        publish(Service.SERVING, BREACH, WARNING);
        world.settle();

        publish(Service.NOT_SERVING, BREACH, WARNING);
        world.advance(2);

        assertThat(world.slack.news()).containsExactly("kv page");
        assertThat(world.slack.last().json().encode()).contains("kv is down");
    }

    private void publish(Service service, IncidentCondition... conditions) {
        incident.publish(
                Severity.PAGE,
                List.of(conditions),
                List.of(Trouble.cause("member-stopped", "start m2")),
                new Impact(service, Map.of()));
    }
}
