package io.quorumwatch.notify;

import static io.quorumwatch.notify.Trouble.OUTAGE;
import static io.quorumwatch.notify.Trouble.WARNING;
import static io.quorumwatch.notify.Trouble.planned;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.config.ReceiverConfig;
import io.quorumwatch.config.access.Secret;
import io.quorumwatch.config.alerting.ReceiverMatch;
import io.quorumwatch.incident.journal.Remembered;
import io.quorumwatch.incident.journal.Untold;
import io.quorumwatch.testing.Records;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Delivery by three agents that share their receipts. */
class FleetDeliveryTest {

    private final Simulation world = new Simulation(3, "kv");
    private final List<ModelReceiver> once = List.of(world.webhook, world.slack, world.pagerDuty);

    private void fire(IncidentCondition... conditions) {
        world.fire("kv", conditions);
        world.advance(35);
    }

    @Test
    void eachChangeIsSentOnceButEveryAgentPostsToAlertmanager() {
        fire(WARNING);
        assertThat(world.alertmanager.news()).hasSize(3);
        fire(OUTAGE, WARNING);
        fire(WARNING);
        fire(OUTAGE, WARNING);
        world.recover("kv");
        world.advance(60);

        assertThat(world.pagerDuty.news()).containsExactly("kv page", "kv resolved", "kv page", "kv resolved");
        assertThat(world.slack.news()).hasSize(5);
        assertThat(world.webhook.news()).hasSize(5);
    }

    @Test
    void aStandbyContinuesAnIncidentWithoutOpeningItAgain() {
        fire(WARNING);
        world.kill(world.agent());
        fire(OUTAGE, WARNING);

        assertThat(world.webhook.messages)
                .extracting(each -> each.json().getString("state"))
                .containsExactly("opened", "changed");
        assertThat(world.pagerDuty.news()).containsExactly("kv page");
    }

    @Test
    void agentsThatLoseTheirDisksDuringAWindowStillResolveTheAlert() {
        fire(OUTAGE);
        fire(planned(OUTAGE));
        for (SimulatedAgent agent : world.agents) {
            agent.wipe();
            world.restart(agent);
            world.advance(120);
        }
        assertThat(world.alertmanager.open()).hasSize(1);
        assertThat(world.pagerDuty.news()).containsExactly("kv page");

        world.recover("kv");
        world.advance(60);
        assertThat(world.receivers).allSatisfy(each -> assertThat(each.open()).isEmpty());
    }

    @Test
    void aReturningAgentDropsAResolutionThatALaterPageHasOvertaken() {
        fire(OUTAGE, WARNING);
        world.fire("kv", WARNING);
        world.pagerDuty.mode = ModelReceiver.Mode.DOWN;
        world.advance(2);
        world.kill(world.agent());
        world.pagerDuty.mode = ModelReceiver.Mode.WORKS;
        fire(OUTAGE, WARNING);
        fire(planned(OUTAGE), WARNING);

        world.start(world.agent());
        world.advance(120);

        assertThat(world.pagerDuty.news()).containsExactly("kv page", "kv page", "kv resolved");
        assertThat(world.pagerDuty.open()).containsExactly(world.pagerDuty.messages.get(1));
    }

    @Test
    void aReturningAgentPagesAtOnceAlthoughOtherNewsIsWaiting() {
        RankedCause revised = Trouble.cause("member-hung", "check m2");
        fire(OUTAGE, WARNING);
        world.diagnose("kv", revised, OUTAGE, WARNING);
        world.advance(2);
        world.kill(world.agent());
        fire(WARNING);
        assertThat(world.pagerDuty.news()).containsExactly("kv page", "kv resolved");

        world.diagnose("kv", revised, OUTAGE, WARNING);
        world.start(world.agent());
        world.advance(5);

        assertThat(world.pagerDuty.news()).containsExactly("kv page");
    }

    private ReceiverConfig service(String key, String... clusters) {
        ReceiverConfig plain = world.pagerDuty.config();
        return Records.receiverConfig(
                plain.kind(),
                plain.url(),
                null,
                plain.access(),
                new Secret.Inline(key.repeat(32)),
                plain.minSeverity(),
                new ReceiverMatch(Set.of(clusters), Map.of(), Set.of()));
    }

    private List<String> pagedServices() {
        return world.pagerDuty.messages.stream()
                .map(each -> each.key().substring(0, 1))
                .toList();
    }

    @Test
    void aReceiverInheritsNothingFromTheOneWhosePositionItTakes() {
        world.configure(service("a"));
        fire(OUTAGE);

        world.configure(service("b"), service("a"));
        world.advance(60);
        world.configure(service("c", "lab"), service("b"), service("a"));
        world.advance(60);
        world.configure(service("c", "lab"));
        fire(OUTAGE, WARNING);

        assertThat(pagedServices()).containsExactly("a", "b");
    }

    @Test
    void anIncidentThatEndsBeforeAnyAgentMayNotifyIsNotAnnouncedAsResolved() {
        world.agents.forEach(each -> each.current = false);
        fire(WARNING);
        world.recover("kv");
        world.agents.forEach(each -> each.current = true);
        world.advance(60);

        assertThat(once).allSatisfy(each -> assertThat(each.news()).isEmpty());
    }

    @Test
    void aReturningAgentRepeatsNothing() {
        fire(WARNING);
        world.kill(world.agent());
        fire(OUTAGE, WARNING);
        world.settle();

        world.start(world.agent());
        world.advance(120);

        assertThat(once).allSatisfy(each -> assertThat(each.news()).isEmpty());
    }

    @Test
    void aResolutionFromAnExpiredJournalIsNotSent() {
        fire(OUTAGE);
        world.settle();
        Incident open = world.open.get("kv");
        Map<String, Set<String>> ids = new HashMap<>();
        ReceiverNames.of(world.settings()).keySet().forEach(each -> ids.put(each.key(), Set.of(open.id())));
        world.kill(world.agent());
        world.agent().wipe();

        List<Incident> expired = List.of(open.closed(world.time.wall()));
        world.agent().start(new Remembered(Instant.EPOCH, List.of(), expired, new Untold(ids)), true);
        world.agent().dispatcher().update(open);
        world.advance(120);

        assertThat(List.of(world.alertmanager, world.webhook, world.slack))
                .allSatisfy(each -> assertThat(each.news()).doesNotContain("kv resolved"));
        assertThat(world.pagerDuty.open())
                .extracting(ModelReceiver.Message::key)
                .containsExactly(world.pagerDuty.messages.get(0).key());
    }

    @Test
    void aRenameThatRollsThroughTheFleetResolvesNothing() {
        fire(OUTAGE);
        Incident old = world.open.get("kv");
        world.watch(Simulation.plan("store", Map.of()));
        world.open.put("store", old);
        world.fire("store", OUTAGE);
        fire(OUTAGE);
        world.publish(old.closed(world.time.wall()));
        world.advance(60);
        assertThat(world.pagerDuty.news()).containsExactly("kv page");

        world.recover("store");
        world.advance(60);
        assertThat(world.pagerDuty.news()).containsExactly("kv resolved");
    }

    @Test
    void anIdThatAHealedSplitReplacedResolvesWithTheSurvivingIncident() {
        fire(OUTAGE);
        world.open.put("kv", Trouble.paging("kv"));
        fire(OUTAGE);
        assertThat(world.webhook.open()).hasSize(2);
        assertThat(world.pagerDuty.news()).containsExactly("kv page");

        world.recover("kv");
        world.advance(60);
        assertThat(world.receivers).allSatisfy(each -> assertThat(each.open()).isEmpty());
    }
}
