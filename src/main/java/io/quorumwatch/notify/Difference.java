package io.quorumwatch.notify;

import io.quorumwatch.bus.Severity;
import io.quorumwatch.catalogue.runbook.Cause;
import io.quorumwatch.config.ClusterConfig;

/** One statement in which an alert differs from the receiver's latest message, with what the {@link NewsRow}s ask about it. Pure. */
record Difference(NewsRule rule, Alert alert, Statement kind, String key) {

    private static final String GENERAL_STEP = Statement.FIRST_STEP.key(Cause.UNKNOWN);

    News news() {
        return alert.news();
    }

    boolean begins(Statement other) {
        return kind == other && begins();
    }

    boolean begins() {
        return news().current().contains(key);
    }

    boolean ends(Statement other) {
        return kind == other && !begins();
    }

    /** Whether it begins after the first message. Until then, the severity decides when that is sent. */
    boolean follows(Statement other) {
        return begins(other) && !isFirst();
    }

    boolean isFirst() {
        return news().latest().isEmpty();
    }

    /** Whether a recent message has made the statement. */
    boolean returns() {
        return news().earlier().contains(key);
    }

    boolean pages() {
        return news().current().contains(Statement.SEVERITY.key(Severity.PAGE.word()));
    }

    boolean forPeople() {
        return rule.forPeople();
    }

    boolean isRoutine() {
        return begins() && news().current().contains(Statement.ROUTINE.key(key));
    }

    boolean explainsKnownFault() {
        return Statement.OF_DIAGNOSIS.contains(kind)
                && forPeople()
                && !isFirst()
                && alert.content().at().isBefore(alert.firedAt().plus(NewsRule.LATER_FAULT));
    }

    /** Whether the latest message made no statement of this kind, and the alert pages. */
    boolean isFirstOfPage() {
        return pages() && !news().lastSaid(kind);
    }

    /** A person who has read "may not be serving" is waiting for the answer, so for them only a stated outage counts. */
    boolean changesKnownOutage() {
        return news().lastSaid(forPeople() ? Statement.OUTAGE : Statement.NOT_PROVEN);
    }

    /** Whether nothing gathers with a warning: the receiver groups changes by itself, or the agent reports its own failure. */
    boolean needsNoGathering() {
        return !isFirst() || rule.everyChange() || alert.cluster().equals(ClusterConfig.AGENT);
    }

    boolean hasOnlyRecoveringSymptoms() {
        return alert.content().conditions().stream()
                .noneMatch(each -> each.firing() && (each.flapping() || !each.recovering()));
    }

    /** A cause that returns does not count while it is all that an outage's reader could act on. */
    boolean isRecurrence() {
        if (begins(Statement.CAUSE)) {
            return returns() && !(news().stillSays(Statement.OUTAGE) && !news().lastSaid(Statement.CAUSE));
        }
        if (begins(Statement.NOT_PROVEN)) {
            return forPeople() && !isFirst() && returns();
        }
        return returns() && (follows(Statement.MEMBER) || follows(Statement.UNEXPLAINED) || follows(Statement.ACTION));
    }

    /** A page that could only say "is down", or a step that only said to read a log, has given the person nothing to work on yet. */
    boolean replacesGeneralStep() {
        return (begins(Statement.FIRST_STEP)
                        && news().stillSays(Statement.OUTAGE)
                        && news().latest().contains(GENERAL_STEP))
                || (ends(Statement.LOG_STEP) && SituationStatements.hasFirstProvenCause(news()));
    }

    boolean comesWithFurtherFault() {
        return news().adds(Statement.MEMBER) || (pages() && news().adds(Statement.CAUSE));
    }

    /** Whether the member of the previous step has returned, and the step that remains wakes nobody. */
    boolean leavesQuietStep() {
        Severity quietUpTo = rule.quietUpTo();
        return ends(Statement.AWAITED)
                && quietUpTo != null
                && alert.severity().compareTo(quietUpTo) <= 0
                && SituationStatements.leavesAnotherStep(key, news());
    }

    /** Whether the outage is no longer proven, but neither is service. */
    boolean losesSightOfOutage() {
        return ends(Statement.OUTAGE) && news().stillSays(Statement.NOT_PROVEN);
    }

    /** A fall from critical to a page changes nothing for a person. */
    boolean lowersSeverity() {
        return ends(Statement.PAGE)
                || (ends(Statement.SEVERITY)
                        && !(forPeople() && key.equals(Statement.SEVERITY.key(Severity.CRITICAL.word()))));
    }

    boolean leavesNothingToDo() {
        return news().current().contains(GENERAL_STEP);
    }
}
