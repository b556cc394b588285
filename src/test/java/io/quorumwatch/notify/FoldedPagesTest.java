package io.quorumwatch.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Durations;
import io.quorumwatch.bus.HeldBackBy;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Impact.Service;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.IncidentFact;
import io.quorumwatch.bus.IncidentState;
import io.quorumwatch.bus.Outage;
import io.quorumwatch.bus.Resolution;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.incident.journal.Untold;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.testing.TestClusters;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The Patroni cluster {@code db} on the store {@code kv}, with the person whom their pages wake. */
@Tag("slow")
class FoldedPagesTest {

    private final Simulation world = new Simulation(1, "kv");
    private final OnCallPerson person = new OnCallPerson(world);
    private final List<Incident> resolved = new ArrayList<>();
    private Durations durations = Durations.ZERO;

    FoldedPagesTest() {
        ClusterConfig db = TestClusters.of("db", "patroni", Map.of("dcs", "kv"), "m0", "m1", "m2");
        world.watch(Profiles.load().profile(db).plan(db));
    }

    @Test
    void theStoresOutageWakesOnceAndOnlyProgramsGetBoth() {
        bothGoDown();

        assertWoken("kv");
        assertThat(world.pagerDuty.last().json().encode()).contains("db depends on kv.");
        assertThat(world.slack.news()).containsExactly("kv page");
        assertThat(world.webhook.news()).contains("kv page", "db page");
        assertThat(alertsOfDb())
                .singleElement()
                .asString()
                .contains("\"caused_by\":\"kv\"", "\"outage\":\"true\"", "\"severity\":\"page\"");
        assertThat(world.agent().activity.causedBy(open("db"))).isEqualTo("kv");
        assertThat(world.agent().activity.waiting("db"))
                .hasSize(2)
                .allMatch(each -> each.reason().equals("folded"));

        recover("kv");
        run(100);
        recover("db");
        run(600);

        assertWoken("kv");
        assertThat(world.pagerDuty.news()).containsExactly("kv page", "kv resolved");
        assertThat(world.slack.news()).containsExactly("kv resolved");
        assertThat(world.slack.last().json().encode()).contains("db is still down.");
        assertThat(world.alertmanager.open()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"-31, false", "-30, true", "120, true", "121, false"})
    void onlyAFaultThatBeganWithTheStoresOutageIsFolded(int offsetSeconds, boolean folded) {
        Instant start = now();
        down("kv", Outage.starting(start, true));
        run(150);
        down("db", Outage.starting(start.plusSeconds(offsetSeconds), true));
        run(60);

        assertWoken(folded ? new String[] {"kv"} : new String[] {"kv", "db"});
    }

    @ParameterizedTest
    @CsvSource({
        "leader-absent, true",
        "quorum-lost, true",
        "no-serving-member, true",
        "dcs-unreachable, true",
        "split-brain-risk, false",
        "leader-multiple, false",
        "history-lost, false",
        "certificate-expiring, false",
        "member-down, false"
    })
    void aFurtherPageStaysFoldedOnlyIfTheStoreExplainsIt(String condition, boolean folded) {
        bothGoDown();
        run(300);
        publish("db", outageOf("db"), Service.NOT_SERVING, List.of(), page(condition, now()));
        run(60);

        assertWoken(folded ? new String[] {"kv"} : new String[] {"kv", "db"});
    }

    @Test
    void aPageThatFallsDueAfterTheStoreHasReturnedIsFoldedUnderAnyKey() {
        Instant start = now();
        down("kv", Outage.starting(start, true));
        run(90);
        recover("kv");
        run(20);
        publish("db", null, Service.UNKNOWN, List.of(), page("leader-absent", start));
        run(20);
        down("db", Outage.starting(start, true));
        run(40);
        recover("db");
        run(200);

        assertWoken("kv");
    }

    @ParameterizedTest
    @CsvSource({"150000, 20, true", "150000, 40, false", "0, 20, false"})
    void nodesThatHungAndHaveNoLeaderWhenTheStoreReturnsStayFolded(
            long unseenMillis, int downAfterSeconds, boolean folded) {
        Instant start = now();
        down("kv", Outage.starting(start, true));
        run(160);
        recover("kv");
        run(downAfterSeconds);
        durations = new Durations(0, 0, unseenMillis, 1);
        publish(
                "db",
                Outage.starting(now(), true),
                Service.NOT_SERVING,
                List.of(),
                new IncidentCondition("dcs-unreachable", null, Severity.WARNING, start.plusSeconds(20), false, null));
        run(60);

        assertWoken(folded ? new String[] {"kv"} : new String[] {"kv", "db"});

        run(60);

        assertWoken("kv", "db");
    }

    @Test
    void aMemberThatStopsWakesAgain() {
        bothGoDown();
        publish(
                "db",
                outageOf("db"),
                Service.NOT_SERVING,
                List.of(IncidentFact.of(IncidentFact.Kind.REFUSING, List.of("m0"))));
        run(10);

        assertWoken("kv", "db");
        assertThat(alertsOfDb()).singleElement().asString().doesNotContain("caused_by");
        assertThat(world.pagerDuty.last().json().encode()).contains("Own fault (m0 down): ");
        assertThat(world.agent().activity.causedBy(open("db"))).isNull();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aClusterThatDoesNotReturnWakesTwoMinutesAfterItsStore(boolean agentRestarts) {
        bothGoDown();
        recover("kv");
        run(60);
        if (agentRestarts) {
            world.kill(world.agent());
            world.agent().start(world.journal(Untold.NOTHING, resolved), false);
            world.agent().dispatcher().update(open("db"));
        }
        run(58);
        assertWoken("kv");
        assertThat(world.slack.news()).containsExactly("kv page", "kv resolved");
        run(10);
        assertWoken("kv", "db");
        assertThat(world.pagerDuty.last().json().encode()).contains("Outlasts the outage of kv: db is down");
        assertThat(world.slack.last().json().encode()).contains("Outlasts the outage of kv: db is down");
    }

    @Test
    void aFailureAfterTheClusterHasServedWakesAgain() {
        bothGoDown();
        down("db", outageOf("db").withServingSince(now()).withServingSince(null));
        run(10);

        assertWoken("kv", "db");
    }

    @Test
    void aRestartOfTheAgentKeepsTheFold() {
        bothGoDown();
        world.restart(world.agent());
        run(200);

        assertWoken("kv");
    }

    @Test
    void aFoldThatEndsDuringARestartNoLongerShows() {
        bothGoDown();
        recover("kv");
        world.kill(world.agent());
        run(200);
        world.agent().start(world.journal(Untold.NOTHING, resolved), false);
        world.agent().dispatcher().update(open("db"));
        run(60);

        assertThat(person.byPagerDuty).extracting(OnCallPerson.Page::cluster).containsExactly("kv", "db");
        assertThat(world.agent().activity.inhibitions(open("db")).foldedInto()).isNull();
    }

    @Test
    void repeatedOutagesSendNoLatePage() {
        Outage repeated = new Outage(now(), true, true, false, null, null, null);
        down("kv", repeated);
        run(20);
        down("db", repeated);
        run(60);
        recover("kv");
        recover("db");
        run(600);

        assertWoken("kv");
    }

    @Test
    void aPageThatWasSentIsNeverFolded() {
        Outage outage = Outage.starting(now(), true);
        down("db", outage);
        run(10);
        down("kv", outage);
        run(30);
        publish("db", outage, Service.NOT_SERVING, List.of(), page("leader-absent", now()));
        run(100);

        assertWoken("db", "kv");
        assertThat(alertsOfDb()).singleElement().asString().doesNotContain("caused_by");
    }

    @Test
    void aReceiverThatLacksTheStoresPageGetsTheDependents() {
        world.pagerDuty.refused.put("kv", 400);
        bothGoDown();

        assertThat(person.byPagerDuty).extracting(OnCallPerson.Page::cluster).contains("db");
        assertThat(person.byAlertmanager).extracting(OnCallPerson.Page::cluster).doesNotContain("db");
        assertThat(world.agent().activity.causedBy(open("db"))).isNull();
    }

    @Test
    void aClusterWithOtherLabelsPages() {
        world.watch(Simulation.plan("kv", Map.of("team", "storage")));
        bothGoDown();

        assertWoken("kv", "db");
    }

    @Test
    void aWindowForTheStoreEndsTheFold() {
        bothGoDown();
        Outage outage = outageOf("kv");
        world.publish(incident(
                "kv",
                outage,
                Service.NOT_SERVING,
                List.of(),
                List.of(new IncidentCondition(
                        Outage.CONDITION, null, Severity.PAGE, outage.startedAt(), true, HeldBackBy.PLANNED_WORK))));
        run(10);

        assertWoken("kv", "db");
    }

    @Test
    void aDependentThatFollowsWithinASecondIsFolded() {
        run(5);
        world.time.advance(Duration.ofMillis(100));
        down("kv", Outage.starting(now(), true));
        world.time.advance(Duration.ofMillis(300));
        down("db", Outage.starting(now(), true));
        run(100);

        assertWoken("kv");
    }

    @Test
    void aStoreThatIsSilencedBeforeItsPageStandsForNothingAtAlertmanager() {
        person.silence("kv");

        bothGoDown();

        assertThat(person.byAlertmanager).extracting(OnCallPerson.Page::cluster).containsExactly("db");
        assertThat(person.byPagerDuty).extracting(OnCallPerson.Page::cluster).containsExactly("kv");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void silencingTheStoresPageAfterItHasWokenThePersonKeepsTheFold(boolean agentRestarts) {
        down("kv", Outage.starting(now(), true));
        run(20);
        person.silence("kv");
        down("db", Outage.starting(now(), true));
        run(60);
        if (agentRestarts) {
            world.restart(world.agent());
        }
        run(300);

        assertWoken("kv");
    }

    @Test
    void theStoresNextOutageNeedsAnAcceptedPageOfItsOwn() {
        IncidentCondition standing = warning("certificate-expiring", now());
        foldAndRecoverBeside(standing);
        world.pagerDuty.refused.put("kv", 400);
        person.silence("kv");

        down("kv", Outage.starting(now(), true));
        run(20);
        publish("db", Outage.starting(now(), true), Service.NOT_SERVING, List.of(), standing);
        run(60);

        assertThat(person.byPagerDuty).extracting(OnCallPerson.Page::cluster).contains("db");
        assertThat(person.byAlertmanager).extracting(OnCallPerson.Page::cluster).contains("db");
    }

    @Test
    void aSymptomThatReturnsWithTheStoresNextOutageIsFoldedAgain() {
        IncidentCondition standing = warning("certificate-expiring", now());
        IncidentCondition returned = new IncidentCondition(
                "dcs-unreachable", null, Severity.PAGE, now().plusSeconds(120), true, null, true, false);
        foldAndRecoverBeside(standing);

        down("kv", Outage.starting(now(), true));
        run(20);
        publish("db", Outage.starting(now(), true), Service.NOT_SERVING, List.of(), standing, returned);
        run(60);
        assertWoken("kv", "kv");

        recover("kv");
        run(140);
        assertWoken("kv", "kv", "db");
    }

    @Test
    void aPageLongAfterAFoldDoesNotReferToIt() {
        IncidentCondition standing = warning("certificate-expiring", now());
        foldAndRecoverBeside(standing);

        publish("db", null, Service.SERVING, List.of(), standing, page("dcs-unreachable", now()));
        run(60);

        assertWoken("kv", "db");
        assertThat(world.pagerDuty.last().json().encode()).doesNotContain("outage of kv");
        assertThat(world.slack.last().json().encode()).doesNotContain("outage of kv");
        assertThat(world.agent().activity.inhibitions(open("db")).foldedInto()).isNull();
    }

    @Test
    void aClusterThatHasRecoveredIsNoLongerFolded() {
        foldAndRecoverBeside(warning("certificate-expiring", now()));

        assertThat(world.agent().activity.causedBy(open("db"))).isNull();
        assertThat(world.agent().activity.waiting("db")).isEmpty();
    }

    @Test
    void anAlertmanagerWhoseAlertsCannotBeReadGetsBothPages() {
        world.alertmanager.refusesGet = true;

        bothGoDown();

        assertThat(person.byAlertmanager).extracting(OnCallPerson.Page::cluster).containsExactly("kv", "db");
    }

    @Test
    void aStoreThatKeepsRelapsingUsesUpTheTwoMinutes() {
        bothGoDown();
        for (int seconds : List.of(97, 20)) {
            publish("kv", outageOf("kv").withServingSince(now()), Service.SERVING, List.of());
            run(seconds);
            down("kv", outageOf("kv").withServingSince(null));
            run(3);
        }
        assertWoken("kv");

        publish("kv", outageOf("kv").withServingSince(now()), Service.SERVING, List.of());
        run(15);
        assertWoken("kv", "db");
    }

    @Test
    void aSecondOutageOfTheDependentPagesAtOnce() {
        bothGoDown();
        recover("kv");
        recover("db");
        run(20);

        down("db", Outage.starting(now(), true));
        run(10);

        assertWoken("kv", "db");
    }

    @Test
    void aPageThatIsAcceptedLateStandsForTheDependentsThatAreStillUnsent() {
        world.pagerDuty.mode = ModelReceiver.Mode.DOWN;
        bothGoDown();
        world.pagerDuty.mode = ModelReceiver.Mode.WORKS;
        run(120);
        assertThat(person.byPagerDuty)
                .extracting(OnCallPerson.Page::cluster)
                .contains("kv")
                .doesNotContain("db");

        recover("kv");
        run(130);
        assertThat(person.byPagerDuty).extracting(OnCallPerson.Page::cluster).contains("db");
    }

    @Test
    void aWarningOfItsOwnReachesChatAndWakesNobody() {
        bothGoDown();
        publish("db", outageOf("db"), Service.NOT_SERVING, List.of(), warning("certificate-expiring", now()));
        run(5);

        assertThat(world.slack.news()).containsExactly("kv page", "db page");
        assertWoken("kv");
    }

    @Test
    void aClusterThatTheAgentCannotSeeIsNotSaidToHaveAFaultOfItsOwn() {
        bothGoDown();
        publish("db", outageOf("db"), Service.NOT_SERVING, List.of(), warning("watcher-blind", now()));
        run(5);

        assertThat(world.slack.last().json().encode()).contains("Not covered by the page of kv: ");
    }

    @Test
    void aWarningThatChatHasHadForLongPreventsNoFold() {
        IncidentCondition standing = warning("certificate-expiring", now());
        publish("db", null, Service.SERVING, List.of(), standing);
        run(100);
        down("kv", Outage.starting(now(), true));
        run(20);
        publish("db", Outage.starting(now(), true), Service.NOT_SERVING, List.of(), standing);
        run(60);

        assertThat(world.slack.news()).containsExactly("db warning", "kv page");
    }

    @Test
    void anOutageThatIsLongOverStandsForNoWarning() {
        down("kv", Outage.starting(now(), true));
        run(20);
        recover("kv");
        run(600);
        publish(
                "db",
                null,
                Service.SERVING,
                List.of(),
                new IncidentCondition("dcs-unreachable", "m0", Severity.WARNING, now(), true, null, false, true));
        run(60);

        assertThat(world.agent().dispatcher().folds()).isEmpty();
    }

    @Test
    void anUnseenStoreStandsForItsDependentsWhileTheyCannotReachItEither() {
        Outage unseen = Outage.starting(now(), false);
        publish(
                "kv",
                unseen,
                Service.UNKNOWN,
                List.of(new IncidentFact(IncidentFact.Kind.DEPENDENTS_CUT_OFF, List.of(), List.of(), null, "db")));
        run(20);
        down("db", Outage.starting(now(), true));
        run(600);
        assertWoken("kv");

        publish("kv", unseen, Service.UNKNOWN, List.of());
        run(130);
        assertWoken("kv", "db");
    }

    @Test
    void aStoreThatIsOnlyUnseenStandsForNothing() {
        publish("kv", Outage.starting(now(), false), Service.UNKNOWN, List.of());
        run(20);
        down("db", Outage.starting(now(), true));
        run(10);

        assertWoken("kv", "db");
    }

    @Test
    void aStoreThatIsNoLongerWatchedStandsForNothing() {
        bothGoDown();
        world.unwatch("kv");
        run(10);

        assertWoken("kv", "db");
    }

    @Test
    void aUsersLabelCannotKeepAPageFromThePager() {
        world.watch(Simulation.plan("kv", Map.of("caused_by", "mine")));
        down("kv", Outage.starting(now(), true));
        run(10);

        assertWoken("kv");
    }

    private void bothGoDown() {
        down("kv", Outage.starting(now(), true));
        run(20);
        down("db", Outage.starting(now(), true));
        run(60);
    }

    /** The warning keeps the incident of {@code db} open after its outage. */
    private void foldAndRecoverBeside(IncidentCondition standing) {
        publish("db", null, Service.SERVING, List.of(), standing);
        run(100);
        down("kv", Outage.starting(now(), true));
        run(20);
        publish("db", Outage.starting(now(), true), Service.NOT_SERVING, List.of(), standing);
        run(60);
        recover("kv");
        world.publish(incident("db", outageOf("db").ended(now()), Service.SERVING, List.of(), List.of(standing)));
        run(600);
        assertWoken("kv");
    }

    private void down(String cluster, Outage outage) {
        publish(cluster, outage, Service.NOT_SERVING, List.of());
    }

    private void publish(
            String cluster,
            @Nullable Outage outage,
            Service service,
            List<IncidentFact> facts,
            IncidentCondition... others) {
        List<IncidentCondition> conditions = Stream.concat(
                        Stream.ofNullable(outage).map(each -> page(Outage.CONDITION, each.startedAt())),
                        Stream.of(others))
                .toList();
        world.publish(incident(cluster, outage, service, facts, conditions));
    }

    private Incident incident(
            String cluster,
            @Nullable Outage outage,
            Service service,
            List<IncidentFact> facts,
            List<IncidentCondition> conditions) {
        Incident before = world.open.get(cluster);
        Instant openedAt = before == null ? now() : before.openedAt();
        return new Incident(
                cluster,
                Incident.idOf(cluster, openedAt),
                IncidentState.CHANGED,
                now(),
                openedAt,
                null,
                conditions.stream()
                        .map(IncidentCondition::severity)
                        .max(Comparator.naturalOrder())
                        .orElseThrow(),
                conditions,
                List.of(Trouble.cause("unknown", "Read the log.")),
                null,
                new Impact(service, Map.of()),
                durations,
                facts,
                null,
                outage,
                List.of());
    }

    private static IncidentCondition page(String condition, Instant since) {
        return new IncidentCondition(condition, null, Severity.PAGE, since, true, null);
    }

    private static IncidentCondition warning(String condition, Instant since) {
        return new IncidentCondition(condition, null, Severity.WARNING, since, true, null);
    }

    private void recover(String cluster) {
        Incident ended =
                open(cluster).withOutage(outageOf(cluster).ended(now())).resolvedAs(Resolution.RECOVERED, now());
        resolved.add(ended);
        world.publish(ended);
    }

    private Incident open(String cluster) {
        return Objects.requireNonNull(world.open.get(cluster));
    }

    private Outage outageOf(String cluster) {
        return Objects.requireNonNull(open(cluster).outage());
    }

    private List<String> alertsOfDb() {
        return world.alertmanager.open().stream()
                .filter(each -> each.cluster().equals("db"))
                .map(ModelReceiver.Message::key)
                .toList();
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
