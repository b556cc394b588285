package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.Likelihood;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Topic;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.runbook.CauseSpec;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.incident.diagnosis.Candidate.Basis;
import io.quorumwatch.incident.diagnosis.Candidate.CauseId;
import io.quorumwatch.incident.diagnosis.Candidate.Phase;
import io.quorumwatch.incident.diagnosis.Review.Entry;
import io.quorumwatch.incident.diagnosis.Review.Role;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Ranks the causes of one incident, for {@code explain}, the API, labels and metrics. No message depends on it. Pure. It promises:
 *
 * <ul>
 *   <li>A cause is proven only once its declared proof was observed. Any other is a guess, whose step only says what to check.
 *   <li>A guess replaces a lasting guess, or a fault that has ended, only after the confirmation period.
 *   <li>A fault has ended only when its member, or else its cluster, has served again.
 *   <li>A cause that the evidence refutes is withdrawn at once.
 * </ul>
 *
 * <p>It never changes a condition or a severity, so a page does not wait for its cause.
 */
public final class CauseTracker {

    /** A little less than a first warning waits. */
    public static final Duration CONFIRMATION = Duration.ofSeconds(8);

    private static final int MAX_CAUSES = 256;

    private final CaseFile file;
    private final CauseGraph graph;
    private final Map<CauseId, TrackedCause> tracked = new LinkedHashMap<>();
    private @Nullable Incident restored;
    private List<Candidate> published = List.of();
    private boolean confirming;

    public CauseTracker(CaseFile file) {
        this.file = file;
        graph = new CauseGraph(file);
    }

    /** Continues an incident from the journal. */
    public void resume(Incident incident, Instant now) {
        restored = incident;
        for (RankedCause cause : incident.causes()) {
            boolean first = cause.equals(incident.firstCause());
            if (first || (!cause.alternative() && cause.likelihood() != Likelihood.POSSIBLE)) {
                Duration ledFor =
                        first ? Duration.between(incident.openedAt(), now).abs() : Duration.ZERO;
                for (Candidate candidate : RestoredCause.candidates(cause, file, now)) {
                    TrackedCause entry = TrackedCause.restored(candidate, ledFor, file, now);
                    entry.ranked(tracked.size(), false, now);
                    tracked.putIfAbsent(candidate.id(), entry);
                }
            }
        }
        published = tracked.values().stream().map(TrackedCause::current).toList();
    }

    /**
     * The causes of the open incident; never empty.
     *
     * @param active the firing conditions, which may include {@code cluster-not-ready}
     * @param notReady why each component of the cluster is not ready, by name
     */
    public List<RankedCause> causes(
            Proposal proposal, List<Verdict> active, Map<String, String> notReady, CauseReport report, Instant now) {
        List<TrackedCause> competing = update(proposal, now);
        addUnknown(competing, proposal.firing(), now);
        active.stream()
                .filter(verdict -> Condition.CLUSTER_NOT_READY.isOf(verdict) && !notReady.isEmpty())
                .forEach(outage -> explainOutage(competing, outage, notReady, now));
        List<Entry> entries = new Review(file, competing, now).entries();
        remember(entries, now);
        return report.of(entries.isEmpty() ? List.of(nothingKnown(now)) : entries);
    }

    /** Drops a cause that has turned out to be no fault, such as the stop of a fenced member. */
    public void forget(String cause, String member) {
        tracked.remove(new CauseId(cause, member));
    }

    /** Applies the present evidence, and returns the causes that compete for the conditions. */
    private List<TrackedCause> update(Proposal proposal, Instant now) {
        proposal.candidates()
                .forEach(each -> tracked.computeIfAbsent(each.id(), id -> new TrackedCause(each, file, now)));
        tracked.values().removeIf(cause -> !standsIn(cause) && !cause.update(proposal, now));

        List<TrackedCause> earlier = tracked.values().stream()
                .filter(cause -> cause.isKept() && !cause.current().isPresent())
                .toList();
        List<TrackedCause> competing = new ArrayList<>();
        for (TrackedCause cause : tracked.values()) {
            TrackedCause repaired = repairedBy(cause, earlier);
            if (repaired != null) {
                repaired.add(cause.current().evidence(), cause.current().explained());
            } else if (!standsIn(cause) && !isSideEffect(cause, earlier, now)) {
                competing.add(cause);
            }
        }
        confirming = tracked.values().stream()
                        .anyMatch(cause ->
                                cause.current().isPresent() && cause.current().basis() == Basis.INFERENCE)
                && tracked.values().stream().anyMatch(cause -> !cause.isSteady(now));
        return competing;
    }

    /** Whether it is offered only for conditions that no other cause explains. */
    private static boolean standsIn(TrackedCause cause) {
        return cause.current().is(Cause.UNKNOWN) || cause.current().is(Condition.CLUSTER_NOT_READY.key());
    }

    /** A restart is the repair of its member's earlier fault, so its side effects belong to that fault. */
    private static @Nullable TrackedCause repairedBy(TrackedCause restart, List<TrackedCause> earlier) {
        return !restart.current().is(Cause.MEMBER_RESTARTED)
                        || restart.isKept()
                        || restart.current().isProven()
                ? null
                : earlier.stream()
                        .filter(fault -> fault.id().isOnSameMember(restart.id())
                                && !fault.best().basis().isProvisional())
                        .findFirst()
                        .orElse(null);
    }

    /** A fault leaves the evidence before its symptoms clear, and the recovery looks like other faults for a moment. */
    private boolean isSideEffect(TrackedCause tracked, List<TrackedCause> earlier, Instant now) {
        Candidate cause = tracked.current();
        if (tracked.isKept() || cause.basis() == Basis.PROOF || cause.is(Cause.PLANNED_WORK)) {
            return false;
        }
        List<TrackedCause> roots = earlier.stream()
                .filter(root -> root.current().isProven() || !cause.isProven())
                .filter(root ->
                        !root.best().basis().isProvisional() || cause.reach().tentative())
                .filter(root -> cause.explained().stream()
                        .anyMatch(verdict -> root.current().explains(verdict.topic())))
                .toList();
        boolean covered = !roots.isEmpty()
                && cause.explained().stream()
                        .allMatch(verdict ->
                                roots.stream().anyMatch(root -> root.current().explains(verdict.topic())));
        boolean confirmed = cause.basis() == Basis.INFERENCE
                && cause.isPresent()
                && !cause.isDormant()
                && (!cause.reach().tentative() || (isObservation(cause) && tracked.isSteady(now)))
                && roots.stream()
                        .filter(TrackedCause::isEstablished)
                        .allMatch(
                                root -> tracked.isSteady(now) && root.isSteady(now) && !isBetterInformed(root, cause));
        return covered && !confirmed;
    }

    /** A pending condition that only suggests its cause is a measurement over a window, which an earlier fault leaves high. */
    private boolean isObservation(Candidate cause) {
        CauseSpec spec = file.runbook().cause(cause.id().cause());
        return spec != null && !spec.when().isEmpty() && spec.likelihood() == Likelihood.VERY_LIKELY;
    }

    /** The previous agent saw the fault begin, so only better evidence replaces its result. */
    private static boolean isBetterInformed(TrackedCause root, Candidate rival) {
        return root.isRestored()
                && root.isUndecided()
                && root.current().likelihood().compareTo(rival.likelihood()) >= 0;
    }

    private void addUnknown(List<TrackedCause> competing, List<Verdict> firing, Instant now) {
        List<Verdict> unexplained = firing.stream()
                .filter(verdict ->
                        competing.stream().noneMatch(cause -> cause.current().explains(verdict.topic())))
                .toList();
        if (!unexplained.isEmpty()) {
            competing.add(track(UnknownCause.of(file, unexplained, now), now));
        }
    }

    /** {@code cluster-not-ready} only says that an outage lasts, so it is its own cause only if no other can account for that. */
    private void explainOutage(
            List<TrackedCause> competing, Verdict outage, Map<String, String> notReady, Instant now) {
        List<TrackedCause> behind = competing.stream()
                .filter(cause -> accountsFor(cause, outage, notReady, now))
                .toList();
        if (behind.isEmpty()) {
            behind = competing.stream()
                    .filter(cause -> cause.current().isPresent()
                            && graph.canStopService(cause.id().cause()))
                    .toList();
        }
        behind.forEach(cause -> cause.add(Evidence.NONE, List.of(outage)));
        if (behind.isEmpty()) {
            competing.add(track(UnknownCause.ofOutage(outage, notReady), now));
        }
    }

    private boolean accountsFor(TrackedCause tracked, Verdict outage, Map<String, String> notReady, Instant now) {
        Candidate cause = tracked.current();
        if (cause.explained().stream().anyMatch(verdict -> notReady.containsValue(verdict.condition()))) {
            return true;
        }
        boolean earlier = tracked.topics().contains(outage.topic());
        if (cause.phase() == Phase.ENDED) {
            // Health recovers some seconds after the service.
            return earlier
                    && !cause.explained().isEmpty()
                    && !file.state().service(now).fails();
        }
        return cause.explained().stream().anyMatch(graph::stopsService)
                || (earlier && cause.phase() == Phase.UNCONFIRMED);
    }

    private TrackedCause track(Candidate candidate, Instant now) {
        TrackedCause cause = tracked.computeIfAbsent(candidate.id(), id -> new TrackedCause(candidate, file, now));
        cause.show(candidate, now);
        return cause;
    }

    private Entry nothingKnown(Instant now) {
        Candidate unknown = UnknownCause.of(file, List.of(), now);
        return new Entry(new TrackedCause(unknown, file, now), unknown, Role.FAULT, List.of());
    }

    /** Decides which causes stay in the incident when their evidence goes.  */
    private void remember(List<Entry> entries, Instant now) {
        published = entries.stream().map(Entry::cause).toList();
        tracked.values().forEach(cause -> cause.stopLeading(now));
        for (int position = 0; position < entries.size(); position++) {
            Entry entry = entries.get(position);
            TrackedCause cause = entry.tracked();
            boolean named = entry.role() != Role.ALTERNATIVE
                    && !entry.cause().explained().isEmpty();
            cause.ranked(position, named, now);
            if (named) {
                cause.setKept(cause.isKept() || !entry.cause().reach().tentative());
            }
        }
        for (TrackedCause cause : tracked.values()) {
            if (cause.isKept() && isSuperseded(cause, entries, now)) {
                cause.setKept(false);
            }
        }
        while (tracked.size() > MAX_CAUSES + entries.size()) {
            tracked.values().remove(Collections.max(tracked.values(), Comparator.comparingInt(TrackedCause::rank)));
        }
    }

    /** A cause gives way to a better explanation of the same fault, but not to a later stop or restart. */
    private static boolean isSuperseded(TrackedCause cause, List<Entry> entries, Instant now) {
        if (entries.stream()
                .anyMatch(
                        entry -> entry.tracked().equals(cause) && !entry.leads().isEmpty())) {
            return false;
        }
        boolean recent = now.isBefore(cause.foundAt().plus(CaseFile.SETTLES));
        return entries.stream()
                .filter(entry -> entry.leads().stream()
                        .anyMatch(verdict -> cause.topics().contains(verdict.topic())))
                .map(Entry::cause)
                .filter(other -> other.isPresent() && !other.is(Cause.PLANNED_WORK) && (recent || !other.mayBeRepair()))
                .anyMatch(other -> cause.best().basis().isProvisional()
                        ? cause.best().basis().isWeakerThan(other.basis())
                        : other.id().isOnSameMember(cause.id())
                                && !other.basis().isProvisional()
                                && (cause.current().isPresent()
                                        || (other.isProven() && !cause.best().isProven())));
    }

    /** A member that the previous agent saw fail had joined, and a possibility is no better than what that agent could not explain. */
    public boolean contradictsJournal(Hypothesis hypothesis) {
        if (restored == null) {
            return false;
        }
        if (hypothesis.likelihood() == Likelihood.POSSIBLE && isRestored(CauseId.UNKNOWN)) {
            return true;
        }
        String subject = hypothesis.subject();
        return subject != null
                && hypothesis.cause().equals(Cause.MEMBER_NEVER_JOINED)
                && !isRestored(new CauseId(Cause.MEMBER_NEVER_JOINED, subject))
                && restored.causes().stream().anyMatch(cause -> cause.subjects().contains(subject));
    }

    private boolean isRestored(CauseId id) {
        TrackedCause cause = tracked.get(id);
        return cause != null && cause.isRestored() && cause.isKept();
    }

    /** The causes of the incident once it is resolved, the root cause of its most severe condition first; never empty. */
    public List<RankedCause> conclude(Instant now) {
        tracked.values().forEach(cause -> cause.stopLeading(now));
        List<TrackedCause> kept =
                tracked.values().stream().filter(TrackedCause::isKept).toList();
        List<TrackedCause> ordered = kept.stream()
                .sorted(Comparator.comparing((TrackedCause cause) -> isBesideOutage(cause, kept))
                        .thenComparingInt(cause -> -cause.weight())
                        .thenComparing(TrackedCause.rootFirst(kept)))
                .toList();
        List<TrackedCause> causes = ordered.stream().anyMatch(TrackedCause::isEstablished)
                ? ordered.stream()
                        .filter(TrackedCause::isEstablished)
                        .filter(cause -> !isEarlierEpisode(cause, ordered))
                        .toList()
                : ordered;
        TrackedCause unknown =
                tracked.getOrDefault(CauseId.UNKNOWN, nothingKnown(now).tracked());
        return CauseReport.ofResolved(file, now)
                .of((causes.isEmpty() ? List.of(unknown) : causes)
                        .stream()
                                .map(each -> new Entry(each, each.best().ended(), Role.PAST_FAULT, List.of()))
                                .toList());
    }

    /** A resolution gives its first cause as that of the downtime, so that must be able to stop service. */
    private boolean isBesideOutage(TrackedCause cause, List<TrackedCause> all) {
        Topic outage = new Topic(Condition.CLUSTER_NOT_READY.key(), null);
        return !cause.topics().contains(outage)
                && !graph.canStopService(cause.id().cause())
                && all.stream()
                        .anyMatch(other ->
                                other.best().isProven() && other.topics().contains(outage));
    }

    /** Whether it was over before a worse fault of its kind began, with whose members it would be reported. */
    private static boolean isEarlierEpisode(TrackedCause cause, List<TrackedCause> all) {
        Instant ended = cause.endedAt();
        List<TrackedCause> worse = all.stream()
                .filter(other ->
                        other.current().is(cause.id().cause()) && other.weightWhileActive() > cause.weightWhileActive())
                .toList();
        return ended != null && !worse.isEmpty() && worse.stream().allMatch(other -> ended.isBefore(other.foundAt()));
    }

    /** Whether time alone may change the causes. */
    public boolean isConfirming() {
        return confirming;
    }

    /** Whether the first or a very likely cause can produce the condition. */
    public boolean expects(String condition) {
        return published.stream()
                .filter(each -> each.equals(published.get(0)) || each.likelihood() == Likelihood.VERY_LIKELY)
                .anyMatch(each -> graph.explains(each.id().cause(), condition));
    }

    /** Whether any cause can stall rounds or hide a stall. */
    public boolean mayStallRounds() {
        return published.stream()
                .anyMatch(each -> each.is(Cause.WATCHER_CUT_OFF)
                        || graph.explains(each.id().cause(), Condition.ROUND_STALL.key()));
    }
}
