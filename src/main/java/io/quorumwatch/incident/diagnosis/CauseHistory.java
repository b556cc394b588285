package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.Likelihood;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Topic;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.incident.diagnosis.Candidate.CauseId;
import io.quorumwatch.incident.diagnosis.Candidate.Status;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The causes that one incident has had. A fault disappears from the evidence before its symptoms clear, and the recovery looks like other
 * faults for a moment. The history keeps the root cause ahead of those.
 */
final class CauseHistory {

    /** A new cause that explains nothing beyond an earlier one must last this long to outrank it. */
    private static final Duration CONFIRMATION = Duration.ofSeconds(5);

    private static final int MAX_CAUSES = 256;

    private final CaseFile file;
    private final CauseGraph graph;
    private final Map<CauseId, EstablishedCause> established = new LinkedHashMap<>();
    private final Map<CauseId, Instant> activeSince = new HashMap<>();

    /** Weaker readings of the same member's fault. They do not take over when the stronger one ends. */
    private final Set<CauseId> runnersUp = new HashSet<>();

    CauseHistory(CaseFile file) {
        this.file = file;
        graph = new CauseGraph(file);
    }

    /** Restores the causes of an incident from the journal, except the guesses behind the first. */
    void restore(Incident incident, Instant now) {
        for (RankedCause cause : incident.causes()) {
            boolean first = cause.equals(incident.firstCause());
            boolean guess = cause.likelihood() == Likelihood.POSSIBLE;
            if (guess && !first) {
                continue;
            }
            Status status = guess ? Status.GUESS : cause.recovered() ? Status.RECOVERED : Status.ACTIVE;
            Evidence evidence = new Evidence(cause.supporting(), cause.against(), cause.unknown());
            List<CauseId> ids = cause.subjects().isEmpty() || CauseId.isClusterWide(cause.cause())
                    ? List.of(new CauseId(cause.cause(), null))
                    : cause.subjects().stream()
                            .map(subject -> new CauseId(cause.cause(), subject))
                            .toList();
            for (CauseId id : ids) {
                List<Verdict> explained = file.verdicts().firing(now).stream()
                        .filter(verdict -> cause.explains().contains(verdict.condition()))
                        .filter(verdict -> verdict.subject() == null
                                || id.subject() == null
                                || verdict.subject().equals(id.subject()))
                        .toList();
                Candidate candidate = new Candidate(
                        id,
                        status,
                        cause.likelihood(),
                        evidence,
                        new Step(id.cause(), id.subject(), Map.of()),
                        explained,
                        Hypothesis.Reach.ALL);
                EstablishedCause entry = new EstablishedCause(
                        candidate,
                        now,
                        first ? Duration.between(incident.openedAt(), now).abs() : Duration.ZERO,
                        true);
                entry.ranked(candidate, established.size(), false, graph, now);
                established.putIfAbsent(id, entry);
            }
        }
    }

    /** Combines what the evidence shows now with the causes established earlier. */
    List<Candidate> merge(
            Map<CauseId, Candidate> current, List<Hypothesis> considered, List<Verdict> firing, Instant now) {
        activeSince.keySet().removeIf(id -> !isActive(current.get(id)));
        runnersUp.retainAll(activeSince.keySet());
        established.entrySet().removeIf(entry -> {
            Hypothesis present = find(considered, entry.getKey());
            return entry.getValue().isRefuted(present)
                    || current.values().stream()
                            .anyMatch(other -> entry.getValue().isPartOf(other, present));
        });
        Map<CauseId, Candidate> merged = new LinkedHashMap<>();
        established.forEach((id, cause) -> {
            Candidate present = current.get(id);
            if (present != null && present.status() == Status.RECOVERED) {
                merged.put(id, cause.recall(null, firing, file, now).plus(present));
            } else if (present == null || (present.status() == Status.GUESS && !cause.isProvisional())) {
                merged.put(id, cause.recall(find(considered, id), firing, file, now));
            } else if (present.reach().happenedAt() != null) {
                merged.put(id, present.as(Status.EARLIER));
            }
        });
        List<Candidate> past = List.copyOf(merged.values());
        for (Candidate candidate : current.values()) {
            if (isActive(candidate)) {
                activeSince.putIfAbsent(candidate.id(), now);
            }
            if (!merged.containsKey(candidate.id())) {
                // No earlier fault accounts for a member that is back with an error that outlasts a normal restart.
                boolean own = isActive(candidate)
                        && ProcessFacts.keepsErring(file.member(candidate.id().subject()), now);
                add(candidate, own ? List.of() : past, merged, now);
            }
        }
        return new ArrayList<>(merged.values());
    }

    private void add(Candidate candidate, List<Candidate> past, Map<CauseId, Candidate> merged, Instant now) {
        for (Candidate root : past) {
            if (candidate.is(Cause.MEMBER_RESTARTED) && root.id().isOnSameMember(candidate.id())) {
                // The restart is the repair, so its side effects belong to the fault that made it necessary.
                merged.merge(root.id(), candidate, Candidate::plus);
                return;
            }
        }
        List<Candidate> roots = past.stream()
                .filter(root -> root.likelihood() != Likelihood.POSSIBLE
                        || candidate.reach().tentative())
                .toList();
        boolean covered = !roots.isEmpty()
                && candidate.explained().stream()
                        .allMatch(verdict -> roots.stream().anyMatch(root -> root.explains(verdict.topic())));
        if (covered && candidate.status() == Status.GUESS && !candidate.is(Cause.PLANNED_WORK)) {
            return;
        }
        boolean secondary = covered && isActive(candidate) && mayBeSideEffect(candidate, roots, now);
        merged.put(candidate.id(), secondary ? candidate.as(Status.SECONDARY) : candidate);
    }

    private boolean mayBeSideEffect(Candidate candidate, List<Candidate> roots, Instant now) {
        if (candidate.is(Cause.PLANNED_WORK)
                || (candidate.isCertain() && roots.stream().allMatch(this::wasBlip))) {
            return false;
        }
        if (candidate.explained().isEmpty()
                || candidate.reach().tentative()
                || candidate.reach().happenedAt() != null
                || runnersUp.contains(candidate.id())) {
            return true;
        }
        EstablishedCause known = established.get(candidate.id());
        if (known != null && known.recoveredAt() == null && !known.isProvisional()) {
            return false;
        }
        // The previous agent saw the fault begin, so only better evidence replaces its result.
        return !isConfirmed(candidate, now)
                || roots.stream()
                        .anyMatch(root -> root.status() == Status.EARLIER
                                && isRestored(root.id())
                                && root.likelihood().compareTo(candidate.likelihood()) >= 0);
    }

    /** Stores a ranking; {@code leading} is the best explanation of each firing condition. */
    void store(List<Candidate> ranking, Map<Topic, Candidate> leading, Instant now) {
        for (int position = 0; position < ranking.size(); position++) {
            Candidate candidate = ranking.get(position);
            boolean leads = leading.containsValue(candidate);
            if (!leads && isRunnerUp(candidate, leading.values())) {
                runnersUp.add(candidate.id());
                established.remove(candidate.id());
            } else if (leads || isConcurrentFault(candidate, leading.values(), now)) {
                established.computeIfAbsent(
                        candidate.id(), id -> new EstablishedCause(candidate, now, Duration.ZERO, false));
            }
            EstablishedCause cause = established.get(candidate.id());
            if (cause != null) {
                cause.ranked(candidate, position, leads, graph, now);
            }
        }
        established.values().removeIf(cause -> isSuperseded(cause, leading, now));
        while (established.size() > MAX_CAUSES) {
            established
                    .values()
                    .remove(Collections.max(established.values(), Comparator.comparingInt(EstablishedCause::rank)));
        }
    }

    private boolean isRunnerUp(Candidate candidate, Collection<Candidate> leading) {
        return isActive(candidate)
                && leading.stream()
                        .anyMatch(other -> isActive(other)
                                && other.id().isOnSameMember(candidate.id())
                                && !other.is(Cause.PLANNED_WORK)
                                && !(established.containsKey(candidate.id()) && mayBeRepair(other)));
    }

    private boolean isConcurrentFault(Candidate candidate, Collection<Candidate> leading, Instant now) {
        return isActive(candidate)
                && !candidate.explained().isEmpty()
                && !candidate.reach().tentative()
                && ((candidate.reach().happenedAt() == null && isConfirmed(candidate, now))
                        || leading.stream()
                                .anyMatch(other -> other.is(candidate.id().cause())));
    }

    /** A provisional cause gives way to a better explanation of its conditions, but not to a later stop or restart. */
    private static boolean isSuperseded(EstablishedCause cause, Map<Topic, Candidate> leading, Instant now) {
        if (!cause.isProvisional()
                || leading.values().stream()
                        .anyMatch(other -> other.id().equals(cause.best().id()))) {
            return false;
        }
        boolean recent = now.isBefore(cause.foundAt().plus(CaseFile.SETTLES));
        return leading.entrySet().stream()
                .anyMatch(
                        entry -> cause.topics().contains(entry.getKey()) && (recent || !mayBeRepair(entry.getValue())));
    }

    private static boolean mayBeRepair(Candidate candidate) {
        return candidate.is(Cause.MEMBER_STOPPED) || candidate.is(Cause.MEMBER_RESTARTED);
    }

    Comparator<EstablishedCause> pastOrder() {
        return EstablishedCause.rootFirst(established.values());
    }

    /** The causes for the resolved incident, the root cause of its most severe condition first. */
    List<Candidate> conclude(Instant now) {
        established.values().forEach(cause -> cause.stopLeading(now));
        return established.values().stream()
                .sorted(Comparator.comparingInt((EstablishedCause cause) -> -cause.weight())
                        .thenComparing(pastOrder()))
                .map(cause -> cause.best().as(Status.RECOVERED))
                .toList();
    }

    @Nullable
    EstablishedCause get(CauseId id) {
        return established.get(id);
    }

    /** Whether the cause ended so soon that it may only have been the first sign of another fault. */
    boolean wasBlip(Candidate candidate) {
        EstablishedCause cause = established.get(candidate.id());
        return cause != null && cause.endedWithin(CONFIRMATION) && !candidate.is(Cause.MEMBER_STOPPED);
    }

    /** Whether the fault is present. One whose conditions are only pending must have lasted, because every start passes through some. */
    boolean needsAction(Candidate candidate, Instant now) {
        return candidate.needsAction(file.runbook()) && (!candidate.reach().tentative() || isConfirmed(candidate, now));
    }

    void putPresentBeforeDormant(List<Candidate> ranking, Instant now) {
        int end = ranking.size();
        while (end > 0 && !needsAction(ranking.get(end - 1), now)) {
            end--;
        }
        ranking.subList(0, end).sort(Comparator.comparing(Candidate::isDormant));
    }

    boolean isRestored(CauseId id) {
        EstablishedCause cause = established.get(id);
        return cause != null && cause.isRestored();
    }

    private boolean isConfirmed(Candidate candidate, Instant now) {
        return Duration.between(activeSince.getOrDefault(candidate.id(), now), now)
                        .abs()
                        .compareTo(CONFIRMATION)
                >= 0;
    }

    private static boolean isActive(@Nullable Candidate candidate) {
        return candidate != null && candidate.status() == Status.ACTIVE;
    }

    /** The present hypothesis about the cause, preferring one that is not known to be false. */
    private static @Nullable Hypothesis find(List<Hypothesis> considered, CauseId id) {
        return considered.stream()
                .filter(each -> each.cause().equals(id.cause())
                        && (each.subject() == null || each.subject().equals(id.subject())))
                .min(Comparator.comparing(Hypothesis::isNotSo))
                .orElse(null);
    }
}
