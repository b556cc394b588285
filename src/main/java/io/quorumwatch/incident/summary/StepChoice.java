package io.quorumwatch.incident.summary;

import io.quorumwatch.bus.FirstStep;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.incident.diagnosis.Cause;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Orders the steps of an incident's causes. A message shows only the first. */
record StepChoice(IncidentSummary summary) {

    private enum Urgency {
        /** A second leader loses writes for as long as it runs. */
        FENCING,
        /** Starting a member can overwrite the only good copy. */
        PROTECTS_DATA,
        /** A member that is started cannot serve without it. */
        RESTORES_DEPENDENCY,
        /** It says what the other way to restore service would lose, which a plain start does not. */
        COSTLY_CHOICE,
        RESTORES_SERVICE,
        FAULT,
        GUESS,
        /** It explains no outage, page or absence, while another cause does. */
        SIDE_SYMPTOM,
        ENDED
    }

    /** The causes, the one to act on first. Equally urgent ones keep their rank. */
    List<RankedCause> ordered() {
        return Stream.concat(Stream.of(summary.cause()), summary.causes().stream())
                .distinct()
                .sorted(Comparator.comparing(this::urgency))
                .toList();
    }

    boolean fences(RankedCause cause) {
        return !cause.guessed()
                && !cause.recovered()
                && (cause.cause().equals("split-brain")
                        || explains(cause, Condition.SPLIT_BRAIN_RISK)
                        || (!cause.proven() && explains(cause, Condition.LEADER_MULTIPLE)));
    }

    private boolean explains(RankedCause cause, Condition condition) {
        return symptomsOf(cause).anyMatch(each -> each.condition().equals(condition.key()));
    }

    /** A standing warning, such as an expiry, must not hide the step for a member that has just failed. */
    private boolean isChoreBesideFault(RankedCause cause) {
        return !summary.mayStopService(cause)
                && (!cause.equals(summary.cause())
                        || summary.causes().stream().anyMatch(other -> explains(other, Condition.MEMBER_DOWN)));
    }

    /** What the agent cannot see explains no outage that is proven all the same. */
    private boolean isOfAgentInOutage(RankedCause cause) {
        return summary.service() == Impact.Service.NOT_SERVING && cause.cause().equals(Cause.WATCHER_CUT_OFF);
    }

    private boolean pages(RankedCause cause) {
        return symptomsOf(cause).anyMatch(each -> each.severity().pages());
    }

    private Stream<IncidentCondition> symptomsOf(RankedCause cause) {
        return summary.symptoms().stream().filter(each -> cause.explains().contains(each.condition()));
    }

    private static Urgency ofRestoring(FirstStep step) {
        if (step.actions().stream().anyMatch(action -> !action.aspects().isEmpty())) {
            return Urgency.RESTORES_DEPENDENCY;
        }
        return step.then().stream()
                        .anyMatch(action ->
                                action.losesWrites() && !action.members().isEmpty())
                ? Urgency.COSTLY_CHOICE
                : Urgency.RESTORES_SERVICE;
    }

    /** Lost entries need this step, even if their cause is only a guess or has ended. */
    private boolean limitsLoss(@Nullable FirstStep step) {
        return step != null
                && step.actions().stream().anyMatch(action -> "backup".equals(action.command()))
                && summary.incident().conditions().stream()
                        .anyMatch(each -> each.firing() && each.condition().equals(Condition.HISTORY_REWRITTEN.key()));
    }

    private Urgency urgency(RankedCause cause) {
        FirstStep step = cause.firstStep();
        if (!fences(cause) && limitsLoss(step)) {
            return Urgency.PROTECTS_DATA;
        } else if (cause.recovered()) {
            return Urgency.ENDED;
        } else if (fences(cause)) {
            return Urgency.FENCING;
        } else if (cause.cause().equals(Condition.OUTAGES_REPEATED.key())
                || !summary.mayExplainImpact(cause)
                || isOfAgentInOutage(cause)) {
            return Urgency.SIDE_SYMPTOM;
        } else if (cause.guessed()) {
            return Urgency.GUESS;
        } else if (cause.equals(summary.cause()) && cause.explains().stream().anyMatch(summary::threatensData)) {
            return Urgency.PROTECTS_DATA;
        } else if (step != null && step.restores()) {
            return ofRestoring(step);
        } else if (!pages(cause) && (pages(summary.cause()) || isChoreBesideFault(cause))) {
            return Urgency.SIDE_SYMPTOM;
        }
        // A restated symptom must not displace a guess at its cause.
        return cause.proven() && summary.stated().contains(cause) ? Urgency.FAULT : Urgency.GUESS;
    }
}
