package io.quorumwatch.notify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.config.ReceiverConfig;
import io.quorumwatch.config.ReceiverConfig.Kind;
import io.quorumwatch.notify.ModelReceiver.Message;
import io.quorumwatch.notify.agent.DeliveryGate;
import io.quorumwatch.testing.Records;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No page shares its key, or its group in Alertmanager, with an earlier page or another site. The person acknowledges every page. */
class AlertIdentitiesTest {

    private Simulation world;
    private OnCallPerson person;

    private void begin(int agents) {
        world = new Simulation(agents, "kv");
        person = new OnCallPerson(world);
        run(65);
    }

    private void run(int seconds) {
        for (int i = 0; i < seconds; i++) {
            world.advance(1);
            person.tick(world.time.wall());
        }
    }

    private IncidentCondition condition(String key, Severity severity) {
        return new IncidentCondition(key, null, severity, world.time.wall(), true, null);
    }

    private void fire(IncidentCondition... conditions) {
        world.fire("kv", conditions);
        run(40);
    }

    private void assertWakeUps(int count) {
        assertThat(person.byPagerDuty).hasSize(count);
        assertThat(person.byAlertmanager).hasSize(count);
    }

    private static String pageId(Message alert) {
        return alert.json().getJsonObject("labels").getString("page_id");
    }

    @ParameterizedTest
    @ValueSource(strings = {"crash-loop", "cluster-not-ready"})
    void twoSitesThatFailTogetherDifferByTheirClustersLabels(String condition) {
        List<Simulation> sites = List.of(new Simulation(1, "kv"), new Simulation(1, "kv"));
        for (Simulation site : sites) {
            site.watch(Simulation.plan("kv", Map.of("site", "site-" + sites.indexOf(site))));
            site.fire("kv", Trouble.firing(condition, Severity.PAGE));
            site.advance(30);
        }

        assertThat(sites).map(site -> site.pagerDuty.last().key()).doesNotHaveDuplicates();
        assertThat(sites).map(site -> pageId(site.alertmanager.last())).doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aPageFromBeforeALossOfTheStateDoesNotAbsorbTheNextInTheSameMinute(int agents) {
        begin(agents);
        world.fire("kv", condition("crash-loop", Severity.PAGE));
        run(15);

        world.agents.forEach(world::kill);
        world.agents.forEach(SimulatedAgent::wipe);
        world.open.clear();
        world.agents.forEach(world::start);
        run(5);
        fire(condition("crash-loop", Severity.PAGE));

        assertWakeUps(2);
    }

    @Test
    void anAgentThatHasLostItsDeliveriesLeavesAnIndependentAgentsPageOpen() {
        begin(2);
        for (SimulatedAgent agent : world.agents) {
            agent.gate = DeliveryGate.OPEN;
            world.restart(agent);
        }
        run(120);
        fire(condition("crash-loop", Severity.PAGE));
        assertWakeUps(1);
        Message shared = world.pagerDuty.last();

        world.kill(world.agent());
        world.agent().loseDeliveries();
        world.start(world.agent());
        world.agent().dispatcher().update(world.open.get("kv").closed(world.time.wall()));
        run(400);

        assertThat(world.pagerDuty.open()).extracting(Message::key).containsExactly(shared.key());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void eachRiseOfAWarningToAPageWakesThePerson(int agents) {
        begin(agents);
        ReceiverConfig plain = world.pagerDuty.config();
        world.configure(
                world.alertmanager.config(),
                Records.receiverConfig(
                        Kind.PAGERDUTY, plain.url(), null, plain.access(), plain.secret(), "warning", plain.match()));
        Instant since = world.time.wall();

        for (Severity severity : List.of(Severity.PAGE, Severity.WARNING, Severity.PAGE)) {
            fire(new IncidentCondition("crash-loop", null, severity, since, true, null));
        }

        assertWakeUps(2);
        assertThat(world.pagerDuty.open()).hasSize(1);
    }

    @Test
    void anOpenPageKeepsItsIdentityWhenTheClustersLabelsChange() {
        begin(1);
        fire(condition("crash-loop", Severity.PAGE));

        world.watch(Simulation.plan("kv", Map.of("team", "storage")));
        run(400);
        world.recover("kv");
        run(60);

        assertWakeUps(1);
        assertThat(world.pagerDuty.open()).isEmpty();
    }

    @Test
    void anAgentThatWasAwayContinuesTheFleetsNextPage() {
        begin(2);
        fire(condition("crash-loop", Severity.PAGE));
        world.kill(world.agent());
        world.recover("kv");
        run(60);
        fire(condition("crash-loop", Severity.PAGE));

        world.start(world.agent());
        run(4000);

        assertWakeUps(2);
        assertThat(world.pagerDuty.open())
                .filteredOn(each -> each.cluster().equals("kv"))
                .hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"crash-loop", "cluster-not-ready"})
    void anAgentThatJoinsKeepsTheIdentityAfterTheOpenerHasRestartedWithOtherLabels(String condition) {
        begin(2);
        SimulatedAgent opener = world.agents.get(1);
        world.kill(world.agent());
        fire(condition(condition, Severity.PAGE));
        world.watch(Simulation.plan("kv", Map.of("team", "storage")));
        world.restart(opener);
        run(60);

        world.start(world.agent());
        run(60);
        world.kill(opener);
        run(60);
        world.recover("kv");
        run(60);

        assertWakeUps(1);
        assertThat(world.pagerDuty.open()).isEmpty();
    }

    /** The receipts are those of a 0.15.0 peer, whose keys have neither a time nor the cluster's labels. */
    @Test
    void anAgentWithoutStateKeepsTheKeysThatTheLastReleaseOpened() {
        begin(2);
        world.watch(Simulation.plan("kv", Map.of("team", "storage")));
        world.agents.forEach(world::kill);
        world.fire("kv", condition("crash-loop", Severity.PAGE));
        Instant at = world.time.wall();
        for (Receiver each : ReceiverNames.of(world.settings()).keySet()) {
            world.receipts.put(List.of("kv", each.id() + "/on-call/page"), at);
            world.receipts.put(List.of("kv", each.id() + "/on-call/reason-triggered/crash-loop/m1"), at);
        }

        world.agents.forEach(world::start);
        run(30);
        world.recover("kv");
        run(60);

        assertThat(world.pagerDuty.messages)
                .extracting(Message::toString, Message::key)
                .containsExactlyInAnyOrder(
                        tuple("kv resolved", "a quorumwatch/kv"),
                        tuple("kv resolved", "a quorumwatch/kv/crash-loop/m1"));
        assertThat(world.alertmanager.messages).isNotEmpty().allMatch(each -> pageId(each) == null);
    }
}
