package io.quorumwatch.notify;

import static io.quorumwatch.notify.Trouble.BREACH;
import static io.quorumwatch.notify.Trouble.OUTAGE;
import static io.quorumwatch.notify.Trouble.WARNING;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentState;
import io.quorumwatch.config.ReceiverConfig.Kind;
import io.quorumwatch.incident.journal.Untold;
import io.quorumwatch.notify.ModelReceiver.Message;
import io.quorumwatch.notify.ModelReceiver.Mode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Delivery while receivers fail, agents restart and many clusters fail at once. */
@Tag("simulation")
class DeliveryFaultsTest {

    private final Simulation world = new Simulation(1, "kv", "lab");

    private static List<String> aboutClusters(ModelReceiver receiver) {
        return receiver.news().stream()
                .filter(each -> !each.startsWith("agent"))
                .toList();
    }

    private void assertNothingIsOpen() {
        assertThat(world.receivers).allSatisfy(each -> assertThat(each.open()).isEmpty());
    }

    @ParameterizedTest
    @CsvSource({
        "WEBHOOK, 400",
        "WEBHOOK, 404",
        "WEBHOOK, 413",
        "WEBHOOK, 422",
        "SLACK, 400",
        "PAGERDUTY, 400",
        "ALERTMANAGER, 400"
    })
    void aRejectedMessageHoldsUpOnlyItself(Kind kind, int status) {
        ModelReceiver receiver = world.receiver(kind);
        receiver.refused.put("kv", status);
        world.fire("kv", OUTAGE);
        world.fire("lab", OUTAGE);
        world.advance(3);
        assertThat(receiver.news()).containsExactly("lab page");
        assertThat(world.agent().failing).containsValue("status " + status);

        receiver.refused.clear();
        world.advance(601);
        assertThat(receiver.news()).contains("kv page");
        assertThat(world.agent().failing).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = "EMAIL", mode = EnumSource.Mode.EXCLUDE)
    void aMessageThatCrashesTheReceiverLetsOthersPass(Kind kind) {
        ModelReceiver receiver = world.receiver(kind);
        world.fire("lab", WARNING, BREACH);
        world.settle();
        receiver.refused.put("kv", 500);
        world.fire("kv", OUTAGE);
        world.advance(120);

        world.recover("lab");
        world.advance(120);

        assertThat(receiver.open()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {401, 429, 502, 503})
    void aFailingMessageThatEscalatesDelaysAnotherPageByOneAttemptAtMost(int status) {
        world.webhook.refused.put("kv", status);
        world.fire("kv", WARNING);
        world.advance(100);

        world.fire("kv", OUTAGE);
        world.fire("lab", OUTAGE);
        world.advance(61);

        assertThat(aboutClusters(world.webhook)).containsExactly("lab page");
    }

    @Test
    void aResolutionThatKeepsFailingIsLoggedWhenTheNextPageOvertakesIt() {
        world.fire("kv", OUTAGE);
        world.settle();
        String first = world.open.get("kv").id();
        world.webhook.refusedResolutions = true;
        try (DroppedResolutions dropped = new DroppedResolutions()) {
            world.recover("kv");
            world.advance(1);
            world.fire("kv", OUTAGE);
            world.advance(10);

            assertThat(aboutClusters(world.webhook)).containsExactly("kv page");
            assertThat(dropped.incidents).containsExactly(first);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {400, 502})
    void aFailedResolutionIsRetriedBeforeTheNextPageAndNeverAfterIt(int status) {
        world.fire("kv", OUTAGE);
        world.settle();
        world.receivers.forEach(each -> each.refused.put("kv", status));
        world.recover("kv");
        world.advance(40);
        world.fire("kv", OUTAGE);
        world.receivers.forEach(each -> each.refused.clear());
        world.advance(1200);

        assertThat(aboutClusters(world.webhook)).containsExactly("kv resolved", "kv page");
        assertThat(aboutClusters(world.slack)).containsOnly("kv page");
        assertThat(List.of(world.alertmanager, world.pagerDuty))
                .allSatisfy(each -> assertThat(each.open())
                        .filteredOn(open -> open.cluster().equals("kv"))
                        .extracting(ModelReceiver.Message::key)
                        .hasSize(1)
                        .doesNotContain(each.messages.get(0).key()));
    }

    @Test
    void aReceiverThatWasDownGetsTheCurrentStateWithPagesFirst() {
        world.fire("kv", OUTAGE);
        world.settle();
        world.receivers.forEach(each -> each.mode = Mode.DOWN);
        world.recover("kv");
        world.fire("lab", WARNING);
        world.advance(100);
        world.fire("lab", OUTAGE, WARNING);
        world.advance(100);

        world.receivers.forEach(each -> each.mode = Mode.WORKS);
        world.advance(40);

        assertThat(List.of(world.webhook, world.slack, world.pagerDuty))
                .allSatisfy(each -> assertThat(aboutClusters(each)).containsExactly("lab page", "kv resolved"));
    }

    @Test
    void aWebhookGetsTheResolutionOfOneIncidentBeforeTheNext() {
        world.fire("kv", OUTAGE);
        world.settle();
        world.receivers.forEach(each -> each.mode = Mode.DOWN);
        world.recover("kv");
        world.advance(5);
        world.fire("kv", OUTAGE);
        world.receivers.forEach(each -> each.mode = Mode.WORKS);
        world.advance(40);

        assertThat(aboutClusters(world.webhook)).containsExactly("kv resolved", "kv page");
        assertThat(aboutClusters(world.pagerDuty)).containsExactly("kv page", "kv resolved");
        assertThat(world.pagerDuty.open())
                .extracting(ModelReceiver.Message::cluster)
                .containsOnlyOnce("kv");
    }

    @Test
    void aChangeDuringTheFirstRequestDoesNotOpenTheIncidentAgain() {
        world.webhook.observer = first -> {
            world.webhook.observer = next -> {};
            world.fire("kv", OUTAGE, WARNING);
        };
        world.fire("kv", WARNING);
        world.advance(15);

        assertThat(world.webhook.messages)
                .extracting(each -> each.json().getString("state"))
                .containsExactly("opened", "changed");
    }

    @Test
    void noPageOfAStormIsDroppedAndANewOneOvertakesItsResolutions() {
        int clusters = 1010;
        world.configure(world.alertmanager.config(), world.pagerDuty.config());
        IntStream.range(0, clusters).forEach(i -> world.fire("c" + i, OUTAGE));
        world.advance(5);
        assertThat(world.alertmanager.open()).hasSize(clusters);
        assertThat(world.alertmanager.requests).isLessThan(clusters / 50);
        world.advance(clusters * 6 / 10);
        assertThat(world.pagerDuty.news()).hasSize(clusters).doesNotHaveDuplicates();

        IntStream.range(0, clusters).forEach(i -> world.recover("c" + i));
        world.advance(3);
        world.fire("kv", OUTAGE);
        world.advance(1);
        assertThat(world.pagerDuty.news()).hasSizeLessThan(10).contains("kv page");
    }

    @Test
    void aRestartRepeatsNothing() {
        world.fire("kv", OUTAGE);
        world.fire("lab", OUTAGE);
        world.settle();

        world.restart(world.agent());
        world.advance(8);
        world.recover("lab");
        world.advance(600);

        assertThat(List.of(world.webhook, world.slack, world.pagerDuty))
                .allSatisfy(each -> assertThat(each.news()).containsExactly("lab resolved"));
        assertThat(world.alertmanager.open()).extracting(Message::toString).containsExactly("kv page");
    }

    @Test
    void undeliveredPagesAndResolutionsSurviveACrash() {
        world.fire("kv", OUTAGE);
        world.settle();
        world.receivers.forEach(each -> each.mode = Mode.DOWN);
        world.recover("kv");
        world.fire("lab", OUTAGE);
        world.advance(2);
        world.receivers.forEach(each -> each.mode = Mode.WORKS);

        world.restart(world.agent());
        world.advance(15);

        assertThat(world.receivers)
                .allSatisfy(each ->
                        assertThat(each.open()).extracting(Message::toString).containsExactly("lab page"));
    }

    @Test
    void anIncidentThatWasLostWithADamagedJournalIsNotResolvedUntilTheWarningIsCleared() {
        world.fire("kv", OUTAGE);
        world.settle();
        world.kill(world.agent());
        world.open.clear();
        world.notReady.clear();
        world.agent().damagedState = "journal-00000001.jsonl.damaged-1";
        world.start(world.agent());
        world.advance(600);

        assertThat(world.pagerDuty.open()).extracting(Message::toString).containsExactly("kv page");
        assertThat(world.slack.news()).containsExactly("agent warning");

        world.agent().damagedState = null;
        world.advance(60);
        assertNothingIsOpen();
    }

    @Test
    void afterAFullDiskNothingPagesFromStoredStateAndUnrecordedAlertsResolve() {
        world.fire("kv", OUTAGE);
        world.settle();
        Incident journaled = world.open.get("kv");
        world.agent().diskFull = true;
        world.recover("kv");
        world.fire("lab", OUTAGE);
        world.settle();

        world.kill(world.agent());
        world.agent().diskFull = false;
        world.open.clear();
        world.open.put("kv", journaled);
        // The fault is over, so only the journal has it.
        world.agent().confirms = (cluster, condition) -> false;
        world.start(world.agent());
        world.advance(9);
        world.recover("kv");
        world.advance(300);

        assertThat(world.receivers)
                .allSatisfy(each -> assertThat(aboutClusters(each)).allMatch(message -> message.endsWith("resolved")));
        // The key of that page is on no record.
        assertThat(world.pagerDuty.open())
                .extracting(ModelReceiver.Message::cluster)
                .containsExactly("lab");
        assertThat(world.slack.open()).isEmpty();
        assertThat(world.webhook.messages.subList(world.webhook.messages.size() - 3, world.webhook.messages.size()))
                .extracting(Message::toString)
                .containsExactlyInAnyOrder("kv resolved", "lab resolved", "agent resolved");
    }

    @Test
    void anAlertWhoseIncidentWasLostResolvesOnlyOnceTheClusterServes() {
        world.fire("kv", OUTAGE);
        world.settle();
        world.notReady.add("kv");
        world.open.clear();
        world.restart(world.agent());
        world.advance(600);
        assertThat(world.receivers).allSatisfy(each -> assertThat(each.open()).hasSize(1));

        world.notReady.clear();
        world.advance(20);
        assertNothingIsOpen();
    }

    @Test
    void aReleasedJournalsOpenAndResolvedIncidentsAreSentOnce() {
        world.kill(world.agent());
        world.fire("kv", OUTAGE);
        Incident resolved = Trouble.paging("lab").closed(world.time.wall());
        Map<String, Set<String>> ids = new HashMap<>();
        ReceiverNames.of(world.settings())
                .keySet()
                .forEach(each -> ids.put(each.key(), Set.of(world.open.get("kv").id(), resolved.id())));

        world.agent().start(world.journal(new Untold(ids), List.of(resolved)), true);
        world.publish(world.open.get("kv").in(IncidentState.CHANGED));
        world.advance(600);

        assertThat(List.of(world.webhook, world.slack, world.pagerDuty))
                .allSatisfy(each -> assertThat(each.news()).containsExactly("kv page", "lab resolved"));
    }
}
