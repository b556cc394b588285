package io.quorumwatch.notify;

import static io.quorumwatch.notify.Trouble.WARNING;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.config.MemberConfig.Access;
import io.quorumwatch.config.ReceiverConfig;
import io.quorumwatch.config.ReceiverConfig.Kind;
import io.quorumwatch.config.alerting.AlertLabels;
import io.quorumwatch.config.alerting.ReceiverMatch;
import io.quorumwatch.notify.ModelReceiver.Message;
import io.quorumwatch.testing.Records;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** What {@code notify.labels}, {@code notify.severity-labels} and the chart's namespace do to alerts and their identity. */
class SharedLabelsTest {

    private static final IncidentCondition PAGE = Trouble.firing("member-lagging", Severity.PAGE);
    private static final AlertLabels EU = new AlertLabels(Map.of("site", "eu"), null, Map.of("page", "critical"));
    private static final AlertLabels US = new AlertLabels(Map.of("site", "us"), "monitoring", Map.of());

    private Simulation world = new Simulation(1, "kv");

    private void use(AlertLabels labels) {
        world.configure(world.settings().withLabels(labels));
    }

    private void fire(IncidentCondition... conditions) {
        world.fire("kv", conditions);
        world.advance(35);
    }

    private void recover() {
        world.recover("kv");
        world.advance(40);
    }

    private static List<String> keys(ModelReceiver receiver) {
        return receiver.messages.stream()
                .map(each -> each.json().getString("dedup_key"))
                .distinct()
                .toList();
    }

    private Map<String, Object> alertmanagerLabels() {
        Message lastFiring = world.alertmanager.messages.stream()
                .filter(each -> each.severity() != null)
                .reduce((earlier, later) -> later)
                .orElseThrow();
        return lastFiring.json().getJsonObject("labels").getMap();
    }

    @Test
    void everyReceiverGetsTheLabelsAndOnlyAlertmanagerTheMappedSeverity() {
        use(new AlertLabels(Map.of("site", "eu/1", "team", "core"), "monitoring", Map.of("page", "critical")));
        world.watch(Simulation.plan("kv", Map.of("team", "storage")));
        fire(PAGE);

        assertThat(alertmanagerLabels())
                .containsAllEntriesOf(
                        Map.of("site", "eu/1", "team", "storage", "namespace", "monitoring", "severity", "critical"));
        assertThat(keys(world.pagerDuty)).containsExactly("quorumwatch/kv/site=eu%2F1,team=storage/1767225601");
        assertThat(keys(world.webhook)).containsExactly("quorumwatch/kv/site=eu%2F1,team=core");
        assertThat(List.of(world.pagerDuty, world.webhook)).allSatisfy(each -> {
            assertThat(each.last().json().encode())
                    .contains("{\"namespace\":\"monitoring\",\"site\":\"eu/1\",\"team\":\"storage\"}");
            assertThat(each.news()).containsExactly("kv page");
        });
        assertThat(world.slack.last().json().encode()).contains("namespace=monitoring, site=eu/1, team=storage");
    }

    @Test
    void theNamespaceIsNoPartOfTheKey() {
        use(new AlertLabels(Map.of(), "monitoring", Map.of()));
        fire(PAGE);

        assertThat(keys(world.pagerDuty)).containsExactly("quorumwatch/kv/1767225601");
        assertThat(alertmanagerLabels()).containsEntry("namespace", "monitoring");
    }

    @Test
    void longLabelsGiveShortKeysThatStillDiffer() {
        for (String last : List.of("a", "b")) {
            use(new AlertLabels(Map.of("site", "x".repeat(255) + last), null, Map.of()));
            fire(PAGE);
            recover();
        }

        assertThat(keys(world.pagerDuty)).hasSize(2).allMatch(key -> key.length() < 80);
    }

    @Test
    void theAgentsOwnAlertHasThem() {
        use(EU);
        world.agent().diskFull = true;
        world.advance(5);

        assertThat(alertmanagerLabels()).containsEntry("site", "eu").containsEntry("agent", "a0");
        assertThat(keys(world.webhook)).containsExactly("quorumwatch/agent/a0/site=eu");
    }

    @Test
    void aReceiverCanMatchThem() {
        world.configure(matchingSite(Kind.PAGERDUTY, "eu"), matchingSite(Kind.SLACK, "us"));
        use(EU);
        fire(PAGE);

        assertThat(world.pagerDuty.news()).containsExactly("kv page");
        assertThat(world.slack.news()).isEmpty();
    }

    private ReceiverConfig matchingSite(Kind kind, String site) {
        ReceiverMatch match = new ReceiverMatch(Set.of(), Map.of("site", Set.of(site)), Set.of());
        return Records.receiverConfig(
                kind, world.receiver(kind).config().url(), null, Access.PLAIN, null, "page", match);
    }

    @Test
    void aChangeBetweenSeveritiesWithOneLabelResolvesNothing() {
        use(EU);
        fire(PAGE);
        fire(Trouble.firing("member-lagging", Severity.CRITICAL));
        fire(PAGE);

        assertThat(world.alertmanager.news()).containsOnly("kv critical");
        fire(WARNING);
        assertThat(world.alertmanager.open()).extracting(Message::toString).containsExactly("kv warning");
    }

    static Stream<Arguments> changes() {
        return Stream.of(Arguments.of(AlertLabels.NONE, EU), Arguments.of(EU, US), Arguments.of(EU, AlertLabels.NONE));
    }

    @ParameterizedTest
    @MethodSource("changes")
    void anOpenAlertKeepsItsIdentityAcrossAReloadAndARestart(AlertLabels before, AlertLabels after) {
        use(before);
        fire(PAGE);
        use(after);
        world.advance(70);
        world.restart(world.agent());
        world.advance(70);
        recover();

        assertThat(world.pagerDuty.news()).containsExactly("kv page", "kv resolved");
        assertThat(keys(world.webhook)).hasSize(1);
        assertThat(world.alertmanager.messages.stream().map(Message::key).distinct())
                .hasSize(1);
        assertThat(world.receivers).allSatisfy(each -> assertThat(each.open()).isEmpty());

        fire(PAGE);
        assertThat(keys(world.pagerDuty)).hasSize(2);
        assertThat(alertmanagerLabels().get("site"))
                .isEqualTo(after.installation().get("site"));
    }

    @Test
    void anUndeliveredResolutionIsNotLostToTheNextAlert() {
        fire(PAGE);
        world.pagerDuty.mode = ModelReceiver.Mode.DOWN;
        recover();
        use(EU);
        fire(PAGE);
        world.pagerDuty.mode = ModelReceiver.Mode.WORKS;
        world.advance(70);
        recover();

        assertThat(world.pagerDuty.open()).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("changes")
    void agentsThatReloadAtDifferentTimesPageOnceForEachKeyAndLeaveNothingOpen(AlertLabels before, AlertLabels after) {
        world = new Simulation(2, "kv");
        use(before);
        SimulatedAgent first = world.agent();
        world.kill(first);
        fire(PAGE);
        use(after);
        world.start(first);
        world.advance(70);
        recover();

        assertThat(world.pagerDuty.messages)
                .filteredOn(each -> each.severity() != null)
                .extracting(ModelReceiver.Message::key)
                .hasSize(2)
                .doesNotHaveDuplicates();
        assertThat(world.pagerDuty.open()).isEmpty();
    }

    @Test
    void aFleetWithTheSameLabelsResolvesOnce() {
        world = new Simulation(3, "kv");
        use(EU);
        fire(PAGE);
        recover();

        assertThat(world.pagerDuty.news()).containsExactly("kv page", "kv resolved");
    }
}
