package io.quorumwatch.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.notify.ModelReceiver.Message;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.testing.TestClusters;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A new risk to data wakes a person who has acknowledged and silenced every earlier page, through both pagers. */
class DataRisksTest {

    private static final IncidentCondition DOWN = page("cluster-not-ready");
    private static final IncidentCondition CRASHES = page("crash-loop");
    private static final IncidentCondition LOST = page("history-lost");
    private static final IncidentCondition CORRUPTED = page("corruption-alarm");

    private final Simulation world = new Simulation(1, "kv");
    private final OnCallPerson person = new OnCallPerson(world);

    private static IncidentCondition page(String condition) {
        return Trouble.firing(condition, Severity.PAGE);
    }

    private void fire(IncidentCondition... conditions) {
        world.fire("kv", conditions);
        waitAMinute();
        person.silencePages();
    }

    private void waitAMinute() {
        for (int second = 0; second < 60; second++) {
            world.advance(1);
            person.tick(world.time.wall());
        }
    }

    private void assertWakeUps(int count) {
        assertThat(person.byPagerDuty).hasSize(count);
        assertThat(person.byAlertmanager).hasSize(count);
    }

    private void assertAllResolve() {
        world.recover("kv");
        waitAMinute();
        assertThat(world.pagerDuty.open()).isEmpty();
        assertThat(world.alertmanager.open()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "interop, message-invalid, cross-safety-violated, 2",
        "patroni, primary-without-lock, leader-multiple, 1"
    })
    void theReasonForAnOutageAddsNoAlertAndNeitherDoesAnotherSignOfIt(
            String profile, String reason, String later, int wakeUps) {
        ClusterConfig cluster = TestClusters.of("kv", profile, Map.of(), "m0", "m1", "m2");
        world.watch(Profiles.load().profile(cluster).plan(cluster));
        fire(DOWN, page(reason));
        assertWakeUps(1);

        fire(DOWN, page(reason), page(later));
        assertWakeUps(wakeUps);
        assertAllResolve();
    }

    @Test
    void eachRiskInAnOutageGetsAKeyOfOnCallsAlert() {
        fire(DOWN);
        fire(DOWN, LOST, CRASHES);
        fire(DOWN, LOST, CRASHES, CORRUPTED);

        assertWakeUps(3);
        assertThat(world.pagerDuty.open())
                .extracting(Message::keyForm)
                .containsExactlyInAnyOrder(
                        "a quorumwatch/kv/outage/TIME",
                        "a quorumwatch/kv/TIME",
                        "a quorumwatch/kv/TIME/corruption-alarm");
        assertAllResolve();
    }

    @Test
    void aRiskKeepsItsKeyAfterTheOutageAndALaterFaultWakesAgain() {
        fire(DOWN);
        fire(DOWN, LOST);
        fire(LOST);
        assertWakeUps(2);

        fire(CRASHES);
        assertThat(person.byPagerDuty).hasSize(3);
        assertAllResolve();
    }

    @ParameterizedTest
    @CsvSource({"history-lost", "corruption-alarm"})
    void risksThatShareAnAlertKeepItWhenOneEnds(String lasting) {
        fire(DOWN);
        fire(DOWN, LOST, CORRUPTED);
        fire(DOWN, page(lasting));
        fire(DOWN, page(lasting));

        assertThat(person.byPagerDuty).hasSize(2);
        assertAllResolve();
    }

    /** The first agent sends the risk at once, and its receipt takes half a second to reach the standbys. */
    @ParameterizedTest
    @ValueSource(ints = {200, 400, 600, 1000, 2000, 5000, 12000})
    void aStandbyDoesNotRepeatARiskThatItsPeerSentJustBeforeTheOutage(int millis) {
        Simulation fleet = new Simulation(3, "kv");
        OnCallPerson onCall = new OnCallPerson(fleet);
        fleet.advance(10);
        fleet.fire("kv", LOST);
        fleet.time.advance(Duration.ofMillis(millis));
        fleet.fire("kv", DOWN, LOST);
        fleet.advance(120);

        assertThat(onCall.byPagerDuty).extracting(OnCallPerson.Page::outage).containsExactly(false, true);
        fleet.recover("kv");
        fleet.advance(120);
        assertThat(fleet.pagerDuty.open()).isEmpty();
    }

    @Test
    void aStandbySendsARiskThatItsDeadPeersPageDidNotState() {
        Simulation fleet = new Simulation(2, "kv");
        fleet.advance(10);
        fleet.fire("kv", CORRUPTED);
        fleet.time.advance(Duration.ofMillis(200));
        fleet.fire("kv", DOWN, CORRUPTED);
        fleet.time.advance(Duration.ofMillis(200));
        fleet.fire("kv", DOWN, CORRUPTED, LOST);
        fleet.advance(2);
        fleet.kill(fleet.agent());
        fleet.advance(60);

        assertThat(fleet.pagerDuty.open())
                .extracting(Message::keyForm)
                .contains("a quorumwatch/kv/TIME", "a quorumwatch/kv/TIME/history-lost")
                .doesNotContain("a quorumwatch/kv/TIME/corruption-alarm");
    }

    @Test
    void aPageFromBeforeTheOutageDoesNotAbsorbTheRisk() {
        fire(CRASHES);
        fire(DOWN, CRASHES);
        fire(DOWN, CRASHES, LOST);

        assertWakeUps(3);
        assertAllResolve();
    }

    @Test
    void aRiskWakesOnceInAnOutageThatFlapsAndNotAgainAfterIt() {
        IncidentCondition serving =
                new IncidentCondition(DOWN.condition(), null, Severity.PAGE, Trouble.START, true, null, true, true);
        fire(DOWN);
        fire(serving);
        fire(serving, LOST);
        assertWakeUps(2);

        fire(DOWN, LOST);
        fire(LOST);
        assertWakeUps(2);
        assertAllResolve();
    }

    @Test
    void theEndOfOneRiskWakesNobody() {
        fire(CRASHES);
        fire(CRASHES, CORRUPTED);
        fire(CRASHES);

        assertWakeUps(2);
    }

    @ParameterizedTest
    @CsvSource({"false", "true"})
    void aRestartedAgentKnowsWhatTheOutagesPageStated(boolean storedByEarlierRelease) {
        fire(DOWN, CORRUPTED);
        world.kill(world.agent());
        if (storedByEarlierRelease) {
            forgetReasons();
        }
        world.fire("kv", DOWN, CORRUPTED, LOST);
        world.start(world.agent());
        waitAMinute();

        assertWakeUps(2);
        assertThat(world.alertmanager.open())
                .extracting(DataRisksTest::dataRisk)
                .containsExactlyInAnyOrder("", "history-lost");
    }

    /** The signs have different pending periods, as in the recording raft/reset-peers. One that returns keeps its first start. */
    @ParameterizedTest
    @CsvSource({
        "history-rewritten, -4, 1",
        "history-rewritten, 1, 2",
        "history-rewritten, -600, 2",
        "corruption-alarm, -4, 2"
    })
    void aLossThatWasPendingWhenTheOutagePagedForALossAddsNoAlert(String stated, int seconds, int wakeUps) {
        fire(DOWN, page(stated));
        Instant since = DOWN.since().plusSeconds(seconds);
        fire(DOWN, page(stated), new IncidentCondition(LOST.condition(), null, Severity.PAGE, since, true, null));

        assertWakeUps(wakeUps);
        assertAllResolve();
    }

    private static String dataRisk(Message alert) {
        return alert.json().getJsonObject("labels").getString("data_risk", "");
    }

    /** Leaves the stopped agent's alerts without the risks, which release 0.14.0 did not store. */
    private void forgetReasons() {
        for (StoredAlert each : world.agent().loseState()) {
            world.agent()
                    .store(new StoredAlert(
                            each.receiver(),
                            each.source(),
                            each.channel(),
                            each.alert().withReasons(PageReasons.NONE),
                            each.delivered(),
                            each.opened(),
                            each.destination(),
                            each.retired(),
                            each.expiresAt()));
        }
    }
}
