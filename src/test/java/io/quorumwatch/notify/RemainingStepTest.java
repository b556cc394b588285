package io.quorumwatch.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Action;
import io.quorumwatch.bus.FirstStep;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.IncidentFact;
import io.quorumwatch.bus.Likelihood;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Severity;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What people get when the member that a step names has returned, and the incident stays open. */
@Tag("simulation")
class RemainingStepTest {

    private final Simulation world = new Simulation(1, "kv");
    private final IncidentDraft incident = new IncidentDraft(world);

    @ParameterizedTest
    @EnumSource(names = {"WARNING", "PAGE"})
    void chatGetsTheStepForTheMemberThatIsStillDownAndThePagerNothing(Severity severity) {
        stopped(severity, 200, "m5");
        stopped(severity, 30, "m1", "m5");
        int sent = world.slack.messages.size();
        int paged = world.pagerDuty.messages.size();
        assertThat(world.slack.last().json().encode()).contains("Start m1.");

        stopped(severity, 60, "m5");
        assertThat(world.pagerDuty.messages).hasSize(paged);
        world.advance(600);

        assertThat(world.slack.messages).hasSize(sent + 1);
        assertThat(world.slack.last().json().encode()).contains("Start m5.").doesNotContain("Start m1.");
    }

    @Test
    void membersThatReturnTogetherNeedOnlyTheResolution() {
        stopped(Severity.WARNING, 200, "m1", "m5");
        stopped(Severity.WARNING, 20, "m5");
        world.recover("kv");
        world.advance(60);

        assertThat(world.slack.news()).containsExactly("kv warning", "kv resolved");
    }

    @Test
    void theNextMemberOfARolloutIsNoStepThatRemains() {
        stopped(Severity.WARNING, 200, "m1");
        stopped(Severity.WARNING, 120, "m2");

        assertThat(world.slack.messages).hasSize(1);
    }

    @Test
    void anOutageThatOutlastsTheReturnOfItsMemberGetsEvenAGuess() {
        stopped(Impact.Service.NOT_SERVING, Severity.PAGE, 20, "m1");
        FirstStep step = new FirstStep("Check the network.", false, false, List.of(), List.of());
        RankedCause guess = cause("network-partition", List.of(), "leader-absent", false, step);
        IncidentCondition absent =
                new IncidentCondition("leader-absent", null, Severity.PAGE, incident.openedAt, true, null);

        publish(Severity.PAGE, List.of(absent), guess, new Impact(Impact.Service.NOT_SERVING, Map.of()), List.of());
        world.advance(60);

        assertThat(world.slack.last().json().encode()).contains("Check the network.");
    }

    private void stopped(Severity severity, int seconds, String... names) {
        stopped(Impact.Service.SERVING, severity, seconds, names);
    }

    private void stopped(Impact.Service service, Severity severity, int seconds, String... names) {
        List<String> members = List.of(names);
        FirstStep step = new FirstStep(
                "Start " + names[0] + ".", false, false, List.of(Action.of(Action.Kind.START, members)), List.of());
        publish(
                severity,
                members.stream()
                        .map(member ->
                                new IncidentCondition("member-down", member, severity, incident.openedAt, true, null))
                        .toList(),
                cause("member-stopped", members, "member-down", true, step),
                new Impact(service, members.stream().collect(Collectors.toMap(name -> name, name -> "down"))),
                List.of(IncidentFact.of(IncidentFact.Kind.REFUSING, members)));
        world.advance(seconds);
    }

    private static RankedCause cause(
            String key, List<String> members, String explains, boolean proven, FirstStep step) {
        return new RankedCause(
                key,
                proven ? Likelihood.VERY_LIKELY : Likelihood.LIKELY,
                members,
                List.of(),
                List.of(),
                List.of(),
                step.text(),
                List.of(explains),
                false,
                members + " " + key,
                false,
                false,
                List.of(),
                proven,
                step);
    }

    private void publish(
            Severity severity,
            List<IncidentCondition> conditions,
            RankedCause cause,
            Impact impact,
            List<IncidentFact> facts) {
        incident.facts = facts;
        incident.publish(severity, conditions, List.of(cause), impact);
    }
}
