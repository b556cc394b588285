package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.bus.Topic;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Timing;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.desk.evidence.MemberCase;
import io.quorumwatch.desk.evidence.MissingEdges;
import io.quorumwatch.incident.diagnosis.Candidate.Basis;
import io.quorumwatch.incident.diagnosis.Candidate.CauseId;
import io.quorumwatch.incident.diagnosis.Candidate.Phase;
import io.quorumwatch.state.MemberHistory;
import io.quorumwatch.state.Serving;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The life of one cause within an incident: present, then unconfirmed, then ended. */
final class TrackedCause {

    private final CaseFile file;
    private final Instant foundAt;
    private final Set<Topic> topics = new HashSet<>();

    /** The cause as of the latest review. */
    private Candidate current;

    /** The cause with the best evidence that was seen for it. */
    private Candidate best;

    /** When the evidence began to show it, or stopped showing it. */
    private Instant changedAt;

    private @Nullable Instant evidenceGoneAt;
    private @Nullable Instant endedAt;
    private boolean kept;
    private boolean restored;
    private int weight = -1;
    private int weightWhileActive = -1;
    private int rank = Integer.MAX_VALUE;
    private Duration ledFor = Duration.ZERO;
    private @Nullable Instant leadingAt;

    TrackedCause(Candidate found, CaseFile file, Instant now) {
        this.file = file;
        current = found;
        best = found;
        foundAt = now;
        changedAt = now;
        if (found.phase() == Phase.ENDED) {
            evidenceGoneAt = now;
        }
    }

    /** A cause from the journal, which the previous agent had ranked first for this long. */
    static TrackedCause restored(Candidate found, Duration ledFor, CaseFile file, Instant now) {
        TrackedCause cause = new TrackedCause(found, file, now);
        cause.endedAt = cause.evidenceGoneAt;
        cause.kept = true;
        cause.restored = true;
        cause.ledFor = ledFor;
        return cause;
    }

    /** Applies a review's evidence. Returns false if the cause is to be forgotten. */
    boolean update(Proposal proposal, Instant now) {
        Candidate proposed = proposal.candidate(id());
        Hypothesis hypothesis = proposal.hypothesis(id());
        if (isRefuted(hypothesis, proposal) || (proposed == null && !kept)) {
            return false;
        }
        boolean weakened = kept
                && !best.is(Cause.PLANNED_WORK)
                && proposed != null
                && proposed.basis() == Basis.POSSIBILITY
                && !best.basis().isProvisional();
        if (proposed != null && proposed.phase() == Phase.PRESENT && !weakened) {
            show(proposed, now);
        } else {
            changedAt = current.phase() == Phase.PRESENT ? now : changedAt;
            current = recall(hypothesis, proposal.firing(), now);
            if (proposed != null && proposed.phase() == Phase.ENDED) {
                current = current.plus(proposed);
            }
        }
        return true;
    }

    /** A proof holds for as long as the evidence shows the fault without a break. */
    void show(Candidate proposed, Instant now) {
        boolean continues = evidenceGoneAt == null;
        changedAt = current.phase() == Phase.PRESENT ? changedAt : now;
        current = continues && current.isProven() && proposed.basis() == Basis.INFERENCE
                ? proposed.on(current.basis())
                : proposed;
        evidenceGoneAt = null;
        endedAt = null;
        boolean better = best.basis().isWeakerThan(current.basis())
                || (best.basis() == current.basis() && current.likelihood().compareTo(best.likelihood()) >= 0);
        best = better || best.is(Cause.PLANNED_WORK) ? current : best;
    }

    void add(Evidence evidence, List<Verdict> conditions) {
        current = current.plus(evidence, conditions);
    }

    /** Whether later evidence shows that it never was the cause, or its maintenance window is gone. */
    private boolean isRefuted(@Nullable Hypothesis hypothesis, Proposal proposal) {
        if (best.is(Cause.PLANNED_WORK)) {
            return proposal.candidate(id()) == null && (hypothesis == null || hypothesis.ruledOut());
        }
        if (hypothesis == null || !hypothesis.ruledOut() || proposal.candidate(id()) != null) {
            return false;
        }
        return (evidenceGoneAt == null && !hypothesis.isNotSo())
                || proposal.candidates().stream().anyMatch(this::isInterruptionBy);
    }

    /** One interruption looks like a fault of its own until the network fault behind it becomes evident. */
    private boolean isInterruptionBy(Candidate other) {
        Instant from = other.reach().from();
        return other.reach().inNetwork() && from != null && !foundAt.isBefore(from);
    }

    /** The cause when the evidence no longer shows it. It still explains the conditions that it left behind. */
    private Candidate recall(@Nullable Hypothesis hypothesis, List<Verdict> firing, Instant now) {
        boolean over =
                hypothesis == null || hypothesis.isNotSo() || hypothesis.reach().ended();
        Evidence evidence =
                hypothesis == null ? best.evidence() : best.evidence().plus(Evidence.lacking(hypothesis));
        Phase phase = Phase.ENDED;
        if (evidenceGoneAt == null) {
            List<String> cutOff = best.reach().inNetwork() ? awaitingEntries() : List.of();
            if (!cutOff.isEmpty()) {
                phase = Phase.UNCONFIRMED;
                evidence = evidence.plus(Evidence.observed(
                        List.of("no entries have reached " + Fact.list(cutOff) + " since the network failed")));
            }
            if (hypothesis != null && !over) {
                phase = Phase.UNCONFIRMED;
            }
            evidenceGoneAt = phase == Phase.ENDED && !isSilent() ? now : null;
        }
        if (phase == Phase.ENDED) {
            evidence = evidence.inThePast();
        }
        // A condition that is its own cause ends when it clears.
        boolean ownCondition = best.basis() == Basis.CONDITION || best.basis() == Basis.SYMPTOM;
        if (phase == Phase.ENDED && endedAt == null && !ownCondition && awaitsService(now)) {
            phase = Phase.UNCONFIRMED;
        } else if (phase == Phase.ENDED && endedAt == null) {
            endedAt = now;
        }
        return new Candidate(
                id(),
                phase,
                best.basis(),
                best.likelihood(),
                evidence,
                best.step(),
                leftBehind(firing, now),
                best.reach());
    }

    private List<Verdict> leftBehind(List<Verdict> firing, Instant now) {
        if (evidenceGoneAt != null
                && ProcessFacts.respondsWithError(member())
                && now.isAfter(evidenceGoneAt.plus(ProcessFacts.JOINS_WITHIN))) {
            // No earlier fault accounts for a member that is back with an error that outlasts a normal start.
            return List.of();
        }
        Instant horizon = evidenceGoneAt == null ? Instant.MAX : evidenceGoneAt.plus(MissingEdges.BONDS_AGAIN);
        CauseGraph graph = new CauseGraph(file);
        return firing.stream()
                .filter(verdict ->
                        verdict.since().isBefore(horizon) && best.reach().covers(verdict.since()))
                .filter(verdict -> graph.explains(id().cause(), id().subject(), verdict, now)
                        || (!best.basis().isProvisional() && topics.contains(verdict.topic())))
                .toList();
    }

    /** The responding members that have received no entries since a network fault cut them off. */
    private List<String> awaitingEntries() {
        return file.history().group().stream()
                .filter(member -> member.observed().up() && member.replication().awaitsEntries())
                .map(MemberHistory::name)
                .toList();
    }

    private boolean isSilent() {
        MemberCase member = member();
        return member != null && member.looked() && !member.answers() && !ProcessFacts.respondsWithError(member);
    }

    /** Whether its member, or else its cluster, does not serve yet. */
    private boolean awaitsService(Instant now) {
        MemberCase member = member();
        if (member == null) {
            return file.state().service(now).fails();
        }
        Serving serving = file.state().serving(member.name(), now);
        return evidenceGoneAt == null
                || (member.looked() && !serving.serves() && serving.reason() != Serving.Reason.LEARNER);
    }

    private @Nullable MemberCase member() {
        return file.member(id().subject());
    }

    /** Stores the outcome of a review; {@code leads} is whether it is more than an alternative. */
    void ranked(int position, boolean leads, Instant now) {
        stopLeading(now);
        leadingAt = leads && current.isPresent() ? now : null;
        rank = position;
        weight = Math.max(weight, new CauseGraph(file).weight(current.explained()));
        weightWhileActive = endedAt == null ? weight : weightWhileActive;
        current.explained().forEach(verdict -> topics.add(verdict.topic()));
    }

    /** Adds the time since the last review, if it led then. */
    void stopLeading(Instant now) {
        if (leadingAt != null && now.isAfter(leadingAt)) {
            ledFor = ledFor.plus(Duration.between(leadingAt, now));
        }
        leadingAt = null;
    }

    /**
     * Orders past causes. They keep their last order, except that a stage of a restart goes behind the stop before it, a condition
     * behind the fault that explained it, and a brief cause, such as the stop during a repair, behind a long one.
     */
    static Comparator<TrackedCause> rootFirst(Collection<TrackedCause> all) {
        Duration half = all.stream()
                .map(cause -> cause.ledFor)
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO)
                .dividedBy(2);
        return Comparator.comparing((TrackedCause cause) -> all.stream()
                        .anyMatch(other -> cause.beganWithRecoveryFrom(other) || cause.isConditionOf(other)))
                .thenComparing(cause -> cause.ledFor.compareTo(half) < 0)
                .thenComparingInt(TrackedCause::rank);
    }

    private boolean isConditionOf(TrackedCause fault) {
        return best.basis() == Basis.CONDITION
                && fault.best.basis() == Basis.INFERENCE
                && !fault.best.mayBeRepair()
                && fault.isEstablished()
                && fault.topics.containsAll(topics);
    }

    private boolean beganWithRecoveryFrom(TrackedCause stop) {
        return stop.best.is(Cause.MEMBER_STOPPED)
                && stop.id().isOnSameMember(id())
                && stop.foundAt.isBefore(foundAt)
                && stop.evidenceGoneAt != null
                && foundAt.isBefore(stop.evidenceGoneAt.plus(Timing.SOON));
    }

    /** Whether the evidence has shown it, or has not shown it, for the confirmation period. */
    boolean isSteady(Instant now) {
        return Duration.between(changedAt, now).abs().compareTo(CauseTracker.CONFIRMATION) >= 0;
    }

    /** Whether it is more than a passing guess: it is proven, an event or from the journal, or has led for the confirmation period. */
    boolean isEstablished() {
        return best.isProven()
                || restored
                || best.reach().happenedAt() != null
                || ledFor.compareTo(CauseTracker.CONFIRMATION) >= 0;
    }

    /** Whether it stays in the incident after its evidence has gone. */
    boolean isKept() {
        return kept;
    }

    void setKept(boolean kept) {
        this.kept = kept;
    }

    /** Whether the evidence has neither shown it again nor shown its end. */
    boolean isUndecided() {
        return current.phase() == Phase.UNCONFIRMED && evidenceGoneAt == null;
    }

    boolean isRestored() {
        return restored;
    }

    CauseId id() {
        return best.id();
    }

    Candidate current() {
        return current;
    }

    Candidate best() {
        return best;
    }

    Instant foundAt() {
        return foundAt;
    }

    /** When its member or cluster served again; null if it has not. */
    @Nullable
    Instant endedAt() {
        return endedAt;
    }

    /** The conditions that it has explained. */
    Set<Topic> topics() {
        return topics;
    }

    /** The weight of the most severe of them. */
    int weight() {
        return weight;
    }

    /** The same, without the conditions that began after it had ended. */
    int weightWhileActive() {
        return weightWhileActive;
    }

    /** Its position in the last review. */
    int rank() {
        return rank;
    }
}
