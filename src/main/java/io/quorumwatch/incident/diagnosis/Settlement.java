package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.bus.Topic;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.runbook.CauseSpec;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.incident.diagnosis.Candidate.CauseId;
import io.quorumwatch.incident.diagnosis.Candidate.Status;
import io.quorumwatch.time.Instants;
import java.time.Duration;
import java.time.Instant;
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

    /** Causes that are read from a port, an error response, a pod or the configuration, and not inferred from timing or lost peers. */
    private static final Set<String> OBSERVED_DIRECTLY = Set.of(
            Cause.MEMBER_STOPPED,
            Cause.NO_MEMBERS,
            Cause.WRONG_PROFILE,
            Cause.WRONG_URL,
            Cause.WRONG_SCHEME,
            Cause.CREDENTIALS_REJECTED,
            Cause.CLIENT_CERTIFICATE_REQUIRED,
            Cause.SCRAPES_RATE_LIMITED,
            Cause.METRICS_DISABLED,
            "certificate-expired",
            "certificate-untrusted",
            "pod-oom-killed",
            "pod-evicted",
            "pod-pending");

    private final CaseFile file;
    private final CauseHistory history;
    private final Duration period;
    private final Map<CauseId, Instant> proposedSince = new HashMap<>();
    private final Map<CauseId, Instant> leadingSince = new HashMap<>();
    private final Set<CauseId> named = new HashSet<>();
    private final Map<CauseId, Instant> endedAt = new HashMap<>();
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
        track(proposedSince, proposal.candidates(), now);
        track(
                leadingSince,
                proposal.candidates().stream().filter(proposal::leads).toList(),
                now);
        named.retainAll(candidates.keySet());
        endedAt.keySet().retainAll(candidates.keySet());
        Set<CauseId> settled = proposal.candidates().stream()
                .filter(each -> isSettled(each, now))
                .map(Candidate::id)
                .collect(Collectors.toSet());
        named.addAll(settled);
        settling = leadingSince.keySet().stream()
                .anyMatch(id -> !settled.contains(id) && !hasLasted(leadingSince, id, now));
        explanations = explain(proposal, candidates, settled);

        List<Verdict> unexplained = firing.stream()
                .filter(verdict -> CauseId.UNKNOWN.equals(explanations.get(verdict.topic())))
                .toList();
        if (!unexplained.isEmpty() && !settled.contains(CauseId.UNKNOWN)) {
            candidates.put(CauseId.UNKNOWN, Observation.of(file, unexplained));
        } else {
            candidates.put(CauseId.UNKNOWN, UnknownCause.of(file, unexplained));
        }
        return new CauseRanking(
                order(proposal, settled, now).stream().map(candidates::get).toList(), explanations);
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
                || (named.contains(candidate.id()) && !candidate.reach().tentative());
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

    private boolean isSettled(Candidate candidate, Instant now) {
        CauseId id = candidate.id();
        if (period.isZero()
                || history.isRestored(id)
                || (!candidate.is(Cause.UNKNOWN) && explanations.containsValue(id))) {
            return true;
        }
        if (candidate.status().isPast() && named.contains(id)) {
            return true;
        }
        // A restart is over at once. Any other fault whose evidence is gone before it has settled remains a guess.
        if (candidate.status() == Status.RECOVERED && candidate.reach().happenedAt() == null) {
            return false;
        }
        return hasLasted(leadingSince, id, now) || (leadingSince.containsKey(id) && hasDirectEvidence(candidate));
    }

    private boolean hasDirectEvidence(Candidate candidate) {
        CauseSpec spec = file.runbook().cause(candidate.id().cause());
        if (spec == null) {
            // The condition is its own cause. A warning can wait for a better explanation.
            return candidate.is(Condition.CRASH_LOOP.key())
                    || candidate.explained().stream()
                            .anyMatch(verdict -> verdict.severity().pages());
        }
        if (OBSERVED_DIRECTLY.contains(Objects.requireNonNullElse(spec.replaces(), spec.key()))) {
            return candidate.status() == Status.ACTIVE;
        }
        if (candidate.is(Cause.MEMBER_RESTARTED)) {
            return candidate.explained().stream()
                    .anyMatch(verdict ->
                            Objects.equals(verdict.subject(), candidate.id().subject()));
        }
        // A condition that proves its cause has outlasted its own pending period. Only shared symptoms have competing
        // causes.
        boolean proven =
                candidate.explained().stream().anyMatch(verdict -> spec.when().contains(verdict.condition()));
        boolean uncontested = spec.explains().stream().noneMatch(file.runbook()::isShared);
        return candidate.is(Cause.PLANNED_WORK) || (candidate.isCertain() && (proven || uncontested));
    }

    /** Gives each firing condition its best explanation if that is settled, or else its previous one if that still holds. */
    private Map<Topic, CauseId> explain(
            CauseRanking proposal, Map<CauseId, Candidate> candidates, Set<CauseId> settled) {
        Map<Topic, CauseId> next = new TreeMap<>();
        proposal.explanations().forEach((topic, best) -> {
            Candidate previous = candidates.get(explanations.get(topic));
            CauseId meanwhile = previous != null && previous.explains(topic) ? previous.id() : CauseId.UNKNOWN;
            next.put(topic, settled.contains(best) ? best : meanwhile);
        });
        return next;
    }

    /** Keeps the proposed order. An unsettled cause leaves its place to what explains its conditions meanwhile. */
    private Set<CauseId> order(CauseRanking proposal, Set<CauseId> settled, Instant now) {
        Set<CauseId> order = new LinkedHashSet<>();
        for (Candidate candidate : proposal.candidates()) {
            if (settled.contains(candidate.id())) {
                order.add(candidate.id());
            }
            proposal.explainedBy(candidate).forEach(verdict -> order.add(explanations.get(verdict.topic())));
        }
        if (order.isEmpty()) {
            order.add(CauseId.UNKNOWN);
        }
        proposal.candidates().stream()
                .filter(each -> !each.status().isPast()
                        && !each.explained().isEmpty()
                        && hasLasted(proposedSince, each.id(), now))
                .forEach(each -> order.add(each.id()));
        return order;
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

    private static void track(Map<CauseId, Instant> since, List<Candidate> present, Instant now) {
        Set<CauseId> ids = present.stream().map(Candidate::id).collect(Collectors.toSet());
        since.keySet().retainAll(ids);
        ids.forEach(id -> since.merge(id, now, Instants::earlier));
    }

    private boolean hasLasted(Map<CauseId, Instant> since, CauseId id, Instant now) {
        Instant start = since.get(id);
        return start != null && !now.isBefore(start.plus(period));
    }
}
