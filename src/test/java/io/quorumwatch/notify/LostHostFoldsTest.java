package io.quorumwatch.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Durations;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Impact.Service;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.IncidentFact;
import io.quorumwatch.bus.IncidentFact.Kind;
import io.quorumwatch.bus.IncidentState;
import io.quorumwatch.bus.Severity;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The Patroni clusters a, b and c lose the host m2, which had the primaries of a and b. */
class LostHostFoldsTest {

    private static final List<String> CLUSTERS = List.of("a", "b", "c");

    private final Simulation world = new Simulation(1);
    private final OnCallPerson person = new OnCallPerson(world);
    private final Instant lostAt = now();

    LostHostFoldsTest() {
        CLUSTERS.forEach(cluster -> world.watch(Simulation.database(cluster, Map.of())));
    }

    @Test
    void theFirstWarningNamesTheClustersAndHasTheOneResolution() {
        loseHost();
        run(600);
        assertThat(world.slack.news()).containsExactly("a warning");
        assertThat(world.slack.last().json().encode())
                .contains(
                        "The host m2 has fallen silent, with members of a, b and c.",
                        "First check the power and the network of m2.");

        CLUSTERS.forEach(world::recover);
        run(60);
        assertThat(world.slack.news()).containsExactly("a resolved");
        assertThat(world.webhook.news()).contains("a warning", "b warning", "c warning");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onePageNamesEachPrimaryAndStandsForTheOthers(boolean agentRestarts) {
        bothFailOver();
        if (agentRestarts) {
            world.restart(world.agent());
        }
        run(600);

        assertWoken("a");
        assertThat(world.pagerDuty.last().json().encode()).contains("may still accept writes: m2 of b.");
        assertThat(world.slack.news()).containsExactly("a page");
        assertThat(world.alertmanager.open())
                .filteredOn(
                        each -> each.cluster().equals("b") && each.severity().pages())
                .singleElement()
                .satisfies(each -> assertThat(each.key()).contains("\"caused_by\":\"m2\""));
    }

    @Test
    void primariesThatAreReplacedAtTheSameMomentWakeOnce() {
        failOverAtOnce();
        run(120);

        assertWoken("a");
    }

    @Test
    void aSuppressedPageDoesNotHoldUpOneOfTheSameMoment() {
        person.silence("a");
        failOverAtOnce();
        run(1);

        assertThat(world.alertmanager.open())
                .filteredOn(
                        each -> each.cluster().equals("b") && each.severity().pages())
                .singleElement()
                .satisfies(each -> assertThat(each.key()).doesNotContain("caused_by"));
    }

    @Test
    void aWarningStandsForNoPageAndYieldsToIt() {
        loseHost();
        run(200);
        silent("b", formerLeader());
        run(10);
        assertWoken("b");

        CLUSTERS.forEach(world::recover);
        run(60);
        assertThat(world.slack.news()).containsExactly("a warning", "b page", "b resolved");
    }

    @Test
    void aPrimaryThatThePageDidNotNamePages() {
        bothFailOver();
        silent("c", formerLeader());
        run(10);

        assertWoken("a", "c");
    }

    @Test
    void aPageFromBeforeTheHostWasKnownToBeLostStandsForNoOther() {
        silent("a", formerLeader());
        run(10);
        silent("b");
        silent("c");
        run(100);
        silent("b", formerLeader());
        run(10);

        assertWoken("a", "b");
    }

    @Test
    void aClusterWithOtherLabelsPages() {
        world.watch(Simulation.database("b", Map.of("team", "billing")));
        bothFailOver();

        assertWoken("a", "b");
    }

    @Test
    void aPageThatAlertmanagerSuppressesStandsForNoOtherThere() {
        person.silence("a");
        bothFailOver();

        assertThat(person.byAlertmanager).extracting(OnCallPerson.Page::cluster).containsExactly("b");
        assertThat(person.byPagerDuty).extracting(OnCallPerson.Page::cluster).containsExactly("a");
    }

    @ParameterizedTest
    @ValueSource(strings = {"leader-multiple", "leader-absent", "crash-loop"})
    void anyOtherPageWakes(String condition) {
        bothFailOver();
        silent("b", formerLeader(), new IncidentCondition(condition, null, Severity.PAGE, now(), true, null));
        run(10);

        assertWoken("a", "b");
        assertThat(world.pagerDuty.last().json().encode()).contains("Further fault: ");
    }

    @Test
    void theAbsenceOfAMemberOnAnotherHostIsSent() {
        bothFailOver();
        silent("c", new IncidentCondition("member-down", "m1", Severity.WARNING, now(), true, null));
        run(15);

        assertThat(world.slack.news()).containsExactly("a page", "c warning");
    }

    @Test
    void aSymptomOfTheOtherMembersThatBeginsMuchLaterIsSent() {
        bothFailOver();
        run(600);
        silent("c", new IncidentCondition("leader-churn", null, Severity.WARNING, now(), true, null));
        run(15);

        assertThat(world.slack.news()).containsExactly("a page", "c warning");
    }

    @Test
    void whateverStillHoldsIsSentWhenTheFirstAlertEnds() {
        bothFailOver();
        run(200);
        world.recover("a");
        run(10);

        assertWoken("a", "b");
        assertThat(world.pagerDuty.last().json().encode()).contains("No other alert covers this now: ");
        assertThat(world.slack.news()).contains("a resolved", "b page");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMemberThatRespondsAgainGetsAMomentToRejoin(boolean rejoins) {
        bothFailOver();
        publish("b", List.of(), formerLeader());
        world.recover("a");
        run(20);
        if (rejoins) {
            world.recover("b");
        }
        run(20);

        assertWoken(rejoins ? new String[] {"a"} : new String[] {"a", "b"});
    }

    @Test
    void aMemberThatStaysDownIsSentTwoMinutesAfterItsHostResponds() {
        bothFailOver();
        run(200);
        publish("c", List.of(IncidentFact.of(Kind.REFUSING, List.of("m2"))));
        run(115);
        assertThat(world.slack.news()).containsExactly("a page");

        run(10);
        assertThat(world.slack.news()).contains("c warning");
    }

    private void loseHost() {
        for (String cluster : CLUSTERS) {
            silent(cluster);
            run(1);
        }
    }

    private void bothFailOver() {
        loseHost();
        run(30);
        silent("a", formerLeader());
        run(5);
        silent("b", formerLeader());
        run(30);
    }

    private void failOverAtOnce() {
        loseHost();
        run(30);
        silent("a", formerLeader());
        silent("b", formerLeader());
    }

    private IncidentCondition formerLeader() {
        return new IncidentCondition("split-brain-risk", "m2", Severity.PAGE, now(), true, null);
    }

    private void silent(String cluster, IncidentCondition... others) {
        IncidentFact silence = new IncidentFact(Kind.SILENT, List.of("m2"), List.of(), lostAt, null);
        publish(
                cluster,
                cluster.equals("c") ? List.of(silence, IncidentFact.of(Kind.LEADING, List.of("m0"))) : List.of(silence),
                others);
    }

    private void publish(String cluster, List<IncidentFact> facts, IncidentCondition... others) {
        List<IncidentCondition> conditions = Stream.concat(
                        Stream.of(others),
                        Stream.of(new IncidentCondition("member-down", "m2", Severity.WARNING, lostAt, true, null)))
                .toList();
        Instant openedAt =
                world.open.containsKey(cluster) ? world.open.get(cluster).openedAt() : now();
        world.publish(new Incident(
                cluster,
                Incident.idOf(cluster, openedAt),
                IncidentState.CHANGED,
                now(),
                openedAt,
                null,
                conditions.get(0).severity(),
                conditions,
                List.of(Trouble.cause("unknown", "Read the log.")),
                null,
                new Impact(Service.SERVING, Map.of("m2", "down")),
                Durations.ZERO,
                facts,
                null,
                null,
                List.of()));
    }

    private void assertWoken(String... clusters) {
        assertThat(person.byPagerDuty).extracting(OnCallPerson.Page::cluster).containsExactly(clusters);
        assertThat(person.byAlertmanager).extracting(OnCallPerson.Page::cluster).containsExactly(clusters);
    }

    private void run(int seconds) {
        for (int i = 0; i < seconds; i++) {
            world.advance(1);
            person.tick(now());
        }
    }

    private Instant now() {
        return world.time.wall();
    }
}
