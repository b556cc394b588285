package io.quorumwatch.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Action;
import io.quorumwatch.bus.FirstStep;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Impact.Service;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.IncidentFact;
import io.quorumwatch.bus.Likelihood;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** After the first message about the failed member m2, a person hears only what changes their work. */
@Tag("simulation")
class StepNewsTest {

    private static final List<String> M2 = List.of("m2");
    private static final FirstStep CHECK_PROCESS =
            step("Check its process.", Action.of(Action.Kind.INSPECT, M2, Action.Aspect.PROCESS));
    private static final FirstStep START = step("Start it.", Action.of(Action.Kind.START, M2));

    private final Simulation world = new Simulation(1, "kv");
    private final IncidentDraft incident = new IncidentDraft(world);
    private final List<IncidentCondition> conditions = new ArrayList<>(
            List.of(new IncidentCondition("member-down", "m2", Severity.PAGE, incident.openedAt, true, null)));

    private List<IncidentFact> facts = List.of();
    private Map<String, String> failing = Map.of("m2", "down");

    @BeforeEach
    void sendTheFirstMessage() {
        publish("member-frozen", CHECK_PROCESS);
        assertThat(world.slack.messages).hasSize(1);
    }

    @Test
    void aPagesFirstActionIsSentAtOnceAndAnotherOnlyWhenItHasLasted() {
        publish("member-never-joined", START, 1);
        assertThat(world.slack.messages).hasSize(2);

        publish(
                "member-never-joined",
                step("Grow its disk.", Action.of(Action.Kind.REPAIR, M2, Action.Aspect.DISK)),
                29);
        assertThat(world.slack.messages).hasSize(2);
        world.advance(3);
        assertThat(world.slack.last().json().encode()).contains("Grow its disk.");
    }

    @Test
    void fencingDoesNotWaitLikeOtherSteps() {
        publish("member-stopped", START);
        publish("split-brain", step("Stop it.", Action.of(Action.Kind.STOP, M2)), 12);

        assertThat(world.slack.last().json().encode()).contains("Stop it.");
    }

    @ParameterizedTest
    @CsvSource({"m2, true, 2, 2", "m2, false, 2, 3", "m3, false, 3, 3"})
    void aRestartIsWithdrawnUnlessItsReaderHasJustCarriedItOut(String lost, boolean restarted, int atOnce, int later) {
        publish("member-frozen", step("Restart it.", Action.of(Action.Kind.RESTART, M2)));

        facts = List.of(
                new IncidentFact(IncidentFact.Kind.LINK_DOWN, List.of("m1"), List.of(lost), world.time.wall(), null));
        publish("member-frozen", CHECK_PROCESS, 1);
        assertThat(world.slack.messages).hasSize(atOnce);

        if (restarted) {
            facts = List.of(new IncidentFact(IncidentFact.Kind.RESTARTED, M2, List.of(), world.time.wall(), null));
        }
        publish("member-frozen", CHECK_PROCESS, 4);
        assertThat(world.slack.messages).hasSize(later);
    }

    @Test
    void aStopIsWithdrawnOnceTheRestartedMemberServesAndNotBefore() {
        publish("member-frozen", step("Power it off.", Action.of(Action.Kind.STOP, M2)));
        facts = List.of(new IncidentFact(IncidentFact.Kind.RESTARTED, M2, List.of(), world.time.wall(), null));
        publish("member-frozen", CHECK_PROCESS, 40);
        failing = Map.of("m2", "starting");
        publish("member-frozen", CHECK_PROCESS);
        assertThat(world.slack.messages).hasSize(2);

        failing = Map.of();
        publish("member-frozen", CHECK_PROCESS, 1);
        assertThat(world.slack.messages).hasSize(3);
        assertThat(world.messageEvents).map(MessageEvent::reason).contains(NewsRow.STEP_WITHDRAWN);
    }

    @Test
    void aStopIsWithdrawnAtOnceIfTheMemberRestartedWithoutFailing() {
        publish("member-frozen", step("Power it off.", Action.of(Action.Kind.STOP, M2)));
        facts = List.of(new IncidentFact(IncidentFact.Kind.RESTARTED, M2, List.of(), world.time.wall(), null));
        failing = Map.of();
        publish("member-frozen", CHECK_PROCESS, 1);

        assertThat(world.slack.messages).hasSize(3);
    }

    @Test
    void aStopIsNotWithdrawnWhileItsMemberMayLeadBesideAnother() {
        publish("member-frozen", step("Power it off.", Action.of(Action.Kind.STOP, M2)));
        failing = Map.of();

        // The successor's next scrape can be a long interval away.
        facts = afterFailover("m2");
        publish("member-frozen", CHECK_PROCESS);
        facts = afterFailover("m1", "m2");
        publish("member-frozen", CHECK_PROCESS);
        assertThat(world.slack.messages).hasSize(2);

        facts = afterFailover("m1");
        publish("member-frozen", CHECK_PROCESS, 1);
        assertThat(world.slack.messages).hasSize(3);
        assertThat(world.messageEvents).map(MessageEvent::reason).contains(NewsRow.STEP_WITHDRAWN);
    }

    @Test
    void theWithdrawalOfAStopWaitsForTheRoleOfAMemberThatRespondsAgain() {
        publish("member-frozen", step("Power it off.", Action.of(Action.Kind.STOP, M2)));

        facts = afterFailover("m1");
        failing = Map.of("m2", "starting");
        publish("member-frozen", CHECK_PROCESS);
        assertThat(world.slack.messages).hasSize(2);

        failing = Map.of("m2", "lagging");
        publish("member-frozen", CHECK_PROCESS, 1);
        assertThat(world.slack.messages).hasSize(3);
    }

    @Test
    void aStopIsWithdrawnAtOnceIfItsMemberIsTheOnlyLeaderLeft() {
        publish("member-frozen", step("Power it off.", Action.of(Action.Kind.STOP, M2)));

        facts = new ArrayList<>(afterFailover("m2"));
        facts.add(IncidentFact.of(IncidentFact.Kind.REFUSING, List.of("m1")));
        failing = Map.of();
        publish("member-frozen", CHECK_PROCESS, 1);

        assertThat(world.slack.messages).hasSize(3);
    }

    @Test
    void aStopOfTheOtherLeaderReplacesAStopAtOnce() {
        facts = afterFailover("m1", "m2");
        publish("member-frozen", step("Stop m2.", Action.of(Action.Kind.STOP, M2)));

        publish("member-frozen", step("Stop m1.", Action.of(Action.Kind.STOP, List.of("m1"))), 1);

        assertThat(world.slack.last().json().encode()).contains("Stop m1.");
    }

    /** The facts once m1 has replaced the unreachable m2, with the members that claim to lead now. */
    private List<IncidentFact> afterFailover(String... leaders) {
        return List.of(
                IncidentFact.of(IncidentFact.Kind.LEADING, List.of(leaders)),
                IncidentFact.of(IncidentFact.Kind.WAS_UNREACHABLE, M2),
                new IncidentFact(IncidentFact.Kind.LEADER_CHANGED, M2, List.of("m1"), incident.openedAt, null));
    }

    @Test
    void aConditionWithoutAVerdictKeepsItsStepAndHoldsBackNoOtherNews() {
        publish("member-frozen", step("Restart it.", Action.of(Action.Kind.RESTART, M2)));
        facts = List.of(new IncidentFact(IncidentFact.Kind.NOT_EVALUATED, List.of(), List.of(), null, "member-down"));
        publish("member-frozen", CHECK_PROCESS);
        assertThat(world.slack.messages).hasSize(2);

        conditions.add(new IncidentCondition("history-lost", "m2", Severity.PAGE, incident.openedAt, true, null));
        publish("member-frozen", CHECK_PROCESS, 12);
        assertThat(world.slack.last().json().encode()).contains("without some of its committed data");
    }

    @Test
    void anotherDiagnosisWithAnotherInspectionIsNoNews() {
        publish("member-starved", step("Check its CPU.", Action.of(Action.Kind.INSPECT, M2, Action.Aspect.CPU)));

        assertThat(world.slack.messages).hasSize(1);
    }

    @Test
    void aNewActionIsNewsButItsWordingIsNot() {
        publish("member-stopped", START);
        publish("member-stopped", step("Start m2 again.", Action.of(Action.Kind.START, M2)));

        assertThat(world.slack.messages).hasSize(2);
        assertThat(world.slack.last().json().encode()).contains("Start it.");
    }

    @Test
    void theNextCommandOfAProcedureIsNewsOnlyIfItsReaderDoesNotRunIt() {
        FirstStep disarm = step("Disarm it.", new Action(Action.Kind.RUN, M2, 1, List.of(), "disarm", false, false));
        publish("member-frozen", disarm, 6);
        publish("member-frozen", CHECK_PROCESS);
        assertThat(world.slack.messages).hasSize(1);

        publish("member-frozen", disarm, 12);
        assertThat(world.slack.last().json().encode()).contains("Disarm it.");
    }

    @Test
    void aStepThatARestartedAgentWithholdsForAWhileIsNoNews() {
        publish("member-stopped", START);

        world.restart(world.agent());
        publish("member-stopped", null);
        publish("member-stopped", START);

        assertThat(world.slack.messages).hasSize(2);
    }

    @Test
    void aLossOfDataIsNewsAndIsRepeatedWhileItsConditionRecovers() {
        conditions.add(new IncidentCondition("history-lost", "m2", Severity.PAGE, incident.openedAt, true, null));
        publish("member-frozen", CHECK_PROCESS);
        assertThat(world.slack.messages).hasSize(2);
        assertThat(world.slack.last().json().encode()).contains("without some of its committed data");

        conditions.set(
                1,
                new IncidentCondition("history-lost", "m2", Severity.PAGE, incident.openedAt, true, null, false, true));
        publish("member-stopped", START);

        assertThat(world.slack.messages).hasSize(3);
        assertThat(world.slack.last().json().encode()).contains("without some of its committed data", "Start it.");
    }

    private static FirstStep step(String text, Action action) {
        return new FirstStep(text, false, false, List.of(action), List.of());
    }

    /** Then waits for longer than any news does. */
    private void publish(String key, FirstStep step) {
        publish(key, step, 130);
    }

    private void publish(String key, FirstStep step, int seconds) {
        RankedCause cause = new RankedCause(
                key,
                Likelihood.VERY_LIKELY,
                M2,
                List.of(),
                List.of(),
                List.of(),
                "See the procedure.",
                List.of("member-down"),
                false,
                "m2 is away",
                step != null
                        && step.actions().stream()
                                .anyMatch(action -> action.restarts() || action.kind() == Action.Kind.STOP),
                false,
                List.of(),
                true,
                step);
        incident.facts = facts;
        incident.publish(
                Severity.PAGE,
                List.copyOf(conditions),
                List.of(cause),
                new Impact(Service.SERVING, failing, new Impact.Voters(3, 2, 2)));
        world.advance(seconds);
    }
}
