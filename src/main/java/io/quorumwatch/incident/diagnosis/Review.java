package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.bus.Topic;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.incident.diagnosis.Candidate.Phase;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The order of an incident's causes at one instant. Each firing condition gets its best explanation: a proven cause before a guess, and a
 * present fault before an earlier one. The explanation of the most severe condition is first. Faults that have ended follow, and mere
 * alternatives come last. The order of the members never decides.
 */
final class Review {

    /** What a cause is to the incident, in the order of publication. */
    enum Role {
        FAULT,
        /** It has ended, or is between two interruptions. */
        PAST_FAULT,
        /** Another cause explains its conditions better. */
        ALTERNATIVE
    }

    /** @param leads the firing conditions of which it is the best explanation */
    record Entry(TrackedCause tracked, Candidate cause, Role role, List<Verdict> leads) {}

    /** Of the causes that explain a condition, the first tier wins. */
    private enum Tier {
        PROVEN,
        CONDITION,
        GUESS,
        EARLIER,
        PROVISIONAL;

        static Tier of(Candidate cause) {
            if (!cause.isPresent()) {
                return cause.basis().isProvisional() ? PROVISIONAL : EARLIER;
            }
            return switch (cause.basis()) {
                case PROOF -> PROVEN;
                case CONDITION -> CONDITION;
                case INFERENCE -> GUESS;
                case SYMPTOM, POSSIBILITY, NONE -> PROVISIONAL;
            };
        }
    }

    private final CaseFile file;
    private final CauseGraph graph;
    private final Instant now;
    private final List<Entry> entries = new ArrayList<>();

    Review(CaseFile file, List<TrackedCause> causes, Instant now) {
        this.file = file;
        this.now = now;
        graph = new CauseGraph(file);
        Set<Topic> taken = new HashSet<>();
        for (TrackedCause tracked : causes.stream().sorted(bestFirst(causes)).toList()) {
            List<Verdict> leads = tracked.current().explained().stream()
                    .filter(verdict -> !taken.contains(verdict.topic()))
                    .toList();
            leads.forEach(verdict -> taken.add(verdict.topic()));
            Role role = role(tracked, leads);
            if (role != null) {
                entries.add(new Entry(tracked, tracked.current(), role, leads));
            }
        }
        entries.sort(Comparator.comparing(Entry::role)
                // It only counts what other faults have done.
                .thenComparing(entry -> entry.cause().is(Condition.OUTAGES_REPEATED.key()))
                .thenComparingInt(entry -> -graph.weight(entry.leads().stream()
                        .filter(verdict -> !verdict.recovering())
                        .toList()))
                .thenComparingInt(entry -> -graph.weight(entry.leads())));
    }

    List<Entry> entries() {
        return entries;
    }

    /** The role among the better causes, which are the entries so far; null if it is not worth publishing. */
    private @Nullable Role role(TrackedCause tracked, List<Verdict> leads) {
        Candidate cause = tracked.current();
        if (!leads.isEmpty() || ranksWithBetter(cause)) {
            boolean clearing =
                    cause.basis().isProvisional() && cause.explained().stream().allMatch(Verdict::recovering);
            return cause.isDormant() || clearing ? Role.PAST_FAULT : Role.FAULT;
        }
        if (!cause.isPresent()) {
            if (!tracked.isKept()
                    || (!tracked.isEstablished() && !entries.isEmpty())
                    || cause.basis().isProvisional()) {
                return cause.phase() == Phase.PRESENT && !cause.explained().isEmpty() ? Role.ALTERNATIVE : null;
            }
            boolean waits = cause.phase() == Phase.UNCONFIRMED && !hasBetterOnMember(cause);
            return waits ? Role.FAULT : cause.phase() == Phase.ENDED ? Role.PAST_FAULT : Role.ALTERNATIVE;
        }
        return switch (cause.basis()) {
            case PROOF ->
                hasBetterOnMember(cause) ? Role.ALTERNATIVE : cause.isDormant() ? Role.PAST_FAULT : Role.FAULT;
            case INFERENCE, POSSIBILITY -> cause.explained().isEmpty() ? null : Role.ALTERNATIVE;
            case CONDITION, SYMPTOM, NONE -> null;
        };
    }

    /** The same fault on several members ranks together. */
    private boolean ranksWithBetter(Candidate cause) {
        return entries.stream()
                .anyMatch(better -> !better.leads().isEmpty()
                        && better.cause().is(cause.id().cause())
                        && better.cause().basis() == cause.basis()
                        && better.cause().phase() == cause.phase());
    }

    private boolean hasBetterOnMember(Candidate cause) {
        return entries.stream()
                .map(Entry::cause)
                .anyMatch(better -> !better.is(Cause.PLANNED_WORK)
                        && cause.id().subject() != null
                        && (better.id().isOnSameMember(cause.id())
                                || (better.is(Cause.NETWORK_PARTITION)
                                        && Objects.equals(
                                                better.step().member(),
                                                cause.id().subject()))));
    }

    private Comparator<TrackedCause> bestFirst(List<TrackedCause> causes) {
        Verdict worst = causes.stream()
                .flatMap(cause -> cause.current().explained().stream())
                .filter(verdict -> !Condition.CLUSTER_NOT_READY.isOf(verdict))
                .min(graph.mostSevereFirst())
                .orElse(null);
        // The first seconds of different faults look alike, so a guess must last to replace one that has.
        boolean hasIncumbent = causes.stream()
                .anyMatch(cause -> isGuess(cause) && cause.isKept() && cause.rank() == 0 && cause.isSteady(now));
        Comparator<Candidate> bySupport = Comparator.comparing(Candidate::basis)
                .thenComparing(Candidate::likelihood, Comparator.reverseOrder())
                .thenComparing(cause -> worst == null || !cause.explains(worst.topic()))
                .thenComparingLong(cause -> -cause.conditionCount())
                .thenComparingInt(cause -> file.runbook().position(cause.id().cause()))
                .thenComparing(cause -> cause.id().cause())
                .thenComparing(cause ->
                        !file.plan().inCommittee(String.valueOf(cause.id().subject())))
                .thenComparing(cause -> String.valueOf(cause.id().subject()));
        return Comparator.comparing((TrackedCause cause) -> Tier.of(cause.current()))
                .thenComparing(cause -> hasIncumbent && isGuess(cause) && !cause.isSteady(now))
                .thenComparing(
                        cause -> Tier.of(cause.current()) == Tier.EARLIER ? cause : null,
                        Comparator.nullsLast(TrackedCause.rootFirst(causes)))
                .thenComparing(TrackedCause::current, bySupport);
    }

    private static boolean isGuess(TrackedCause cause) {
        return Tier.of(cause.current()) == Tier.GUESS;
    }
}
