package io.quorumwatch.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.notify.ModelReceiver.Message;
import io.quorumwatch.notify.ModelReceiver.Mode;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OutageAlertTest {

    private final Simulation world = new Simulation(1, "kv");
    private final OnCallPerson person = new OnCallPerson(world);

    @Test
    void anOutageHasItsOwnKeyAndLabels() {
        world.advance(90);
        world.fire("kv", page("quorum-lost"), page("cluster-not-ready"));
        world.advance(2);

        assertThat(keys()).containsExactly("a quorumwatch/kv/outage/1767225660");
        assertThat(world.alertmanager.open())
                .singleElement()
                .satisfies(
                        alert -> assertThat(alert.json().getJsonObject("labels").getMap())
                                .containsEntry("outage", "true")
                                .containsEntry("outage_start", "2026-01-01T00:01:00Z")
                                .containsEntry("audience", "on-call")
                                .containsEntry("severity", "page"));
        assertThat(world.slack.news()).containsExactly("kv page");
        assertThat(world.webhook.last().json().getString("dedup_key")).isEqualTo("quorumwatch/kv");
    }

    @Test
    void anEarlierPageStaysOpenDuringAndAfterTheOutage() {
        IncidentCondition earlier = page("crash-loop");
        world.fire("kv", earlier);
        world.settle();
        IncidentCondition outage = page("cluster-not-ready");
        world.fire("kv", earlier, outage);
        world.settle();
        assertThat(keys()).containsExactly("a quorumwatch/kv/1767225606", "a quorumwatch/kv/outage/1767225640");

        world.fire("kv", earlier, outage.calmed());
        world.settle();
        assertThat(keys()).containsExactly("a quorumwatch/kv/1767225606");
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

        assertThat(world.pagerDuty.news()).containsExactly("kv page", "kv resolved");
        assertThat(keys()).hasSize(1);
        assertThat(person.byPagerDuty).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({"0, false", "30, false", "200, false", "0, true", "30, true", "200, true"})
    void onlyTheKeysThatWereLostWithTheDeliveriesStayOpen(int secondsUntilRecovery, boolean deleted) {
        world.advance(63);
        world.fire("kv", page("crash-loop"));
        world.settle();
        world.fire("kv", page("crash-loop"), page("certificate-expiring"));
        world.settle();
        world.fire("kv", page("crash-loop"), page("certificate-expiring"), page("cluster-not-ready"));
        world.settle();
        List<String> open = keys();
        assertThat(open).hasSize(3);

        world.kill(world.agent());
        world.agent().loseDeliveries();
        world.start(world.agent(), deleted);
        world.advance(secondsUntilRecovery);
        assertThat(keys()).containsAll(open);
        world.recover("kv");
        world.advance(300);

        assertThat(keys()).isEqualTo(open);
    }

    @Test
    void outagesOfOneMinuteHaveDifferentKeysAndLabels() {
        world.advance(55);
        for (int outage = 0; outage < 10; outage++) {
            world.fire("kv", page("cluster-not-ready"));
            world.advance(2);
            world.recover("kv");
            world.advance(2);
        }

        for (ModelReceiver pager : List.of(world.pagerDuty, world.alertmanager)) {
            assertThat(pager.messages.stream()
                            .filter(each -> each.severity() != null)
                            .map(Message::key)
                            .distinct())
                    .hasSize(10);
        }
        assertThat(keys()).isEmpty();
    }

    @Test
    void anOpenKeyIsResolvedHoweverManyOutagesPassWhilePagerDutyIsDown() {
        world.fire("kv", page("cluster-not-ready"));
        world.settle();
        world.pagerDuty.mode = Mode.DOWN;
        for (int outage = 0; outage < 10; outage++) {
            world.recover("kv");
            world.advance(60);
            world.fire("kv", page("cluster-not-ready"));
        }
        world.recover("kv");

        world.pagerDuty.mode = Mode.WORKS;
        world.advance(60);

        assertThat(keys()).isEmpty();
        assertThat(world.pagerDuty.news()).containsOnly("kv resolved").hasSize(5);
    }

    @Test
    void anOpenAlertKeepsItsIdentityAcrossARestart() {
        world.advance(90);
        world.fire("kv", page("cluster-not-ready"));
        world.settle();
        List<String> before = keys();

        world.restart(world.agent());
        world.advance(400);

        assertThat(keys()).isEqualTo(before);
        assertThat(person.byPagerDuty).hasSize(1);
        assertThat(world.alertmanager.messages.stream().map(Message::key).distinct())
                .hasSize(1);
    }

    private IncidentCondition page(String condition) {
        return new IncidentCondition(condition, null, Severity.PAGE, world.time.wall(), true, null);
    }

    private List<String> keys() {
        return world.pagerDuty.open().stream().map(Message::key).toList();
    }
}
