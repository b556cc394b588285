package io.quorumwatch.notify;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.config.ReceiverConfig;
import io.quorumwatch.incident.activity.IncidentEvent;
import io.quorumwatch.incident.activity.WaitingMessage;
import io.quorumwatch.state.verdict.WaitResult;
import io.quorumwatch.state.verdict.WaitResults;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every message is on record as sent, held or failed, with its reason. */
class MessageRecordTest {

    private static final String SLACK = "slack.test (slack)";
    private static final String PAGER = "pagerduty.test (pagerduty)";
    private static final String ALERTMANAGER = "alertmanager.test (alertmanager)";

    private Simulation world = new Simulation(1, "kv");

    @Test
    void aHealthyClusterLeavesNoRecord() {
        world.advance(600);

        assertThat(world.messageEvents).isEmpty();
        assertThat(world.agent().activity.waiting("kv")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aShortRestartIsHeldAndSkippedOnceByTheAgentThatWouldSend(int agents) {
        world = new Simulation(agents, "kv");
        Instant stopped = world.time.wall();
        stopMember();
        world.advance(20);

        assertThat(world.agent().activity.waiting("kv"))
                .containsExactly(
                        new WaitingMessage(SLACK, "Firing (warning)", null, "absence-grace", stopped.plusSeconds(180)));
        assertThat(world.agents.stream().skip(1))
                .allMatch(each -> each.activity.waiting("kv").isEmpty());

        world.recover("kv");
        world.advance(60);

        assertThat(log(SLACK))
                .containsExactly("HELD Firing (warning) absence-grace", "SKIPPED Firing (warning) absence-grace");
        assertThat(timeline("kv-1", SLACK))
                .containsExactly("notification-held Firing (warning), until "
                        + AlertText.TIME.format(stopped.plusSeconds(180)) + " absence-grace");
        assertThat(log(PAGER)).isEmpty();
        assertThat(world.agent().activity.waiting("kv")).isEmpty();
    }

    @Test
    void aLostFollowerIsSentWithTheGraceAsItsReason() {
        stopMember();
        world.advance(200);
        world.recover("kv");
        world.advance(60);

        assertThat(log(SLACK))
                .containsExactly(
                        "HELD Firing (warning) absence-grace",
                        "SENT Firing (warning) absence-grace",
                        "SENT Resolved resolved");
        assertThat(world.messageEvents)
                .filteredOn(
                        each -> each.outcome() == MessageEvent.Outcome.SENT && each.reason() == NewsRow.ABSENCE_GRACE)
                .map(MessageEvent::waited)
                .containsExactly(Duration.ofMinutes(3));
    }

    @Test
    void aFurtherMemberThatWaitsForItsPageIsNotSkipped() {
        IncidentDraft draft = stopMember();
        world.advance(200);
        List<IncidentCondition> both = Stream.of("m1", "m2")
                .map(member ->
                        new IncidentCondition("member-down", member, Severity.WARNING, draft.openedAt, true, null))
                .toList();
        Map<String, String> down = Map.of("m1", "down", "m2", "down");
        List<RankedCause> causes = List.of(Trouble.cause("member-stopped", "Start it."));
        draft.publish(Severity.WARNING, both, causes, new Impact(Impact.Service.UNKNOWN, down));
        world.advance(4);
        draft.publish(Severity.WARNING, both, causes, new Impact(Impact.Service.NOT_SERVING, down));
        world.advance(12);
        world.fire("kv", Trouble.OUTAGE);
        world.advance(30);

        assertThat(log(SLACK)).contains("SENT Updated (page) page").noneMatch(line -> line.startsWith("SKIPPED"));
    }

    @Test
    void theResolutionOfADeliveredPageSkipsNoUpdate() {
        world.fire("kv", Trouble.OUTAGE);
        world.advance(30);
        world.diagnose("kv", Trouble.cause("unknown", "Read the log."), Trouble.OUTAGE);
        world.advance(2);
        world.recover("kv");
        world.advance(30);

        assertThat(log(PAGER)).containsExactly("SENT Firing (page) page", "SENT Resolved resolved");
    }

    @Test
    void aWarningThatOnlyGathersIsNoHoldUnlessItEndsMeanwhile() {
        world.configure(world.slack.config().withTiming(Duration.ZERO, null));
        world.fire("kv", Trouble.WARNING);
        world.advance(5);
        world.recover("kv");
        world.advance(30);
        world.fire("kv", Trouble.WARNING);
        world.advance(30);

        assertThat(log(SLACK)).containsExactly("SKIPPED Firing (warning) warning", "SENT Firing (warning) warning");
    }

    @ParameterizedTest
    @EnumSource(names = {"DOWN", "UNAVAILABLE", "REVOKED"})
    void aPageThatNeverArrivesIsOnRecordOnce(ModelReceiver.Mode mode) {
        world.pagerDuty.mode = mode;
        world.fire("kv", Trouble.OUTAGE);
        String incident = world.open.get("kv").id();
        world.advance(120);

        assertThat(log(PAGER)).containsExactly("FAILED Firing (page) page");
        assertThat(timeline(incident, PAGER))
                .singleElement()
                .asString()
                .matches("notification-failed Firing \\(page\\): .+ page");
        assertThat(world.agent().activity.waiting("kv"))
                .containsExactly(new WaitingMessage(PAGER, "Firing (page)", null, "retry", null));
    }

    @Test
    void aRejectedMessageShowsItsNextAttempt() {
        world.slack.mode = ModelReceiver.Mode.REVOKED;
        world.fire("kv", Trouble.OUTAGE);
        world.advance(100);

        assertThat(world.agent().activity.waiting("kv")).singleElement().satisfies(waiting -> {
            assertThat(waiting.reason()).isEqualTo("retry");
            assertThat(waiting.until()).isAfter(world.time.wall());
        });
    }

    @Test
    void aFailureDoesNotHideTheLaterSuccess() {
        world.alertmanager.mode = ModelReceiver.Mode.UNAVAILABLE;
        world.fire("kv", Trouble.OUTAGE);
        String incident = world.open.get("kv").id();
        world.advance(20);
        world.alertmanager.mode = ModelReceiver.Mode.WORKS;
        world.advance(60);

        assertThat(timeline(incident, ALERTMANAGER))
                .containsExactly("notification-failed Firing (page): status 503 page", "notified Firing (page) page");
    }

    @Test
    void aPageThatEndsBehindAnotherThatFailsIsOnRecordToo() {
        world = new Simulation(1, "other", "kv");
        world.pagerDuty.mode = ModelReceiver.Mode.DOWN;
        world.fire("other", Trouble.OUTAGE);
        world.advance(5);
        world.fire("kv", Trouble.OUTAGE);
        world.advance(30);
        world.recover("kv");
        world.advance(10);
        world.pagerDuty.mode = ModelReceiver.Mode.WORKS;
        world.advance(90);

        assertThat(log(PAGER)).contains("HELD Firing (page) retry", "SKIPPED Firing (page) retry");
    }

    @Test
    void repeatsAndChangesOfTextOnlyRefresh() {
        world.fire("kv", Trouble.OUTAGE);
        world.advance(30);
        world.diagnose("kv", Trouble.cause("member-stopped", "start m2 now"), Trouble.OUTAGE);
        world.advance(120);
        world.recover("kv");
        world.advance(400);

        assertThat(log(ALERTMANAGER)).containsExactly("SENT Firing (page) page", "SENT Resolved resolved");
        assertThat(log(PAGER)).containsExactly("SENT Firing (page) page", "SENT Resolved resolved");
        assertThat(world.messageEvents)
                .map(each -> each.receiver() + " " + each.reason().key())
                .contains(ALERTMANAGER + " repeat", ALERTMANAGER + " text-changed", PAGER + " repeat");
    }

    @Test
    void aWarningThatGivesWayToTheOutageAlertIsLoggedAsReplaced() {
        world.fire("kv", Trouble.WARNING);
        world.advance(30);
        world.fire("kv", Trouble.WARNING, Trouble.firing("cluster-not-ready", Severity.PAGE));
        world.advance(30);

        assertThat(world.alertmanager.news()).containsExactly("kv warning", "kv page", "kv resolved");
        assertThat(log(ALERTMANAGER)).containsExactly("SENT Firing (warning) warning", "SENT Firing (page) page");
        assertThat(world.messageEvents).map(MessageEvent::reason).containsOnlyOnce(DeliveryReason.REPLACED);

        world.recover("kv");
        world.advance(90);
        assertThat(log(ALERTMANAGER)).endsWith("SENT Resolved resolved");
    }

    @Test
    void aPageThatEndsWhileItsIncidentStaysOpenIsLoggedAsResolved() {
        IncidentCondition outage = Trouble.firing("cluster-not-ready", Severity.PAGE);
        world.fire("kv", Trouble.BREACH, outage);
        world.advance(30);
        world.fire("kv", outage);
        world.advance(30);

        assertThat(log(ALERTMANAGER)).endsWith("SENT Resolved resolved");
    }

    @Test
    void aReminderAndANewRoutingKeySayWhy() {
        world.configure(
                world.slack.config().withTiming(Duration.ZERO, Duration.ofMinutes(5)), world.pagerDuty.config());
        world.fire("kv", Trouble.OUTAGE);
        world.advance(310);
        world.pagerDuty.routingKey = "b".repeat(32);
        world.advance(70);

        assertThat(log(SLACK)).containsExactly("SENT Firing (page) page", "SENT Reminder (page) reminder");
        assertThat(log(PAGER)).last().asString().endsWith("new-destination");
    }

    @Test
    void aFaultWithinAWindowIsSkippedForTheReceiversThatWouldGetIt() {
        world.fire("kv", Trouble.planned(Trouble.WARNING));
        world.advance(30);
        world.recover("kv");
        world.advance(30);

        assertThat(log(SLACK))
                .containsExactly("HELD Firing (warning) maintenance", "SKIPPED Firing (warning) maintenance");
        assertThat(log(PAGER)).isEmpty();
    }

    @Test
    void aFaultThatOutlastsItsWindowIsNotSkipped() {
        world.fire("kv", Trouble.planned(Trouble.OUTAGE));
        world.advance(30);
        world.fire("kv", Trouble.OUTAGE);
        world.advance(30);

        assertThat(log(PAGER)).containsExactly("HELD Firing (page) maintenance", "SENT Firing (page) page");
    }

    @Test
    void anAbsenceThatOpensNoIncidentIsShownAndSkipped() {
        Instant now = world.time.wall();
        Verdict pending = new Verdict(
                "kv",
                Concern.MEMBER,
                "member-down",
                "m2",
                VerdictState.PENDING,
                VerdictState.OK,
                Severity.WARNING,
                now,
                now,
                "member-down",
                Map.of());
        WaitResult waiting = WaitResult.of(pending).withheld(WaitResult.Reason.ABSENCE, now.plusSeconds(120));
        world.agent().dispatcher().update(new WaitResults("kv", List.of(waiting)));
        world.advance(30);

        assertThat(world.agent().activity.waiting("kv"))
                .containsExactly(new WaitingMessage(
                        null, "Firing (warning)", pending.topic(), "absence-period", now.plusSeconds(120)));

        world.agent().dispatcher().update(WaitResults.none("kv"));
        world.advance(30);

        assertThat(log(SLACK))
                .containsExactly("HELD Firing (warning) absence-period", "SKIPPED Firing (warning) absence-period");
        assertThat(log(PAGER)).isEmpty();
    }

    @Test
    void aRestartedAgentRecordsNoHoldASecondTime() {
        stopMember();
        world.advance(30);
        world.restart(world.agent());
        world.advance(30);

        assertThat(timeline("kv-1", SLACK)).hasSize(1);
    }

    @Test
    void aStandbyThatCannotReachAlertmanagerAddsNoFailureToTheTimeline() {
        world = new Simulation(2, "kv");
        ReceiverConfig alertmanager = world.alertmanager.config();
        world.configure(alertmanager);
        world.alertmanager.mode = ModelReceiver.Mode.UNAVAILABLE;
        world.fire("kv", Trouble.OUTAGE);
        world.advance(20);

        assertThat(log(ALERTMANAGER)).containsExactly("FAILED Firing (page) page", "FAILED Firing (page) page");
        assertThat(timeline(world.open.get("kv").id(), ALERTMANAGER)).hasSize(1);
    }

    @CanIgnoreReturnValue
    private IncidentDraft stopMember() {
        IncidentDraft draft = new IncidentDraft(world);
        draft.publish(
                Severity.WARNING,
                List.of(new IncidentCondition("member-down", "m2", Severity.WARNING, draft.openedAt, true, null)),
                List.of(Trouble.cause("member-stopped", "Start it.")),
                new Impact(Impact.Service.SERVING, Map.of("m2", "down")));
        return draft;
    }

    /** What the default log has of {@code kv} at this receiver. */
    private List<String> log(String receiver) {
        return world.messageEvents.stream()
                .filter(each -> each.cluster().equals("kv") && each.receiver().equals(receiver))
                .filter(each -> !each.reason().onlyRefreshes())
                .map(each -> each.outcome() + " " + each.status() + " "
                        + each.reason().key())
                .toList();
    }

    private List<String> timeline(String incident, String receiver) {
        return world.agent().activity.eventsOf(incident).stream()
                .filter(each -> each.subject().equals(receiver))
                .map(MessageRecordTest::describe)
                .toList();
    }

    private static String describe(IncidentEvent event) {
        return event.kind() + " " + event.detail() + " " + event.reason();
    }
}
