package io.quorumwatch.notify;

import io.quorumwatch.bus.Action;
import io.quorumwatch.bus.FirstStep;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.incident.summary.IncidentSummary;
import io.quorumwatch.incident.summary.MessageComposer;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

/** What a message asks of a person, as {@link Statement}s. They follow from the step's actions, so that its wording is never news. */
final class StepStatements {

    private static final Set<Statement> OF_THE_STEP =
            Set.of(Statement.FIRST_STEP, Statement.ACTION, Statement.DISRUPTIVE_STEP);

    private StepStatements() {}

    /**
     * Returns the statements that a person gets.
     *
     * @param made those that a program gets
     * @param known those of the latest message
     */
    static Set<String> of(IncidentSummary summary, Set<String> made, Set<String> known) {
        MessageComposer message = new MessageComposer(summary);
        RankedCause cause = message.urgentCause();
        FirstStep step = cause.firstStep();
        Set<String> keys = new HashSet<>(made);
        if (step != null) {
            keys.removeIf(StepStatements::isOfStep);
            keys.add(Statement.FIRST_STEP.key(cause.cause()));
            if (cause.disruptive() && !step.refused()) {
                keys.add(Statement.DISRUPTIVE_STEP.key(cause.cause() + " " + cause.subjects()));
            }
            actions(cause, step).map(Statement.ACTION::key).forEach(keys::add);
        } else if (known.contains(Statement.FIRST_STEP.key(cause.cause()))) {
            // A restarted agent withholds the step until it has seen its evidence again.
            known.stream().filter(StepStatements::isOfStep).forEach(keys::add);
        } else {
            undeclared(cause).map(Statement.ACTION::key).forEach(keys::add);
        }
        message.dataConditions().map(Statement.DATA::key).forEach(keys::add);
        return keys;
    }

    /** Whether the key is about the step, and not about the cluster. */
    static boolean isOfStep(String key) {
        Statement kind = Statement.kindOf(key);
        return kind != null && OF_THE_STEP.contains(kind);
    }

    private static Stream<String> actions(RankedCause cause, FirstStep step) {
        return step.actions().isEmpty()
                ? undeclared(cause)
                : step.actions().stream().flatMap(StepStatements::describe);
    }

    /** The steps of users and of older agents declare no actions, so that of each proven cause may be a new one. */
    private static Stream<String> undeclared(RankedCause cause) {
        return cause.proven() && !cause.recovered() ? Stream.of(cause.cause()) : Stream.empty();
    }

    /** One for each member, so that what remains of an action is not new. */
    private static Stream<String> describe(Action action) {
        if (action.kind() == Action.Kind.INSPECT || action.kind() == Action.Kind.WAIT) {
            return Stream.empty();
        }
        String what = action.kind().word() + " " + (action.command() == null ? action.aspects() : action.command());
        return action.members().isEmpty()
                ? Stream.of(what)
                : action.members().stream().map(member -> what + " " + member);
    }
}
