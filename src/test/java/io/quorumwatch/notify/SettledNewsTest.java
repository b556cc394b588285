package io.quorumwatch.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Action;
import io.quorumwatch.bus.FirstStep;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Impact.Service;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Situation;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Chat gets no statement that is likely to change back within seconds, and no page waits for that. */
@Tag("simulation")
class SettledNewsTest {

    private static final String CONDITION = "member-not-serving";
    private static final List<String> M2 = List.of("m2");

    private static final Situation READ_LOG =
            situation("unknown", null, Action.of(Action.Kind.INSPECT, M2, Action.Aspect.LOG));
    private static final Situation CHECK_DISK = situation(
            "disk-slow", "disk writes on m2 are slow", Action.of(Action.Kind.INSPECT, M2, Action.Aspect.DISK));
    private static final Situation RESTART =
            situation("member-frozen", "m2 is unresponsive", Action.of(Action.Kind.RESTART, M2));

    private final Simulation world = new Simulation(1, "kv");
    private final IncidentDraft incident = new IncidentDraft(world);

    private Severity severity = Severity.PAGE;
    private Service service = Service.NOT_SERVING;
    private Map<String, String> failing = Map.of("m2", "lagging");

    @Test
    void aStopDuringAPageIsSentOnlyOnceItHasLasted() {
        publish(READ_LOG, 20);
        publish(stopped("m1"), 5);
        publish(READ_LOG, 60);
        assertThat(world.slack.messages).hasSize(1);

        publish(stopped("m1"), 9);
        assertThat(world.slack.messages).hasSize(1);
        world.advance(2);
        assertThat(latest()).contains("m1 has stopped");
    }

    @Test
    void aStopThatBeginsAnOutageIsSentAtOnce() {
        service = Service.SERVING;
        publish(READ_LOG, 20);

        service = Service.NOT_SERVING;
        publish(stopped("m1"), 1);

        assertThat(latest()).contains("kv is down: m1 has stopped");
    }

    @Test
    void aStopWithdrawsARestartOfAnotherMemberAtOnce() {
        publish(RESTART, 20);
        publish(stopped("m1"), 1);

        assertThat(latest()).contains("m1 has stopped");
    }

    @Test
    void membersThatStopInTurnHoldNewsOnlyForAWhile() {
        publish(READ_LOG, 20);
        for (int turn = 0; turn < 10; turn++) {
            publish(stopped(turn % 2 == 0 ? "m0" : "m1"), 4);
        }

        assertThat(latest()).contains("has stopped");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDoubtAboutAnOutageIsSentOnlyOnceItHasLasted(boolean lasts) {
        publish(RESTART, 20);
        service = Service.UNKNOWN;
        publish(READ_LOG, 9);
        assertThat(world.slack.messages).hasSize(1);

        service = lasts ? Service.UNKNOWN : Service.SERVING;
        publish(READ_LOG, 2);

        assertThat(world.slack.messages).hasSize(2);
        assertThat(latest()).contains(lasts ? "kv may not be serving" : "kv is serving");
    }

    @Test
    void aFirstWarningWaitsUntilAFaultShowsAndThenNoLonger() {
        severity = Severity.WARNING;
        service = Service.SERVING;
        failing = Map.of();
        publish(READ_LOG, 60);
        assertThat(world.slack.messages).isEmpty();
        assertThat(world.webhook.messages).hasSize(1);

        failing = Map.of("m2", "lagging");
        publish(READ_LOG, 1);

        assertThat(latest()).contains("m2 is lagging");
    }

    @Test
    void aPageIsSentEvenIfNoFaultShows() {
        service = Service.SERVING;
        failing = Map.of();
        publish(READ_LOG, 1);

        assertThat(world.slack.messages).hasSize(1);
    }

    @Test
    void theFirstProvenCauseFollowsAStepThatOnlySaidToReadALog() {
        publish(READ_LOG, 20);
        publish(CHECK_DISK, 12);
        assertThat(latest()).contains("disk writes on m2 are slow");

        publish(
                situation("disk-stalled", "m2 is stalled", Action.of(Action.Kind.INSPECT, M2, Action.Aspect.DISK)),
                130);
        assertThat(world.slack.messages).hasSize(2);
    }

    private String latest() {
        return world.slack.last().json().getString("text");
    }

    private static Situation stopped(String member) {
        return situation("member-stopped", member + " has stopped", Action.of(Action.Kind.START, List.of(member)));
    }

    /** One with a title is proven. */
    private static Situation situation(String cause, @Nullable String title, Action action) {
        return new Situation(
                cause,
                cause,
                action.members(),
                List.of("cluster-not-ready", CONDITION),
                title,
                null,
                "Do it.",
                new FirstStep("Do it.", action.restarts(), false, List.of(action), List.of()),
                List.of(),
                title != null,
                action.restarts(),
                false);
    }

    private void publish(Situation situation, int seconds) {
        incident.situations = List.of(situation);
        incident.publish(
                severity,
                List.of(new IncidentCondition(CONDITION, "m2", severity, incident.openedAt, true, null)),
                List.of(Trouble.cause("unknown", "Do it.")),
                new Impact(service, failing));
        world.advance(seconds);
    }
}
