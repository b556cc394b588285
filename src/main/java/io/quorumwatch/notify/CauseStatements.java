package io.quorumwatch.notify;

import io.quorumwatch.bus.FirstStep;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.catalogue.runbook.Cause;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** What an alert says of its ranked causes. Only a program gets these, in the released events and fields. */
final class CauseStatements {

    private CauseStatements() {}

    /** The causes of the conditions that are notified, the most important first; never empty. Alternative explanations are left out. */
    static List<RankedCause> notified(Incident content) {
        List<RankedCause> causes = content.causes().stream()
                .filter(cause -> !cause.alternative() && !cause.cause().equals(Cause.PLANNED_WORK))
                .filter(cause -> content.conditions().stream()
                        .anyMatch(each -> each.unplanned() && cause.explains().contains(each.condition())))
                .toList();
        return causes.isEmpty() ? List.of(content.firstCause()) : causes;
    }

    /** Returns the statements; {@code known} are those of the latest message. */
    static Set<String> of(Incident content, Set<String> known) {
        Set<String> keys = new HashSet<>();
        for (IncidentCondition each : content.conditions()) {
            if (each.unplanned() && !each.recovering() && !content.causeOf(each).proven()) {
                keys.add(Statement.UNEXPLAINED.key(each.condition()));
            }
        }
        for (RankedCause cause : notified(content)) {
            if (cause.disruptive()) {
                disruptions(cause).map(Statement.DISRUPTIVE_STEP::key).forEach(keys::add);
            }
            if (SituationStatements.awaitsVerdict(cause.explains(), content)) {
                String steps = Statement.DISRUPTIVE_STEP.key(cause.cause() + " ");
                known.stream().filter(key -> key.startsWith(steps)).forEach(keys::add);
            }
            if (cause.proven() && !cause.recovered() && !cause.cause().equals(Cause.PLANNED_WORK)) {
                keys.add(Statement.CAUSE.key(cause.cause()));
                cause.subjects().forEach(subject -> keys.add(Statement.MEMBER.key(subject)));
            }
        }
        return keys;
    }

    private static Stream<String> disruptions(RankedCause cause) {
        FirstStep step = cause.firstStep();
        String what = cause.cause() + " " + cause.subjects() + " " + cause.restarts();
        return step != null && step.refused() ? Stream.of(what) : Stream.of(what, what + " is not refused");
    }
}
