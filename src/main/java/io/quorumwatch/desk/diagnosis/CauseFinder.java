package io.quorumwatch.desk.diagnosis;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.Likelihood;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Topic;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.desk.evidence.CaseFile;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the causes of one incident after the other. While things calm down a cause is gone already; what it was stays known until
 * something goes wrong that it does not explain (decision 0003). Pure.
 */
public final class CauseFinder {

    private final CaseFile file;
    private final KnownCauses known = new KnownCauses();
    private final Aftermath aftermath;

    /** The causes of the open incident as they were found, whatever has come of them since. */
    private List<RankedCause> asFound = List.of();

    /** Until when an agent that has taken an open incident over knows too little to say more of it; null when it has not. */
    private @Nullable Instant resumedUntil;

    /** Members that an agent before this one had found to have failed: they had been there. */
    private Set<String> joinedBefore = Set.of();

    public CauseFinder(CaseFile file) {
        this.file = file;
        aftermath = new Aftermath(file);
    }

    /**
     * The causes of what fires, the likeliest first, then those of what else the incident was; never empty.
     *
     * @param before the open incident; null while there is none
     * @param conditions all conditions of the incident, those included that have calmed
     */
    public List<RankedCause> causes(
            List<Verdict> firing, @Nullable Incident before, Collection<IncidentCondition> conditions, Instant now) {
        return UnstoredData.spare(file, found(firing, before, conditions, now));
    }

    private List<RankedCause> found(
            List<Verdict> firing, @Nullable Incident before, Collection<IncidentCondition> conditions, Instant now) {
        if (before != null && (firing.isEmpty() || (resumedUntil != null && now.isBefore(resumedUntil)))) {
            return before.causes();
        }
        List<Hypothesis> considered = Runbook.consider(file, now);
        considered.removeIf(hypothesis -> hypothesis.cause() == Cause.MEMBER_NEVER_JOINED
                && hypothesis.subject() != null
                && joinedBefore.contains(hypothesis.subject()));
        List<RankedCause> standing = standing(considered, firing, before, conditions, now);
        if (before == null) {
            return standing;
        }
        List<RankedCause> past = aftermath.asOfNow(
                considered,
                PastCauses.of(before.causes(), standing, conditions, considered),
                isUnknown(standing) ? firing : List.of(),
                now);
        // What brought about the worst of it is the first thing to know, also where something new has no known cause.
        boolean nothingNew = isUnknown(standing) || isGuess(standing);
        return nothingNew && explainLoudest(past, firing)
                ? Stream.concat(past.stream(), standing.stream()).toList()
                : Stream.concat(standing.stream(), past.stream()).toList();
    }

    private static boolean explainLoudest(List<RankedCause> causes, List<Verdict> firing) {
        Verdict loudest = Runbook.loudest(firing);
        Condition condition = loudest == null ? null : Condition.ofKey(loudest.condition());
        return causes.stream().anyMatch(cause -> Cause.of(cause.cause()).explains(condition));
    }

    private List<RankedCause> standing(
            List<Hypothesis> considered,
            List<Verdict> firing,
            @Nullable Incident before,
            Collection<IncidentCondition> conditions,
            Instant now) {
        List<RankedCause> found = Runbook.causes(considered, file, firing);
        if (before == null) {
            return note(found);
        }
        if (resumedUntil != null && isGuess(found) && isUnknown(before.causes())) {
            // Who saw it begin found nothing; who did not has no better guess.
            return Runbook.causes(List.of(), file, firing);
        }
        if (known.isAnother(found)) {
            List<RankedCause> firm = replacing(considered, firing, before, conditions);
            boolean stays = isUnknown(firm) || isGuess(firm) || isNoLikelierThanResumed(firm, firing);
            found = stays ? known(considered, firing, before, conditions, found, now) : firm;
        } else if (isNoLikelierThanResumed(found, firing)) {
            return known(considered, firing, before, conditions, found, now);
        }
        if (isUnknown(found) || isGuess(found)) {
            return known(considered, firing, before, conditions, found, now);
        }
        return note(found);
    }

    private List<RankedCause> note(List<RankedCause> found) {
        known.note(found);
        aftermath.stand(found);
        asFound = found;
        return found;
    }

    /**
     * The incident is one that an agent before this one had opened, with these causes. That one saw it begin: what this one finds must
     * be likelier to take their place, and is nothing yet while it has hardly looked.
     */
    public void resume(List<RankedCause> before, Instant now) {
        known.note(before);
        asFound = before;
        resumedUntil = now.plus(CaseFile.SETTLES);
        joinedBefore = failed(before);
    }

    /** The incident is over: what comes next is another. */
    public void forget() {
        known.forget();
        aftermath.forget();
        asFound = List.of();
        resumedUntil = null;
        joinedBefore = Set.of();
    }

    private static Set<String> failed(List<RankedCause> causes) {
        Set<String> failed = new HashSet<>();
        causes.forEach(cause -> failed.addAll(cause.subjects()));
        causes.stream()
                .filter(cause -> cause.cause().equals(Cause.MEMBER_NEVER_JOINED.key()))
                .forEach(cause -> failed.removeAll(cause.subjects()));
        return failed;
    }

    private static boolean isUnknown(List<RankedCause> causes) {
        return causes.get(0).cause().equals(RankedCause.UNKNOWN);
    }

    /** What is merely possible takes the place of nothing that was found. */
    private static boolean isGuess(List<RankedCause> causes) {
        return causes.get(0).likelihood() == Likelihood.POSSIBLE;
    }

    /** Who saw it begin knows best, of all that fires by its doing: another member's fault is none. */
    private boolean isNoLikelierThanResumed(List<RankedCause> causes, List<Verdict> firing) {
        return resumedUntil != null
                && !asFound.isEmpty()
                && firing.stream()
                        .allMatch(verdict ->
                                asFound.stream().anyMatch(cause -> Symptoms.explains(cause, verdict.topic())))
                && causes.get(0).likelihood().compareTo(asFound.get(0).likelihood()) <= 0;
    }

    /** The causes among those that may take the place of what was found. */
    private List<RankedCause> replacing(
            List<Hypothesis> considered,
            List<Verdict> firing,
            Incident before,
            Collection<IncidentCondition> conditions) {
        Instant began = conditions.stream()
                .map(IncidentCondition::since)
                .min(Comparator.naturalOrder())
                .orElse(before.openedAt());
        List<Hypothesis> newer = considered.stream()
                .filter(hypothesis -> hypothesis.mayReplaceWhatBegan(began))
                .toList();
        return Runbook.causes(newer, file, firing);
    }

    /** What was found before, where it explains all that fires; otherwise this. */
    private List<RankedCause> known(
            List<Hypothesis> considered,
            List<Verdict> firing,
            Incident before,
            Collection<IncidentCondition> conditions,
            List<RankedCause> otherwise,
            Instant now) {
        Set<Topic> fire = firing.stream().map(Verdict::topic).collect(Collectors.toSet());
        Set<Topic> ever = conditions.stream().map(IncidentCondition::topic).collect(Collectors.toSet());
        List<RankedCause> shown = asFound.isEmpty() ? before.causes() : asFound;
        List<RankedCause> stays = known.of(fire, ever, shown, cause -> Runbook.rulesOut(considered, cause));
        if (stays == null) {
            return otherwise;
        }
        asFound = stays;
        return aftermath.asOfNow(considered, stays, firing, now);
    }
}
