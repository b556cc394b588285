package io.quorumwatch.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.notify.ModelLink.Latency;
import io.quorumwatch.notify.ModelReceiver.Message;
import io.quorumwatch.notify.PagingWorld.Layout;
import io.quorumwatch.notify.alertmanager.AlertSuccession;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Single cases of lost, late and false pages. {@link PagingWorldTest} has the general promises. */
@Tag("simulation")
class PagingCasesTest {

    private static final List<String> C0 = List.of("c0");

    private PagingWorld world;
    private Simulation receivers;

    private void begin(int clusters, int agents, boolean fleet, boolean releasedPeer) {
        begin(new Layout(clusters, agents, fleet, releasedPeer, 20, Duration.ZERO, Duration.ZERO));
    }

    private void begin(Layout layout) {
        world = new PagingWorld(new Random(1), layout);
        receivers = world.simulation;
        world.run(10);
    }

    @ParameterizedTest
    @CsvSource({"40, 200, false", "1, 6000, false", "40, 200, true", "1, 6000, true"})
    void noAgentOfAFleetClosesThePageOfAnother(int clusters, int latencyMillis, boolean releasedPeer) {
        begin(clusters, 2, true, releasedPeer);
        receivers.agents.forEach(agent -> agent.link.latency = () -> new Latency(0, latencyMillis));

        world.beginOutage(world.clusters);
        world.run(200);

        assertThat(receivers.pagerDuty.open()).hasSize(clusters);
    }

    @ParameterizedTest
    @CsvSource({"0, true", "1, true", "0, false", "1, false"})
    void anAgentThatRejoinsDoesNotReviveTheLabelsOfItsIsolation(int index, boolean cutFromReceivers) {
        begin(1, 2, true, false);
        ModelAgent isolated = world.agents.get(index);
        world.beginLesserPage(C0, world.agents);
        world.run(60);
        world.beginOutage(C0);
        world.run(2);

        world.network.split(Set.of(isolated.toString()));
        isolated.blind = true;
        isolated.notifier.link.cut = cutFromReceivers;
        world.run(50);
        world.network.heal();
        isolated.blind = false;
        isolated.notifier.link.cut = false;
        world.run(120);
        world.repair();
        world.run(5);

        assertThat(episodes()).containsExactlyInAnyOrder("fault", "outage");
    }

    @Test
    void independentAgentsShareOnePagerDutyAlert() {
        begin(1, 3, false, false);
        world.run(60);

        world.beginOutage(C0);
        world.run(200);

        assertThat(world.person.byPagerDuty).hasSize(1);
        assertThat(receivers.pagerDuty.news()).containsOnly("c0 page");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aSilencedPageDoesNotCoverTheOutageThatFollows(int agents) {
        begin(1, agents, false, false);
        world.run(30);
        world.beginLesserPage(C0, world.agents);
        world.run(30);
        world.person.silencePages();

        world.beginOutage(C0);
        world.run(30);

        assertThat(world.person.byAlertmanager)
                .extracting(OnCallPerson.Page::outage)
                .containsExactly(false, true);
        assertThat(episodes()).containsExactlyInAnyOrder("fault", "outage");
    }

    @ParameterizedTest
    @CsvSource({"-10, 0", "10, 0", "0, -10", "0, 10"})
    void alertmanagerFiresAndResolvesOnTimeWhicheverClockIsWrong(int agentMinutes, int proxyMinutes) {
        begin(new Layout(1, 1, false, false, 20, Duration.ofMinutes(agentMinutes), Duration.ofMinutes(proxyMinutes)));

        world.beginOutage(C0);
        world.run(ModelWatch.OUTAGE_PENDING_SECONDS + 3);
        assertThat(episodes()).containsExactly("outage");
        world.run(600);
        assertThat(episodes()).containsExactly("outage");

        world.repair();
        world.run(ModelWatch.RECOVERY_SECONDS + (int) AlertSuccession.LINGER.toSeconds() + 5);
        assertThat(receivers.alertmanager.open()).isEmpty();
    }

    @Test
    void aRestartedAgentWhoseClockIsBehindEndsNoAlert() {
        begin(new Layout(1, 1, false, false, 20, Duration.ofMinutes(-10), Duration.ZERO));
        world.beginOutage(C0);
        world.run(60);
        receivers.alertmanager.skipNews();

        receivers.agent().link.latency = () -> new Latency(0, 8000);
        world.agents.get(0).kill();
        world.agents.get(0).start();
        world.run(120);

        assertThat(receivers.alertmanager.open()).hasSize(1);
        assertThat(receivers.alertmanager.messages)
                .filteredOn(each -> each.key().contains("outage_start"))
                .allMatch(each -> each.severity() == Severity.PAGE);
    }

    @Test
    void lostSightThatFollowsAnUnsentResolutionPagesNobodyOnceItHasEnded() {
        begin(1, 1, false, false);
        world.beginOutage(C0);
        world.run(60);
        ModelAgent agent = world.agents.get(0);
        agent.notifier.link.cut = true;
        world.repair();
        world.run(ModelWatch.RECOVERY_SECONDS + 5);
        agent.blind = true;
        world.run(ModelWatch.UNSEEN_PENDING_SECONDS + 30);
        receivers.slack.skipNews();

        agent.blind = false;
        agent.notifier.link.cut = false;
        world.run(120);

        assertThat(receivers.slack.news()).contains("c0 resolved").doesNotContain("c0 page");
    }

    @ParameterizedTest
    @ValueSource(ints = {1000, 1500, 2900})
    void anAgentWhoseClockIsSlightlyAheadResolvesOnTime(int aheadMillis) {
        Simulation simple = new Simulation(1, "kv");
        simple.agent().clockOffset = Duration.ofMillis(aheadMillis);
        simple.fire("kv", Trouble.OUTAGE);
        simple.settle();

        simple.recover("kv");
        simple.advance((int) AlertSuccession.LINGER.toSeconds() + 1);

        assertThat(simple.alertmanager.open()).isEmpty();
    }

    @Test
    void aResponseWithAnotherDateMakesTheAgentResendAtOnce() {
        begin(new Layout(1, 1, false, false, 20, Duration.ofMinutes(-10), Duration.ofMinutes(-10)));
        receivers.alertmanager.dateOffset = Duration.ZERO;
        receivers.alertmanager.mode = ModelReceiver.Mode.DOWN;
        world.beginOutage(C0);
        world.run(40);
        receivers.alertmanager.mode = ModelReceiver.Mode.WORKS;

        world.run(30);

        assertThat(receivers.alertmanager.news()).startsWith("c0 resolved");
        assertThat(episodes()).containsExactly("outage");
    }

    @Test
    void anAgentThatWasCutOffWakesNobodyAndSendsOneNote() {
        begin(3, 1, false, false);

        cutFor(100, true);
        world.run(300);

        assertThat(world.person.byPagerDuty).isEmpty();
        assertThat(world.person.byAlertmanager).isEmpty();
        assertThat(receivers.slack.messages)
                .singleElement()
                .extracting(message -> message.json().encode())
                .asString()
                .contains(
                        "Resolved: the agent a0 could not notify you for a while",
                        "It also lost sight of c0, c1 and c2");
    }

    @Test
    void chatGetsTheDowntimeOfAnOutageThatEndedBeforeItsPageCouldLeave() {
        begin(1, 1, false, false);
        world.beginOutage(C0);
        world.after(50, "repair", world::repair);

        cutFor(55, false);
        world.run(300);

        assertThat(world.person.byPagerDuty).isEmpty();
        assertThat(receivers.slack.news()).containsExactly("c0 resolved");
        assertThat(receivers.slack.last().json().encode()).contains("It was down for 50 s");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void failedConnectionsDoNotRestartTheHoldForLostSight(boolean scrapesEnd) {
        begin(1, 1, false, false);
        if (!scrapesEnd) {
            receivers.agent().scrapesFailedSince = (cluster, time) -> false;
        }
        world.resetConnections(List.of(receivers.pagerDuty), 1, 2);

        world.blind(world.agents);
        world.run(ModelWatch.UNSEEN_PENDING_SECONDS + 20);

        assertThat(receivers.pagerDuty.news()).containsExactly("c0 page");
    }

    @Test
    void aHeldPageGoesOutWhenItsFaultReturns() {
        begin(1, 1, false, false);
        receivers.pagerDuty.mode = ModelReceiver.Mode.DOWN;
        world.beginOutage(C0);
        world.run(ModelWatch.OUTAGE_PENDING_SECONDS + 2);
        world.repair();
        world.run(2);
        receivers.pagerDuty.mode = ModelReceiver.Mode.WORKS;
        world.run(10);
        assertThat(receivers.pagerDuty.messages).isEmpty();

        world.beginOutage(C0);
        world.run(2);

        assertThat(receivers.pagerDuty.news()).containsExactly("c0 page");
    }

    @ParameterizedTest
    @CsvSource({
        "history-lost, false, true",
        "escalation, false, true",
        "cluster-not-ready, true, true",
        "cluster-not-ready, false, false",
        "crash-loop, false, false"
    })
    void aLatePageThatOnlyRecoversIsSentForDataSecurityAndRepeatedOutages(
            String condition, boolean flapping, boolean sent) {
        Simulation simple = new Simulation(1, "kv");
        simple.pagerDuty.mode = ModelReceiver.Mode.DOWN;
        simple.fire(
                "kv", new IncidentCondition(condition, null, Severity.PAGE, Trouble.START, true, null, flapping, true));
        simple.advance(10);

        simple.pagerDuty.mode = ModelReceiver.Mode.WORKS;
        simple.advance(40);

        assertThat(simple.pagerDuty.news().contains("kv page")).isEqualTo(sent);
    }

    @ParameterizedTest
    @CsvSource({"history-lost, 1", "escalation, 1", "history-lost, 3", "escalation, 3"})
    void pagersGetALossOfDataOrASecurityEventThatEndedWhileTheyWereDown(String condition, int agents) {
        Simulation simple = new Simulation(agents, "kv");
        List<ModelReceiver> pagers = List.of(simple.pagerDuty, simple.alertmanager);
        pagers.forEach(each -> each.mode = ModelReceiver.Mode.DOWN);
        simple.fire("kv", new IncidentCondition(condition, null, Severity.PAGE, Trouble.START, true, null));
        simple.advance(10);
        simple.recover("kv");
        simple.advance(10);

        pagers.forEach(each -> each.mode = ModelReceiver.Mode.WORKS);
        simple.advance(60);
        assertThat(pagers)
                .allSatisfy(each -> assertThat(each.news()).contains("kv page").doesNotContain("kv resolved"));
        assertThat(pagers)
                .allSatisfy(each -> assertThat(each.open())
                        .singleElement()
                        .satisfies(page -> assertThat(page.json().toString()).contains("Late page, ended at")));

        simple.advance(180);
        assertThat(pagers).allSatisfy(each -> assertThat(each.open()).isEmpty());
    }

    @Test
    void aSecurityEventThatHasEndedResolvesAlsoIfItsReceiverIsCorrectedFirst() {
        Simulation simple = new Simulation(1, "kv");
        simple.pagerDuty.mode = ModelReceiver.Mode.DOWN;
        simple.fire("kv", Trouble.BREACH);
        simple.advance(10);
        simple.recover("kv");

        simple.configure(simple.pagerDuty.config().withTiming(Duration.ofSeconds(7), null));
        simple.pagerDuty.mode = ModelReceiver.Mode.WORKS;
        simple.advance(240);

        assertThat(simple.pagerDuty.news()).containsExactly("kv page", "kv resolved");
    }

    @Test
    void aLossOfDataThatArrivesLateStaysOpenForAMinute() {
        Simulation simple = new Simulation(1, "kv");
        simple.pagerDuty.mode = ModelReceiver.Mode.DOWN;
        simple.fire("kv", Trouble.firing("history-lost", Severity.PAGE));
        simple.advance(20);
        simple.pagerDuty.mode = ModelReceiver.Mode.WORKS;
        simple.advance(20);
        assertThat(simple.pagerDuty.news()).containsExactly("kv page");

        simple.recover("kv");
        simple.advance(30);
        assertThat(simple.pagerDuty.news()).isEmpty();

        simple.advance(40);
        assertThat(simple.pagerDuty.news()).containsExactly("kv resolved");
    }

    private static void evaluate(Simulation simple, SimulatedCluster cluster, int seconds) {
        for (int second = 0; second < seconds; second++) {
            simple.advance(1);
            Stream.ofNullable(cluster.evaluate(simple.time.wall())).forEach(simple::publish);
        }
    }

    @Test
    void aWindowForTheRepairOfAnOutageThatRisksDataWakesNobodyAgain() {
        Simulation simple = new Simulation(1, "kv");
        SimulatedCluster kv = new SimulatedCluster(Simulation.plan("kv", Map.of()));
        kv.pages.put(Condition.HISTORY_LOST, true);
        kv.outage = SimulatedCluster.Outage.UNEXPLAINED;
        evaluate(simple, kv, 90);
        List<String> keys =
                simple.pagerDuty.open().stream().map(ModelReceiver.Message::key).toList();

        kv.window = true;
        evaluate(simple, kv, 60);

        assertThat(keys).isNotEmpty();
        assertThat(simple.pagerDuty.open())
                .extracting(ModelReceiver.Message::key)
                .isEqualTo(keys);
    }

    @Test
    void aPageDoesNotSayToWaitForAWindowThatEndedWhileTheAgentWasDown() {
        Simulation simple = new Simulation(1, "kv");
        SimulatedCluster kv = new SimulatedCluster(Simulation.plan("kv", Map.of()));
        kv.window = true;
        kv.outage = SimulatedCluster.Outage.QUORUM_LOST;
        evaluate(simple, kv, 60);
        Instant stoppedAt = simple.time.wall();
        simple.advance(30);

        kv.window = false;
        kv.restart(stoppedAt, simple.time.wall());
        evaluate(simple, kv, 40);

        assertThat(simple.slack.messages)
                .isNotEmpty()
                .allSatisfy(
                        message -> assertThat(message.json().toString()).doesNotContainIgnoringCase("is in progress"));
    }

    @Test
    void chatGetsTheEndOfASecurityEventThatItHasMissed() {
        Simulation simple = new Simulation(1, "kv");
        simple.slack.mode = ModelReceiver.Mode.DOWN;
        simple.fire("kv", Trouble.BREACH);
        simple.advance(10);
        simple.recover("kv");

        simple.slack.mode = ModelReceiver.Mode.WORKS;
        simple.advance(40);

        assertThat(simple.slack.news()).containsExactly("kv resolved");
    }

    private void cutFor(int seconds, boolean fromClustersToo) {
        ModelAgent agent = world.agents.get(0);
        agent.notifier.link.cut = true;
        agent.blind = fromClustersToo;
        world.run(seconds);
        agent.notifier.link.cut = false;
        agent.blind = false;
    }

    /** The episode labels of the clusters' pages that Alertmanager has open, without the time of an outage. */
    private List<String> episodes() {
        return receivers.alertmanager.open().stream()
                .filter(alert -> alert.severity().pages() && !alert.cluster().equals("agent"))
                .map(Message::json)
                .map(alert -> alert.getJsonObject("labels").getString("alert_episode"))
                .map(episode -> episode == null ? null : episode.replaceFirst("-\\d+$", ""))
                .toList();
    }
}
