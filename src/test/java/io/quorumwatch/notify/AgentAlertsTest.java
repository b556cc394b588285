package io.quorumwatch.notify;

import static io.quorumwatch.notify.Trouble.OUTAGE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Severity;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.config.ReceiverConfig;
import io.quorumwatch.config.ReceiverConfig.Kind;
import io.quorumwatch.config.alerting.ReceiverMatch;
import io.quorumwatch.notify.DeliveryFailure.Scope;
import io.quorumwatch.notify.ModelReceiver.Mode;
import io.quorumwatch.testing.Records;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The agent's own failures, and its heartbeat. */
class AgentAlertsTest {

    private Simulation world = new Simulation(1, "kv");

    private void useHeartbeat() {
        world.configure(world.settings()
                .withHeartbeat(Records.heartbeatConfig(
                        "http://switch.test/", null, world.webhook.config().access(), Duration.ofMinutes(1))));
    }

    private int heartbeatsIn(int seconds) {
        world.heartbeats = 0;
        world.advance(seconds);
        return world.heartbeats;
    }

    @Test
    void aReceiverThatMissesAPagePagesTheOthers() {
        world.pagerDuty.refused.put("kv", 400);
        world.fire("kv", OUTAGE);
        world.advance(5);

        assertThat(List.of(world.alertmanager, world.webhook, world.slack)).allSatisfy(each -> {
            assertThat(each.news()).containsExactly("kv page", "agent page");
            assertThat(each.last().json().encode()).contains("notifier-failing", "pagerduty.test", "status 400");
        });

        world.pagerDuty.refused.clear();
        world.configure(world.settings());
        world.advance(60);
        assertThat(world.slack.news()).containsExactly("agent resolved");
        assertThat(world.pagerDuty.news()).containsExactly("kv page");
    }

    @Test
    void anIdleReceiverThatIsDownIsAWarningThatARestartDoesNotRepeat() {
        world.webhook.mode = Mode.DOWN;
        world.advance(200);
        world.restart(world.agent());
        world.advance(600);

        assertThat(world.slack.news()).containsExactly("agent warning");
        assertThat(world.pagerDuty.news()).isEmpty();
    }

    @Test
    void anAgentWithoutAnHttpServerNamesNoCommand() {
        world.watch(Simulation.plan("kv", Map.of()).withoutApi());
        world.webhook.mode = Mode.DOWN;
        world.advance(200);

        assertThat(world.slack.last().json().encode())
                .contains("Check the receiver")
                .doesNotContain("`quorumwatch");
    }

    @Test
    void anUnwritableJournalReachesReceiversWhateverTheyMatch() {
        ReceiverConfig all = world.slack.config();
        world.configure(Records.receiverConfig(
                Kind.SLACK,
                all.url(),
                null,
                all.access(),
                null,
                "info",
                new ReceiverMatch(Set.of("kv"), Map.of(), Set.of())));
        world.agent().diskFull = true;
        world.advance(5);
        assertThat(world.slack.last().json().encode()).contains("journal-unwritable", "No space left", "agent=a0");

        world.agent().diskFull = false;
        world.advance(40);
        assertThat(world.slack.news()).containsExactly("agent warning", "agent resolved");
    }

    @Test
    void anOverloadedAgentPagesOnceForAllClustersThatItSkips() {
        for (int clusters : List.of(3, 120, 0, 40)) {
            world.agent().staleClusters = clusters;
            world.advance(20);
        }
        assertThat(world.pagerDuty.news()).containsExactly("agent page");
        assertThat(world.slack.news()).containsExactly("agent page");
        assertThat(world.slack.last().json().encode())
                .contains(
                        "is short of CPU and skips scrapes",
                        "3 clusters have had no current result",
                        "give the agent more CPU");

        world.agent().staleClusters = 0;
        world.advance(40);
        assertThat(world.slack.news()).containsExactly("agent resolved");
    }

    @Test
    void aFailedReloadWarnsUnlessItIsCorrectedWithinAMinute() {
        world.agent().failedReload = "a.yaml:3, clusters[0].profile";
        world.advance(50);
        world.agent().failedReload = null;
        world.advance(60);
        assertThat(world.slack.news()).isEmpty();

        world.agent().failedReload = "a.yaml:3, clusters[0].profile";
        world.advance(70);
        assertThat(world.slack.last().json().encode())
                .contains("reload failed", "a.yaml:3, clusters[0].profile", "quorumwatch check");

        world.agent().failedReload = null;
        world.advance(40);
        assertThat(world.slack.news()).containsExactly("agent warning", "agent resolved");
        assertThat(world.pagerDuty.news()).isEmpty();
    }

    @Test
    void aDeletionWithoutAReviewWarns() {
        world.agent().unreviewedDeletion = "storage/etcd-1 was deleted without a review";
        world.advance(5);

        assertThat(world.slack.last().json().encode()).contains("storage/etcd-1", "Pause drains");
        assertThat(world.slack.news()).containsExactly("agent warning");
    }

    @Test
    void membersBeyondTheLimitAreReportedOnceWithTheSetting() {
        world.agent().membersBeyondLimit = "agent.max-members is 2; not monitoring 3 of 5 members, in orders";
        world.advance(600);
        assertThat(world.slack.last().json().encode()).contains("3 of 5 members, in orders", "Raise agent.max-members");

        world.agent().membersBeyondLimit = null;
        world.advance(40);
        assertThat(world.slack.news()).containsExactly("agent warning", "agent resolved");
    }

    @Test
    void aStalledRemovalIsReportedOnceWithItsStep() {
        world.agent().stalledRemovals = Map.of("storage/etcd-2", "Drain the node again.");
        world.advance(600);
        assertThat(world.slack.last().json().encode())
                .contains("removal of the pod storage/etcd-2 has stalled", "Drain the node again.");

        world.agent().stalledRemovals = Map.of();
        world.advance(40);
        assertThat(world.slack.news()).containsExactly("agent warning", "agent resolved");
    }

    @Test
    void anAgentThatStaysAwayIsReportedOnceAndARestartIsNot() {
        world = new Simulation(3, "kv");
        world.kill(world.agent());
        world.advance(60);
        world.start(world.agent());
        world.advance(5);
        assertThat(world.slack.news()).isEmpty();

        world.kill(world.agent());
        world.advance(100);
        assertThat(world.slack.last().json().encode()).contains("fleet-incomplete", "2 of 3 agents");
        world.start(world.agent());
        world.advance(60);
        assertThat(world.slack.news()).containsExactly("agent warning", "agent resolved");
    }

    @Test
    void theHeartbeatContinuesThroughAnOutageAndStopsWhenTheAgentFails() {
        useHeartbeat();
        world.fire("kv", OUTAGE);
        assertThat(heartbeatsIn(300)).isEqualTo(5);

        world.agent().monitoring = false;
        assertThat(heartbeatsIn(300)).isZero();

        world.agent().monitoring = true;
        world.alertmanager.mode = Mode.DOWN;
        world.advance(70);
        assertThat(heartbeatsIn(300)).isZero();

        world.alertmanager.mode = Mode.WORKS;
        assertThat(heartbeatsIn(40)).isEqualTo(1);
    }

    @Test
    void aFailingHeartbeatIsReportedAndRetried() {
        useHeartbeat();
        world.heartbeatFails = true;

        assertThat(heartbeatsIn(60)).isGreaterThan(3);
        assertThat(world.slack.last().json().encode()).contains("notification delivery is failing (heartbeat)");
    }

    @Test
    void aRevokedChatAndADeadReplicaOnlyWarnAndTheHeartbeatContinues() {
        world.configure(
                world.slack.config(),
                world.alertmanager.config(),
                ReceiverConfig.of(Kind.ALERTMANAGER, "http://" + ModelLink.DEAD_HOST, null));
        world.slack.mode = Mode.REVOKED;
        useHeartbeat();

        world.fire("kv", OUTAGE);

        assertThat(heartbeatsIn(300)).isEqualTo(5);
        assertThat(world.agent().failing).containsOnlyKeys("slack.test", ModelLink.DEAD_HOST);
        assertThat(world.alertmanager.news())
                .contains("kv page", "agent warning")
                .doesNotContain("agent page");

        world.alertmanager.mode = Mode.DOWN;
        world.advance(70);
        assertThat(heartbeatsIn(300)).isZero();
    }

    @Test
    void aRevokedChatBesideOnlyPagerDutyStopsTheHeartbeatAndPagesOnceAPageIsMissed() {
        world.configure(world.slack.config(), world.pagerDuty.config());
        world.slack.mode = Mode.REVOKED;
        useHeartbeat();
        world.fire("kv", Trouble.firing("certificate-expiring", Severity.WARNING));
        world.advance(15);

        assertThat(heartbeatsIn(300)).isZero();
        assertThat(world.pagerDuty.news()).isEmpty();

        world.fire("kv", OUTAGE);
        world.advance(60);
        assertThat(world.pagerDuty.news()).containsExactly("kv page", "agent page");
    }

    @Test
    void aRevokedChatShowsAsFailingUntilItAcceptsAMessage() {
        world.configure(world.slack.config(), world.pagerDuty.config());
        useHeartbeat();
        missAWarningInChat();

        assertThat(world.agent().failing).containsOnlyKeys("slack.test");
        assertThat(heartbeatsIn(300)).isEqualTo(5);

        world.slack.mode = Mode.WORKS;
        world.fire("kv", OUTAGE);
        world.advance(5);
        assertThat(world.agent().failing).isEmpty();
        assertThat(world.pagerDuty.news()).containsExactly("kv page");
    }

    @Test
    void aReloadClearsTheFailureOfARevokedChat() {
        world.configure(world.slack.config(), world.pagerDuty.config());
        missAWarningInChat();

        world.configure(world.slack.config(), world.pagerDuty.config());

        assertThat(world.agent().failing).isEmpty();
    }

    private void missAWarningInChat() {
        world.slack.mode = Mode.REVOKED;
        world.fire("kv", Trouble.firing("certificate-expiring", Severity.WARNING));
        world.advance(60);
        world.recover("kv");
        world.advance(300);
    }

    @Test
    void anAuditWebhookDoesNotKeepTheHeartbeatOfARevokedChatGoing() {
        world.configure(world.slack.config(), world.pagerDuty.config(), world.webhook.config());
        world.slack.mode = Mode.REVOKED;
        useHeartbeat();
        world.fire("kv", Trouble.firing("certificate-expiring", Severity.WARNING));
        world.advance(15);

        assertThat(heartbeatsIn(300)).isZero();
    }

    /** Configures no pager, which would cover the mails. */
    private void useMail(DeliveryFailure failure, String... failing) throws InvalidConfigException {
        Stream<ReceiverConfig> recipients =
                ExampleAlerts.receivers("email: {smtp: 'mail.test:25', from: a@h, to: [b@h, c@h]}").keySet().stream()
                        .map(Receiver::config);
        world.configure(Stream.concat(recipients, Stream.of(world.slack.config(), world.webhook.config()))
                .toArray(ReceiverConfig[]::new));
        Stream.of(failing).forEach(recipient -> world.mailFailures.put(recipient, failure));
        useHeartbeat();
    }

    @Test
    void aDeadMailboxWarnsOnceWhileAnotherRecipientWorks() throws InvalidConfigException {
        useMail(new DeliveryFailure("SMTP 550", Scope.REJECTED, Duration.ZERO), "b@h");
        for (int outage = 0; outage < 3; outage++) {
            world.fire("kv", OUTAGE);
            assertThat(heartbeatsIn(300)).isEqualTo(5);
            world.recover("kv");
            assertThat(heartbeatsIn(900)).isEqualTo(15);
        }
        assertThat(world.slack.news())
                .filteredOn(news -> news.startsWith("agent"))
                .containsExactly("agent warning");
        assertThat(world.webhook.news()).doesNotContain("agent page");

        world.mailFailures.clear();
        world.fire("kv", OUTAGE);
        world.advance(60);
        assertThat(world.slack.news()).contains("agent resolved");
    }

    @Test
    void aListWithoutAWorkingMailboxPagesAndStopsTheHeartbeat() throws InvalidConfigException {
        useMail(new DeliveryFailure("SMTP 550", Scope.REJECTED, Duration.ZERO), "b@h", "c@h");
        world.fire("kv", OUTAGE);
        world.advance(100);
        world.diagnose("kv", Trouble.cause("disk-full", "free space"), OUTAGE);

        assertThat(heartbeatsIn(900)).isZero();
        assertThat(world.webhook.news()).contains("agent page");
    }

    @Test
    void theTitleNamesAFaultThatIsTooLongForIt() throws InvalidConfigException {
        String recipient = "b".repeat(60) + "@" + "h".repeat(60);
        Receiver mail = ExampleAlerts.receivers(
                        "email: {smtp: 'mail.test:25', from: a@h, to: [%s]}".formatted(recipient))
                .keySet()
                .iterator()
                .next();
        world.configure(mail.config(), world.slack.config());
        world.mailFailures.put(recipient, new DeliveryFailure("SMTP 550", Scope.REJECTED, Duration.ZERO));
        world.fire("kv", OUTAGE);
        world.advance(60);

        assertThat(world.slack.last().json().getString("text"))
                .contains("agent: notification delivery")
                .doesNotContain("it has a fault");
    }

    @Test
    void aRefusedLoginIsReportedAtOnce() throws InvalidConfigException {
        useMail(DeliveryFailure.conclusive("SMTP 535", Scope.RECEIVER, Duration.ofMinutes(2)), "b@h", "c@h");
        world.fire("kv", OUTAGE);
        world.advance(5);

        assertThat(world.slack.news()).containsExactly("kv page", "agent page");
    }

    @ParameterizedTest
    @CsvSource({"60, false", "61, true", "86400, true"})
    void aReceiverThatAsksToWaitOverAMinuteIsReportedAtOnce(int seconds, boolean reported)
            throws InvalidConfigException {
        useMail(new DeliveryFailure("SMTP 421", Scope.RECEIVER, Duration.ofSeconds(seconds)), "b@h", "c@h");
        world.fire("kv", OUTAGE);
        world.advance(30);

        assertThat(world.slack.news().contains("agent page")).isEqualTo(reported);
    }
}
