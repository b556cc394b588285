package io.quorumwatch.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.incident.journal.ClusterMemory;
import io.quorumwatch.incident.journal.Journal;
import io.quorumwatch.internal.disk.StateDirectories;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.notify.ModelReceiver.Message;
import io.quorumwatch.testing.Waiting;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An agent starts on the state directory of an earlier release, in the middle of an outage. */
@ExtendWith(VertxExtension.class)
class ReleasedAlertsVertxTest {

    private final Simulation world = new Simulation(1, "kv");

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "cb43af44",
                "e58e805a",
                "5764e7b9",
                "39af69a8",
                "343d1c9e",
                "13a7a97d",
                "2df84bb3",
                "a258d5fa",
                "8400ddb1",
                "032a11ca",
                "c18abb5f"
            })
    void anOpenAlertContinuesAndResolvesUnderItsKeyAndLabels(String release, Vertx vertx) throws Exception {
        for (String name : List.of(DeliveryFile.NAME, "journal-00000001.jsonl")) {
            Files.copy(Path.of("src/test/resources/released", release, "journal", name), directory.resolve(name));
        }
        var state = StateDirectories.of(directory);
        List<StoredAlert> stored = openAlerts();
        Instant now = latest(stored).content().at().plusSeconds(60);
        Journal journal = new Journal(state, "released", new Failing(), new FixedClock(now, 0));
        String deployment = Waiting.await(vertx.deployVerticle(journal));
        Incident incident = journal.remembered().clusters().stream()
                .map(ClusterMemory::open)
                .filter(each -> each != null && each.watched().equals("kv"))
                .findFirst()
                .orElseThrow();
        Waiting.await(vertx.undeploy(deployment));

        assertContinuesAndResolves(stored, incident);
    }

    /**
     * Releases before 0.5.0 had no alert for the outage alone. 8b6ed980 stored {@code quorum-lost} in the on-call alert, and its successors
     * stored {@code cluster-not-ready} there. The fixture has no Alertmanager, so its second PagerDuty stands in for one.
     */
    @ParameterizedTest
    @ValueSource(strings = {"quorum-lost", "cluster-not-ready"})
    void anOutageThatWasStoredInTheOnCallAlertStaysThere(String condition) throws Exception {
        Files.writeString(
                directory.resolve(DeliveryFile.NAME),
                Files.readString(Path.of("src/test/resources/released/8b6ed980", DeliveryFile.NAME))
                        .replace("quorum-lost", condition)
                        .replace("pagerduty:510dd5920e7d", "alertmanager:510dd5920e7d"));
        List<StoredAlert> stored = openAlerts();

        // The fixture has no journal, but a webhook's alert holds the whole incident.
        assertContinuesAndResolves(
                stored, alertsAt(world.webhook, stored).get(0).content());

        assertThat(world.pagerDuty.messages).extracting(Message::key).containsOnly("a quorumwatch/kv");
        assertThat(world.alertmanager.last().json().getJsonObject("labels").getMap())
                .isEqualTo(Map.of(
                        "alertname",
                        "QuorumwatchIncident",
                        "watched",
                        "kv",
                        "severity",
                        "page",
                        "audience",
                        "on-call"));
    }

    private List<StoredAlert> openAlerts() throws IOException {
        Files.createFile(directory.resolve(DeliveryFile.MARKER));
        return new DeliveryFile(StateDirectories.of(directory))
                .open().orElseThrow().alerts().stream()
                        .filter(each -> each.opened()
                                && !each.alert().resolved()
                                && each.alert().cluster().equals("kv"))
                        .toList();
    }

    private static Alert latest(List<StoredAlert> stored) {
        return stored.stream()
                .map(StoredAlert::alert)
                .max(Comparator.comparing(each -> each.content().at()))
                .orElseThrow();
    }

    private void assertContinuesAndResolves(List<StoredAlert> stored, Incident incident) {
        Alert latest = latest(stored);
        Instant now = latest.content().at().plusSeconds(60);
        world.kill(world.agent());
        world.time.advance(Duration.between(world.time.wall(), now));
        world.kill(world.agent());
        world.watch(Simulation.plan("kv", latest.labels()));
        world.configure(world.settings().withLabels(latest.shared()));
        world.open.put("kv", incident);
        stored.forEach(this::storeForTheSimulatedReceiver);
        world.start(world.agent());
        world.advance(400);
        world.recover("kv");
        world.advance(400);

        Set<String> keys = alertsAt(world.pagerDuty, stored).stream()
                .map(each -> "a " + AlertText.dedupKey(each))
                .collect(Collectors.toSet());
        Set<Map<String, ?>> labels = alertsAt(world.alertmanager, stored).stream()
                .map(AlertText::labels)
                .collect(Collectors.toSet());
        assertThat(keys.size() + labels.size()).isPositive();
        if (!keys.isEmpty()) {
            assertThat(world.pagerDuty.messages).extracting(Message::key).hasSameElementsAs(keys);
        }
        if (!labels.isEmpty()) {
            assertThat(world.alertmanager.messages)
                    .<Map<String, ?>>extracting(
                            each -> each.json().getJsonObject("labels").getMap())
                    .hasSameElementsAs(labels);
        }
        for (ModelReceiver pager : List.of(world.pagerDuty, world.alertmanager)) {
            assertThat(pager.messages)
                    .filteredOn(each -> each.severity() == null)
                    .extracting(Message::key)
                    .hasSameElementsAs(pager.messages.stream().map(Message::key).toList());
        }
    }

    private void storeForTheSimulatedReceiver(StoredAlert alert) {
        ReceiverNames.of(world.settings()).keySet().stream()
                .filter(each -> alert.source().startsWith(each.kind().key()))
                .forEach(each -> world.agent()
                        .store(new StoredAlert(
                                each.id(),
                                each.source(),
                                alert.channel(),
                                alert.alert(),
                                alert.delivered(),
                                alert.opened(),
                                alert.destination(),
                                alert.retired(),
                                alert.expiresAt())));
    }

    private static List<Alert> alertsAt(ModelReceiver receiver, List<StoredAlert> stored) {
        return stored.stream()
                .filter(each -> each.source().startsWith(receiver.kind.key()))
                .map(StoredAlert::alert)
                .toList();
    }

    private record FixedClock(Instant wall, long nanos) implements AgentClock {}

    private record Failing() implements Journal.Listener {

        @Override
        public void written() {}

        @Override
        public void failed(String reason) {
            throw new AssertionError(reason);
        }
    }
}
