package io.quorumwatch.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.Outage;
import io.quorumwatch.bus.Severity;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Some alert of the agent must outlast each paging condition, or that condition's long rule pages after the recovery. */
class InhibitingAlertTest {

    private final Simulation world = new Simulation(1, "kv");
    private final IncidentDraft incident = new IncidentDraft(world);

    @Test
    void aPageThatBecomesAWarningJustBeforeItsEndLingers() {
        IncidentCondition down = condition("member-down", Severity.WARNING, false);
        world.fire("kv", condition("split-brain-risk", Severity.PAGE, false), down);
        world.settle();

        world.fire("kv", down);
        world.recover("kv");

        world.advance(10);
        assertThat(world.alertmanager.open()).hasSize(1);
        world.advance(10);
        assertThat(world.alertmanager.open()).isEmpty();
    }

    @Test
    void anOutageAlertOutlastsAPageThatIsStillRecovering() {
        incident.outage = Outage.starting(incident.openedAt, true);
        publish(
                Impact.Service.UNKNOWN,
                condition(Outage.CONDITION, Severity.PAGE, false),
                condition("watcher-blind", Severity.PAGE, false));
        world.settle();

        incident.outage = incident.outage.ended(world.time.wall());
        publish(Impact.Service.SERVING, condition("watcher-blind", Severity.PAGE, true));
        world.advance(30);
        assertThat(world.alertmanager.open()).hasSize(1);

        world.recover("kv");
        world.advance(10);
        assertThat(world.alertmanager.open()).hasSize(1);
        world.advance(10);
        assertThat(world.alertmanager.open()).isEmpty();
    }

    private void publish(Impact.Service service, IncidentCondition... conditions) {
        incident.publish(
                Severity.PAGE,
                List.of(conditions),
                List.of(Trouble.cause("member-stopped", "start m2")),
                new Impact(service, Map.of()));
    }

    private IncidentCondition condition(String key, Severity severity, boolean recovering) {
        return new IncidentCondition(key, null, severity, incident.openedAt, true, null, false, recovering);
    }
}
