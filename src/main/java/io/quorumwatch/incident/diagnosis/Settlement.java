package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.bus.Topic;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.incident.diagnosis.Candidate.CauseId;
import io.quorumwatch.incident.diagnosis.Candidate.Status;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which of the causes that diagnosis proposes for one incident are settled. Every output reads its result. Pure. It promises:
 *
 * <ul>
 *   <li>A cause is named once it has been the best explanation of a firing condition for the settling period, or at once on direct
 *       evidence. Until then the condition keeps the cause that it had, or is reported as an observation.
 *   <li>A fault has ended only when its member, or else its cluster, has served again.
 *   <li>Only a settled cause may have a disruptive step. A cause that diagnosis gives up is withdrawn at once.
 * </ul>
 *
 * <p>It never changes a condition or a severity, so a page does not wait for its cause.
 */
public final class Settlement {

    /** A little less than a first warning waits, so that the warning can name the cause. */
    public static final Duration PERIOD = Duration.ofSeconds(8);

    private final CaseFile file;
    private final CauseHistory history;
    private final Duration period;
    private final Streaks present = new Streaks();
    private final Streaks first = new Streaks();

    /** The causes whose evidence has lasted for the period at some time, whatever their rank. */
    private final Set<CauseId> lasting = new HashSet<>();

    /** The causes that have been settled at some time. */
    private final Set<CauseId> named = new HashSet<>();

    private final Map<CauseId, Instant> endedAt = new HashMap<>();
    private Set<CauseId> settled = Set.of();
    private Map<Topic, CauseId> explanations = Map.of();
    private boolean settling;

    Settlement(CaseFile file, CauseHistory history, Duration period) {
        this.file = file;
        this.history = history;
        this.period = period;
    }

    /** Returns what may be published of the proposal. Its other lasting candidates follow as alternatives. */
    CauseRanking settle(CauseRanking proposal, List<Verdict> firing, Instant now) {
        Map<CauseId, Candidate> candidates = new LinkedHashMap<>();
        proposal.candidates().forEach(each -> candidates.put(each.id(), untilServing(each, now)));
        track(proposal, now);
        settled = proposal.candidates().stream()
                .filter(each -> isSettled(each, proposal, now))
                .map(Candidate::id)
                .collect(Collectors.toSet());
        named.addAll(settled);
        explanations = explain(proposal, candidates);

        List<Verdict> unexplained = firing.stream()
                .filter(verdict -> CauseId.UNKNOWN.equals(explanations.get(verdict.topic())))
                .toList();
        if (!unexplained.isEmpty() && !settled.contains(CauseId.UNKNOWN)) {
            candidates.put(CauseId.UNKNOWN, Observation.of(file, unexplained));
        } else {
            candidates.put(CauseId.UNKNOWN, UnknownCause.of(file, unexplained));
        }
        return new CauseRanking(order(proposal, candidates, now), explanations);
    }

    /** Returns the causes for the resolved incident. If it was too short for any to settle, they are only alternatives. */
    List<Candidate> conclude(List<Candidate> proposal) {
        List<Candidate> settled = proposal.stream().filter(this::wasNamed).toList();
        if (!settled.isEmpty()) {
            return settled;
        }
        Stream<Candidate> guesses = proposal.stream()
                .filter(each -> !each.is(Cause.UNKNOWN) && !each.reach().tentative());
        return Stream.concat(Stream.of(UnknownCause.of(file, List.of())), guesses)
                .toList();
    }

    boolean wasNamed(Candidate candidate) {
        return named.contains(candidate.id()) || history.isRestored(candidate.id());
    }

    boolean allowsDisruptiveStep(Candidate candidate) {
        return period.isZero()
                || (settled.contains(candidate.id()) && !candidate.reach().tentative());
    }

    /** When the member or cluster served again after the fault; null if it has not. */
    @Nullable
    Instant endedAt(Candidate candidate) {
        return endedAt.get(candidate.id());
    }

    /** Whether time alone may settle a cause. */
    boolean isSettling() {
        return settling;
    }

    private void track(CauseRanking proposal, Instant now) {
        List<Candidate> all = proposal.candidates();
        Set<CauseId> ids = all.stream().map(Candidate::id).collect(Collectors.toSet());
        present.update(all.stream().filter(each -> each.status() != Status.RECOVERED), now);
        first.update(all.stream().filter(proposal::isFirstInLine), now);
        ids.stream().filter(id -> present.hasLasted(id, period, now)).forEach(lasting::add);
        lasting.retainAll(ids);
        endedAt.keySet().retainAll(ids);
        named.removeIf(id -> !ids.contains(id) && id.subject() != null && file.member(id.subject()) == null);
        settling = all.stream().anyMatch(each -> proposal.leads(each) && !first.hasLasted(each.id(), period, now));
    }

    private boolean isSettled(Candidate candidate, CauseRanking proposal, Instant now) {
        CauseId id = candidate.id();
        boolean stillNamed = settled.contains(id) && (explanations.containsValue(id) || candidate.isDormant());
        if (period.isZero()
                || history.isRestored(id)
                || stillNamed
                || (candidate.status().isPast() && named.contains(id))) {
            return true;
        }
        // A restart is over at once. Any other fault that ends within the period remains a guess.
        boolean brief = candidate.status() == Status.RECOVERED
                && candidate.reach().happenedAt() == null
                && !lasting.contains(id);
        if (brief || !proposal.leads(candidate)) {
            return false;
        }
        boolean outlivedSuccessor =
                named.contains(id) && !settled.isEmpty() && endedAt.keySet().containsAll(settled);
        return settled.contains(id)
                || outlivedSuccessor
                || first.hasLasted(id, period, now)
                || DirectEvidence.proves(candidate, file.runbook());
    }

    /** Gives each firing condition its best explanation if that is settled, or else its previous one if that still holds. */
    private Map<Topic, CauseId> explain(CauseRanking proposal, Map<CauseId, Candidate> candidates) {
        Map<Topic, CauseId> next = new TreeMap<>();
        proposal.explanations().forEach((topic, best) -> {
            // An older fault must not stand in for a new one, but may for a guess that has ended.
            Stream<CauseId> others = endedAt.containsKey(best)
                    ? candidates.keySet().stream()
                    : Stream.ofNullable(explanations.get(topic));
            next.put(
                    topic,
                    Stream.concat(Stream.of(best), others)
                            .filter(id -> settled.contains(id)
                                    && Objects.requireNonNull(candidates.get(id))
                                            .explains(topic))
                            .findFirst()
                            .orElse(CauseId.UNKNOWN));
        });
        return next;
    }

    /** Keeps the proposed order. An unsettled cause leaves its place to what explains its conditions meanwhile. */
    private List<Candidate> order(CauseRanking proposal, Map<CauseId, Candidate> candidates, Instant now) {
        Set<CauseId> ids = new LinkedHashSet<>();
        for (Candidate candidate : proposal.candidates()) {
            if (settled.contains(candidate.id())) {
                ids.add(candidate.id());
            }
            proposal.explainedBy(candidate).forEach(verdict -> ids.add(explanations.get(verdict.topic())));
        }
        if (ids.isEmpty()) {
            ids.add(CauseId.UNKNOWN);
        }
        List<Candidate> order = ids.stream().map(candidates::get).collect(Collectors.toCollection(ArrayList::new));
        history.putPresentBeforeDormant(order, now);
        if (order.size() > 1 && !settled.contains(order.get(0).id()) && outranks(order.get(1), order.get(0))) {
            Collections.swap(order, 0, 1);
        }
        proposal.candidates().stream()
                .filter(each -> !ids.contains(each.id())
                        && !each.is(Cause.UNKNOWN)
                        && !each.status().isPast())
                .filter(each -> !each.explained().isEmpty() && lasting.contains(each.id()))
                .forEach(order::add);
        return order;
    }

    /** A present cause keeps the first place until another has settled, unless something more severe is observed. */
    private boolean outranks(Candidate cause, Candidate observation) {
        EstablishedCause known = history.get(cause.id());
        return known != null
                && cause.status() != Status.RECOVERED
                && known.weight() >= new CauseGraph(file).weight(observation.explained());
    }

    /** Keeps a fault open whose evidence is gone, until there is service again. */
    private Candidate untilServing(Candidate candidate, Instant now) {
        if (candidate.status() != Status.RECOVERED) {
            endedAt.remove(candidate.id());
            return candidate;
        }
        Step waiting = endedAt.containsKey(candidate.id()) ? null : Observation.ofMissingService(file, candidate, now);
        if (waiting != null) {
            return candidate.as(Status.AWAITING_SERVICE, waiting);
        }
        endedAt.putIfAbsent(candidate.id(), now);
        return candidate;
    }
}
