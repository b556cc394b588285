package io.quorumwatch.face.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.HeldBackBy;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.IncidentState;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.config.ReceiverConfig.Kind;
import io.quorumwatch.face.notify.DeliveryGate.Decision;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class IncidentOutboxTest {

    private static final Incident PAGE = Trouble.paging("kv");
    private static final Incident RESOLVED = PAGE.closed(Trouble.START.plusSeconds(30));
    private static final Instant LATER = Trouble.START.plusSeconds(60);
    private static final Incident NEXT_PAGE = new Incident(
            "kv", "kv-2", IncidentState.OPENED, LATER, LATER, null, Severity.PAGE, PAGE.conditions(), PAGE.causes());

    private final FakeGate gate = new FakeGate();

    private static List<String> deliver(Outbox outbox, Incident... changes) {
        Stream.of(changes).forEach(outbox::hear);
        List<String> bodies = new ArrayList<>();
        for (Notification next = outbox.next(LATER); next != null; next = outbox.next(LATER)) {
            bodies.add(next.body());
            outbox.delivered(next, LATER);
        }
        return bodies;
    }

    @ParameterizedTest
    @EnumSource(names = {"WEBHOOK", "SLACK", "PAGERDUTY"})
    void waitingKeepsTheOrderOfAClusterAndBlocksNoOther(Kind kind) {
        Outbox outbox = Trouble.outbox(kind, gate);
        gate.decisions.put(PAGE.id(), Decision.WAIT);
        assertThat(deliver(outbox, RESOLVED, NEXT_PAGE, Trouble.paging("lab"))).hasSize(1);

        gate.decisions.clear();
        assertThat(deliver(outbox)).hasSize(2);
        assertThat(gate.delivered).containsExactly(Trouble.paging("lab"), RESOLVED, NEXT_PAGE);
    }

    @ParameterizedTest
    @EnumSource(names = {"WEBHOOK", "SLACK", "PAGERDUTY"})
    void resolvesAnIncidentThatAnotherAgentNotified(Kind kind) {
        Outbox outbox = Trouble.outbox(kind, gate);
        gate.decisions.put(PAGE.id(), Decision.SKIP);
        assertThat(deliver(outbox, PAGE)).isEmpty();

        gate.decisions.clear();
        assertThat(deliver(outbox)).isEmpty();
        assertThat(deliver(outbox, RESOLVED)).singleElement().asString().containsIgnoringCase("resolve");
    }

    @Test
    void aChangeDuringTheFirstRequestDoesNotOpenTheIncidentAgain() {
        Outbox outbox = Trouble.outbox(Kind.WEBHOOK, gate);
        outbox.hear(Trouble.opened("kv"));
        Notification inFlight = outbox.next(LATER);
        outbox.hear(PAGE.in(IncidentState.CHANGED));
        outbox.delivered(inFlight, LATER);

        assertThat(states(deliver(outbox))).containsExactly("changed");
    }

    @Test
    void aStandbyDoesNotOpenAnIncidentThatAnotherAgentHasOpened() {
        Outbox outbox = Trouble.outbox(Kind.WEBHOOK, gate);
        gate.decisions.put(PAGE.id(), Decision.WAIT);
        assertThat(deliver(outbox, Trouble.opened("kv"), PAGE.in(IncidentState.CHANGED)))
                .isEmpty();

        gate.decisions.clear();
        gate.deliveredElsewhere.add(Trouble.opened("kv"));
        assertThat(states(deliver(outbox))).containsExactly("changed");
    }

    private static Stream<String> states(List<String> bodies) {
        return bodies.stream().map(body -> new JsonObject(body).getString("state"));
    }

    @Test
    void everyAgentPostsToAlertmanager() {
        gate.decisions.put(PAGE.id(), Decision.SKIP);
        assertThat(deliver(Trouble.outbox(Kind.ALERTMANAGER, gate), PAGE)).hasSize(1);
    }

    @ParameterizedTest
    @EnumSource(names = {"WEBHOOK", "PAGERDUTY"})
    void theDeduplicationKeyDependsOnlyOnTheCluster(Kind kind) {
        assertThat(deliver(Trouble.outbox(kind, gate), RESOLVED, NEXT_PAGE, Trouble.paging("other")))
                .extracting(body -> new JsonObject(body).getString("dedup_key"))
                .containsExactly("quorumwatch/kv", "quorumwatch/kv", "quorumwatch/other");
    }

    @ParameterizedTest
    @EnumSource
    void linksToTheIncidentAndTheRunbook(Kind kind) {
        assertThat(deliver(Trouble.outbox(kind, gate), PAGE))
                .singleElement()
                .asString()
                .contains(
                        "https://watch.test/prefix/#/incidents/kv-1",
                        "https://watch.test/prefix/runbook/kv#quorum-lost");
    }

    @Test
    void pagerDutyIsTriggeredOnlyOnceAnIncidentPages() {
        Outbox outbox = Trouble.outbox(Kind.PAGERDUTY, gate);
        assertThat(deliver(outbox, Trouble.opened("lab"), Trouble.opened("lab").closed(LATER), Trouble.opened("kv")))
                .isEmpty();
        assertThat(deliver(outbox, PAGE.in(IncidentState.CHANGED)))
                .singleElement()
                .asString()
                .contains("\"severity\":\"error\"");
        assertThat(deliver(outbox, Trouble.in("kv", 9, IncidentState.CHANGED))).isEmpty();
        assertThat(deliver(outbox, RESOLVED)).singleElement().asString().contains("\"resolve\"");
    }

    @ParameterizedTest
    @EnumSource
    void inhibitedConditionsDoNotPage(HeldBackBy reason) {
        IncidentCondition inhibited =
                new IncidentCondition("quorum-lost", null, Severity.PAGE, Trouble.START, true, reason);
        assertThat(deliver(Trouble.outbox(Kind.PAGERDUTY, gate), Trouble.in("kv", 0, IncidentState.OPENED, inhibited)))
                .isEmpty();
    }

    @Test
    void slackIsUpdatedOnlyWithNewFacts() {
        Outbox outbox = Trouble.outbox(Kind.SLACK, gate);
        Incident same = Trouble.in("kv", 5, IncidentState.CHANGED, Trouble.firing("quorum-margin", Severity.WARNING));
        assertThat(deliver(outbox, Trouble.opened("kv")))
                .singleElement()
                .asString()
                .contains("Firing (warning): kv");
        assertThat(deliver(outbox, same)).isEmpty();
        assertThat(gate.delivered).endsWith(same);
        assertThat(deliver(outbox, PAGE.in(IncidentState.CHANGED)))
                .singleElement()
                .asString()
                .contains("Updated (page): kv");
    }

    @ParameterizedTest
    @EnumSource(names = {"SEND", "SKIP"})
    void aRejectedResolutionNeverResolvesTheNextIncident(Decision nextPage) {
        Outbox outbox = Trouble.outbox(Kind.PAGERDUTY, gate);
        outbox.hear(RESOLVED);
        outbox.rejected(outbox.next(LATER));
        gate.decisions.put(NEXT_PAGE.id(), nextPage);
        assertThat(deliver(outbox, NEXT_PAGE)).noneMatch(body -> body.contains("\"resolve\""));

        outbox.retryRejected();
        assertThat(deliver(outbox)).isEmpty();
    }
}
