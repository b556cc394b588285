package io.quorumwatch.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.Outage;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.notify.ModelReceiver.Message;
import io.quorumwatch.notify.ModelReceiver.Mode;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class OutageAlertTest {

    private final Simulation world = new Simulation(1, "kv");
    private final OnCallPerson person = new OnCallPerson(world);

    @Test
    void anOutageHasItsOwnKeyAndLabels() {
        world.fire("kv", page("quorum-lost"), page("cluster-not-ready"));
        world.advance(2);

        assertThat(keys()).containsExactly("a quorumwatch/kv/outage");
        assertThat(world.alertmanager.open())
                .singleElement()
                .satisfies(
                        alert -> assertThat(alert.json().getJsonObject("labels").getMap())
                                .containsEntry("outage", "true")
                                .doesNotContainKey("outage_start")
                                .containsEntry("audience", "on-call")
                                .containsEntry("severity", "page"));
        assertThat(world.slack.news()).containsExactly("kv page");
        assertThat(world.webhook.last().json().getString("dedup_key")).isEqualTo("quorumwatch/kv");
    }

    @Test
    void besideAReleasedAgentARepeatedOutageHasTheLabelsThatItWouldUse() {
        world.releasedAgent = true;
        world.fire("kv", page("cluster-not-ready"));
        world.advance(60);
        world.recover("kv");
        world.advance(180);
        world.fire("kv", page("cluster-not-ready"));
        world.advance(2);

        assertThat(world.alertmanager.open())
                .singleElement()
                .satisfies(
                        alert -> assertThat(alert.json().getJsonObject("labels").getMap())
                                .containsEntry("outage", "true")
                                .containsEntry("outage_start", "2026-01-01T00:04:05Z"));
    }

    @Test
    void anEarlierPageStaysOpenDuringAndAfterTheOutage() {
        IncidentCondition earlier = page("crash-loop");
        world.fire("kv", earlier);
        world.settle();
        IncidentCondition outage = page("cluster-not-ready");
        world.fire("kv", earlier, outage);
        world.settle();
        assertThat(keys()).containsExactly("a quorumwatch/kv", "a quorumwatch/kv/outage");

        world.fire("kv", earlier, outage.calmed());
        world.settle();
        assertThat(keys()).containsExactly("a quorumwatch/kv");
        assertThat(person.byPagerDuty).extracting(OnCallPerson.Page::outage).containsExactly(false, true);
    }

    @Test
    void anOutageThatEndedWhileTheReceiverWasDownDoesNotHideTheNext() {
        world.fire("kv", page("cluster-not-ready"));
        world.settle();
        world.pagerDuty.mode = Mode.DOWN;
        world.recover("kv");
        world.advance(200);
        world.fire("kv", page("cluster-not-ready"));
        world.pagerDuty.mode = Mode.WORKS;
        world.advance(40);

        assertThat(world.pagerDuty.news()).containsExactly("kv resolved", "kv page");
        assertThat(person.byPagerDuty).hasSize(2);
    }

    @Test
    void besideAnOlderAgentAnOutageKeepsTheKeyThatItWouldUse() {
        world.olderAgents = true;
        IncidentCondition[] outage = {page("quorum-lost"), page("cluster-not-ready")};
        world.fire("kv", outage);
        world.settle();
        world.olderAgents = false;
        world.fire("kv", outage);
        world.settle();

        assertThat(keys()).containsExactly("a quorumwatch/kv");
        assertThat(person.byPagerDuty).hasSize(1);
    }

    @Test
    void besideAnOlderAgentAnOutageStillNotifiesDuringAnotherPage() {
        world.olderAgents = true;
        IncidentCondition earlier = page("crash-loop");
        world.fire("kv", earlier);
        world.settle();
        world.fire("kv", earlier, page("quorum-lost"), page("cluster-not-ready"));
        world.settle();

        assertThat(person.byPagerDuty).extracting(OnCallPerson.Page::outage).containsExactly(false, true);
    }

    @Test
    void theLastUpgradeInAFleetWakesNobody() {
        world.releasedAgent = true;
        world.fire("kv", page("cluster-not-ready"));
        Instant start = world.time.wall();
        Incident escalated =
                world.open.get("kv").withOutage(Outage.starting(start, false).escalated(true, start));
        world.publish(escalated);
        world.settle();

        world.releasedAgent = false;
        world.publish(escalated);
        world.settle();

        assertThat(keys()).containsExactly("a quorumwatch/kv/outage");
        assertThat(world.alertmanager.open())
                .singleElement()
                .matches(alert -> !alert.key().contains("outage_start"));
        assertThat(person.byPagerDuty).hasSize(1);
    }

    private IncidentCondition page(String condition) {
        return new IncidentCondition(condition, null, Severity.PAGE, world.time.wall(), true, null);
    }

    private List<String> keys() {
        return world.pagerDuty.open().stream().map(Message::key).toList();
    }
}
