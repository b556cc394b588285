package io.quorumwatch.notify;

import static io.quorumwatch.notify.Trouble.OUTAGE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.config.ReceiverConfig;
import io.quorumwatch.config.ReceiverConfig.Kind;
import io.quorumwatch.config.access.Secret;
import io.quorumwatch.config.alerting.HeartbeatConfig;
import io.quorumwatch.notify.ModelReceiver.Message;
import io.quorumwatch.notify.ModelReceiver.Mode;
import io.quorumwatch.testing.Records;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A receiver that has rejected a message is not reported as recovered until it accepts one. */
class RejectingReceiverTest {

    private static final int HOUR = 3600;

    private final Simulation world = new Simulation(1, "kv");

    @BeforeEach
    void useHeartbeat() {
        use(world.settings().receivers().toArray(ReceiverConfig[]::new));
    }

    @Test
    void aRejectedPageKeepsAWarningOpenAndTheHeartbeatStopped() {
        rejectAnOutage();

        assertThat(heartbeatsIn(HOUR)).isZero();
        assertThat(openAgentAlerts(world.slack)).containsExactly(Severity.WARNING);
        assertThat(openAgentAlerts(world.alertmanager)).containsExactly(Severity.WARNING);
        assertThat(agentNews(world.slack)).containsExactly("agent page", "agent warning");
    }

    @Test
    void theAgentsPageLasts30SecondsLongerThanTheMissedPageSoARelapseDoesNotPageAgain() {
        world.pagerDuty.refused.put("kv", 400);
        for (int relapse = 0; relapse < 3; relapse++) {
            world.fire("kv", OUTAGE);
            world.advance(20);
            world.fire("kv", recovering(OUTAGE));
            world.advance(20);
        }
        assertThat(agentNews(world.webhook)).containsExactly("agent page");

        world.advance(15);
        assertThat(openAgentAlerts(world.alertmanager)).containsExactly(Severity.WARNING);
    }

    @Test
    void theNextRejectedPagePagesAgain() {
        rejectAnOutage();

        world.fire("kv", OUTAGE);
        world.advance(5);

        assertThat(openAgentAlerts(world.slack)).containsExactly(Severity.PAGE);
    }

    @Test
    void anAcceptedMessageIsARecovery() {
        rejectAnOutage();
        world.pagerDuty.refused.clear();

        world.fire("kv", OUTAGE);

        assertThat(heartbeatsIn(120)).isEqualTo(2);
        assertThat(lastAgentMessage(world.slack)).contains("agent has recovered");
    }

    @Test
    void aReloadEndsTheAlertWithoutARecovery() {
        rejectAnOutage();

        world.configure(world.settings());

        assertEndsWithoutARecovery();
    }

    @Test
    void aNewKeyFileEndsTheAlertWithoutARecovery() {
        rejectAnOutage();

        world.pagerDuty.routingKey = "b".repeat(32);

        assertEndsWithoutARecovery();
    }

    @Test
    void aNewInlineKeyEndsTheAlertWithoutARecovery() {
        rejectAnOutage();

        use(
                world.slack.config(),
                world.webhook.config(),
                world.alertmanager.config(),
                ReceiverConfig.of(Kind.PAGERDUTY, world.pagerDuty.config().url(), new Secret.Inline("b".repeat(32))));

        assertEndsWithoutARecovery();
    }

    @Test
    void aRestartEndsTheAlertWithoutARecovery() {
        rejectAnOutage();

        world.restart(world.agent());

        assertEndsWithoutARecovery();
    }

    @Test
    void anotherFailureAfterTheRestartDoesNotTurnItIntoARecovery() {
        rejectAnOutage();

        world.restart(world.agent());
        world.agent().membersBeyondLimit = "agent.max-members is 2";
        world.advance(20);
        world.agent().membersBeyondLimit = null;

        assertEndsWithoutARecovery();
    }

    @Test
    void aLaterFailureOfAnotherKindStillRecovers() {
        rejectAnOutage();
        world.restart(world.agent());
        world.advance(300);

        world.webhook.mode = Mode.DOWN;
        world.advance(200);
        world.webhook.mode = Mode.WORKS;
        world.advance(120);

        assertThat(lastAgentMessage(world.slack)).contains("agent has recovered");
    }

    @Test
    void aRejectedResolutionUnderTheReplacedKeyIsNoFailure() {
        world.pagerDuty.refusedKey = world.pagerDuty.routingKey;
        world.fire("kv", OUTAGE);
        world.advance(20);
        world.pagerDuty.routingKey = "b".repeat(32);
        world.advance(120);
        world.recover("kv");
        world.advance(120);

        assertThat(world.pagerDuty.news()).containsExactly("kv page", "kv resolved");
        assertThat(world.agent().failing).isEmpty();
        assertThat(lastAgentMessage(world.slack)).contains("agent has recovered");
    }

    @Test
    void anotherReceiversRejectionKeepsTheAlertOpenAndLetsTheHeartbeatResume() {
        world.webhook.refused.put("kv", 404);
        outageComesAndGoes();

        assertThat(heartbeatsIn(300)).isEqualTo(5);
        assertThat(openAgentAlerts(world.slack)).containsExactly(Severity.WARNING);
        assertThat(agentNews(world.pagerDuty)).containsExactly("agent page", "agent resolved");
    }

    @Test
    void aWarningThatPagerDutyRejectedLetsTheHeartbeatResume() {
        use(world.slack.config(), pagerDutyWithWarnings());
        world.pagerDuty.refused.put("kv", 400);
        world.fire("kv", Trouble.firing("certificate-expiring", Severity.WARNING));
        world.advance(60);
        world.recover("kv");
        world.advance(60);

        assertThat(heartbeatsIn(300)).isEqualTo(5);
        assertThat(openAgentAlerts(world.slack)).containsExactly(Severity.WARNING);
    }

    @Test
    void aRejectedRepeatOfAResolutionOpensNoAlert() {
        outageComesAndGoes();
        world.alertmanager.refused.put("kv", 404);

        assertThat(heartbeatsIn(600)).isEqualTo(10);
        assertThat(world.agent().failing).containsOnlyKeys("alertmanager.test");
        assertThat(agentNews(world.slack)).isEmpty();
    }

    private void assertEndsWithoutARecovery() {
        world.advance(240);

        assertThat(heartbeatsIn(300)).isEqualTo(5);
        assertThat(lastAgentMessage(world.slack)).contains("agent: this alert has ended");
        assertThat(List.of(world.slack, world.webhook, world.alertmanager)).allSatisfy(receiver -> {
            assertThat(openAgentAlerts(receiver)).isEmpty();
            assertThat(lastAgentMessage(receiver))
                    .doesNotContain("has recovered", ":\"recovered\"", "incident is still open", "continues");
        });
    }

    private void rejectAnOutage() {
        world.pagerDuty.refused.put("kv", 400);
        outageComesAndGoes();
    }

    private void outageComesAndGoes() {
        world.fire("kv", OUTAGE);
        world.advance(40);
        world.recover("kv");
        world.advance(90);
    }

    private void use(ReceiverConfig... receivers) {
        HeartbeatConfig heartbeat = Records.heartbeatConfig(
                "http://switch.test/", null, world.webhook.config().access(), Duration.ofMinutes(1));
        world.configure(ReceiverConfig.settings(List.of(receivers), null).withHeartbeat(heartbeat));
    }

    private ReceiverConfig pagerDutyWithWarnings() {
        ReceiverConfig usual = world.pagerDuty.config();
        return new ReceiverConfig(Kind.PAGERDUTY, usual.url(), null, usual.access(), null, "warning");
    }

    private int heartbeatsIn(int seconds) {
        world.heartbeats = 0;
        world.advance(seconds);
        return world.heartbeats;
    }

    private static IncidentCondition recovering(IncidentCondition firing) {
        return new IncidentCondition(
                firing.condition(), null, firing.severity(), firing.since(), true, null, false, true);
    }

    private static List<Severity> openAgentAlerts(ModelReceiver receiver) {
        return receiver.open().stream()
                .filter(RejectingReceiverTest::isOfAgent)
                .map(Message::severity)
                .toList();
    }

    private static List<String> agentNews(ModelReceiver receiver) {
        return agentMessages(receiver).stream().map(Message::toString).toList();
    }

    private static String lastAgentMessage(ModelReceiver receiver) {
        List<Message> messages = agentMessages(receiver);
        return messages.get(messages.size() - 1).json().encode();
    }

    private static List<Message> agentMessages(ModelReceiver receiver) {
        return receiver.messages.stream()
                .filter(RejectingReceiverTest::isOfAgent)
                .toList();
    }

    private static boolean isOfAgent(Message message) {
        return message.cluster().equals("agent");
    }
}
