package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Action;
import io.quorumwatch.bus.FirstStep;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentState;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Situation;
import io.quorumwatch.restart.RestartAdvice;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What holds for every step that a message can show. */
public final class StepPromise {

    private static final Pattern WAIT = Pattern.compile("\\bWait\\b|(?i:first|and|then|so|,) wait\\b");

    private StepPromise() {}

    /** No step orders a refused restart, and a procedure marks a restart as refused only if it is. */
    public static void agreesWithAdvice(Incident incident, String member, RestartAdvice advice) {
        steps(incident).forEach(step -> {
            Predicate<Action> restartsIt =
                    action -> action.restarts() && action.members().equals(List.of(member));
            if (!advice.safe()) {
                assertThat(step.actions())
                        .as("%s at %s: %s", step.text(), incident.at(), advice.explanation())
                        .noneMatch(restartsIt);
            }
            // The first evaluation can precede verdicts of the same instant, and then refuses for lack of them.
            assertThat(step.then())
                    .filteredOn(restartsIt.and(action -> !advice.safe() || incident.state() != IncidentState.OPENED))
                    .as("%s at %s: %s", member, incident.at(), advice.explanation())
                    .allMatch(action -> action.refused() != advice.safe());
        });
    }

    public static void neverWaitsInAnOutage(Incident incident) {
        if (incident.impact() != null && incident.impact().service() == Impact.Service.NOT_SERVING) {
            steps(incident).forEach(step -> assertThat(step.text()).doesNotContainPattern(WAIT));
        }
    }

    private static Stream<FirstStep> steps(Incident incident) {
        return Stream.concat(
                        incident.situations().stream().map(Situation::firstStep),
                        incident.causes().stream().map(RankedCause::firstStep))
                .filter(step -> step != null && !incident.resolved());
    }
}
