package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.Likelihood;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Topic;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.runbook.Cause;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.MemberCase;
import io.quorumwatch.incident.diagnosis.Candidate.Basis;
import io.quorumwatch.incident.diagnosis.Candidate.CauseId;
import io.quorumwatch.incident.diagnosis.Candidate.Phase;
import io.quorumwatch.state.member.Serving;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The faults of one incident, which stay among its causes when their evidence has gone. A brief guess stays only while it explains a condition. */
public final class EarlierCauses {

    /** How long a symptom or a guess must last to count. It is a little less than a first warning waits. */
    public static final Duration CONFIRMATION = Duration.ofSeconds(8);

    private static final int MAX_CAUSES = 256;

    private final CaseFile file;
    private final CauseGraph graph;
    private final Map<CauseId, SeenFault> seen = new LinkedHashMap<>();

    /** Since when the evidence has shown each current candidate without a break. */
    private final Map<CauseId, Instant> shownSince = new HashMap<>();

    EarlierCauses(CaseFile file) {
        this.file = file;
        graph = new CauseGraph(file);
    }

    /** Continues with the causes that an earlier agent has published. */
    public void restore(Incident incident, Instant now) {
        for (RankedCause cause : incident.causes()) {
            if (cause.alternative() || cause.likelihood() == Likelihood.POSSIBLE) {
                continue;
            }
            List<@Nullable String> subjects = cause.subjects().isEmpty() || CauseId.isClusterWide(cause.cause())
                    ? Collections.singletonList(null)
                    : new ArrayList<>(cause.subjects());
            for (String subject : subjects) {
                Candidate candidate = new Candidate(
                        new CauseId(cause.cause(), subject),
                        Phase.PRESENT,
                        cause.proven() ? Basis.PROOF : Basis.INFERENCE,
                        cause.likelihood(),
                        new Evidence(cause.supporting(), cause.against(), cause.unknown()),
                        new Step(cause.cause(), subject, Map.of()),
                        file.verdicts().firing(now).stream()
                                .filter(verdict -> cause.explains().contains(verdict.condition()))
                                .toList(),
                        Hypothesis.Reach.ALL);
                seen.put(candidate.id(), new SeenFault(candidate, now.minus(CONFIRMATION), now, cause.recovered()));
            }
        }
    }

    /** Whether the member has had another fault, which shows that it had joined. */
    public boolean contradicts(Hypothesis hypothesis) {
        return hypothesis.cause().equals(Cause.MEMBER_NEVER_JOINED)
                && seen.values().stream()
                        .anyMatch(each -> each.counts()
                                && !each.cause().is(hypothesis.cause())
                                && each.cause()
                                        .id()
                                        .isOnSameMember(new CauseId(hypothesis.cause(), hypothesis.subject())));
    }

    /** Drops a cause that has turned out to be no fault, such as the stop of a fenced member. */
    public void forget(String cause, String member) {
        seen.remove(new CauseId(cause, member));
    }

    /** A better explanation of the same member's fault replaces a guess. A stop or a restart may only be the repair. */
    void remember(Candidate cause, Instant now) {
        boolean named = (!cause.basis().isProvisional() || cause.basis() == Basis.POSSIBILITY)
                && !cause.reach().tentative()
                && !cause.is(Cause.PLANNED_WORK)
                && !cause.explained().isEmpty();
        if (cause.phase() != Phase.PRESENT || !named || seen.size() >= MAX_CAUSES) {
            return;
        }
        boolean mayBeRepair = cause.is(Cause.MEMBER_STOPPED) || cause.is(Cause.MEMBER_RESTARTED);
        seen.values()
                .removeIf(each -> (cause.isProven() || !each.counts())
                        && !mayBeRepair
                        && !each.cause().isProven()
                        && !each.cause().id().equals(cause.id())
                        && each.cause().id().isOnSameMember(cause.id()));
        SeenFault before = seen.get(cause.id());
        Candidate best = before != null && before.cause().basis().compareTo(cause.basis()) < 0 ? before.cause() : cause;
        Map<Topic, Verdict> explained = new LinkedHashMap<>();
        Stream.concat(before == null ? Stream.empty() : before.cause().explained().stream(), cause.explained().stream())
                .forEach(verdict -> explained.merge(
                        verdict.topic(),
                        verdict,
                        (one, other) -> graph.weight(other) > graph.weight(one) ? other : one));
        seen.put(
                cause.id(),
                new SeenFault(
                        best.in(Phase.PRESENT, best.evidence(), List.copyOf(explained.values())),
                        before != null && before.counts() ? before.first() : shownSince(cause, now),
                        now,
                        false));
    }

    /**
     * Returns the faults that the evidence no longer shows, each with the conditions that it has left behind. Of those that may go on, the
     * longest is first. Refuted ones are dropped.
     */
    List<Candidate> recall(Proposal proposal, Instant now) {
        shownSince.keySet().removeIf(id -> proposal.candidate(id) == null);
        proposal.candidates().forEach(each -> shownSince.putIfAbsent(each.id(), now));
        seen.values()
                .removeIf(each -> !each.isShownBy(proposal)
                        && (each.isRefutedBy(proposal)
                                || (!each.counts() && each.leftBehind(proposal).isEmpty())));
        seen.replaceAll((id, each) -> new SeenFault(
                each.cause(),
                each.first(),
                each.last(),
                each.ended() || (!each.isShownBy(proposal) && (serves(each.cause(), now) || runsAgain(each.cause())))));
        return ordered()
                .filter(each -> !each.isShownBy(proposal))
                .sorted(Comparator.comparing((SeenFault each) ->
                                each.ended() ? Duration.ZERO : Duration.between(each.first(), each.last()))
                        .reversed())
                .map(each -> recalled(each, proposal))
                .toList();
    }

    Collection<SeenFault> faults() {
        return seen.values();
    }

    Instant shownSince(Candidate cause, Instant now) {
        return shownSince.getOrDefault(cause.id(), now);
    }

    boolean counts(Candidate cause) {
        SeenFault known = seen.get(cause.id());
        return known != null && known.counts();
    }

    /** All faults that count, that of the most severe condition first. */
    List<Candidate> all() {
        return ordered().filter(SeenFault::counts).map(SeenFault::cause).toList();
    }

    /** A restart is the repair of an earlier fault of its member, and no fault of its own. */
    private Stream<SeenFault> ordered() {
        return seen.values().stream()
                .filter(each -> !each.cause().is(Cause.MEMBER_RESTARTED)
                        || seen.keySet().stream()
                                .noneMatch(other -> !other.equals(each.cause().id())
                                        && other.isOnSameMember(each.cause().id())))
                .sorted(Comparator.comparingInt(
                                (SeenFault each) -> -graph.weight(each.cause().explained()))
                        .thenComparing(this::followsAnother)
                        .thenComparingInt(each ->
                                file.runbook().position(each.cause().id().cause())));
    }

    /** Whether its member had an earlier fault, of which this may be the repair or a consequence. */
    private boolean followsAnother(SeenFault fault) {
        return seen.values().stream()
                .anyMatch(other -> other.first().isBefore(fault.first())
                        && other.cause().id().isOnSameMember(fault.cause().id()));
    }

    private static Candidate recalled(SeenFault fault, Proposal proposal) {
        Candidate cause = fault.cause();
        Hypothesis hypothesis = proposal.hypothesis(cause.id());
        // The last evidence of a proven fault can be from its repair, as when peers link to a member before it
        // responds.
        Evidence known = cause.isProven() ? Evidence.observed(cause.evidence().supporting()) : cause.evidence();
        Evidence evidence = hypothesis == null ? known : known.plus(Evidence.lacking(hypothesis));
        Candidate recalled = cause.in(
                fault.ended() ? Phase.ENDED : Phase.UNCONFIRMED, evidence.inThePast(), fault.leftBehind(proposal));
        Candidate repair = proposal.candidate(
                new CauseId(Cause.MEMBER_RESTARTED, cause.id().subject()));
        return repair == null || repair.isProven() ? recalled : recalled.plus(repair);
    }

    /** The incident's facts say that a hidden member runs, so its stop is no present cause. */
    private boolean runsAgain(Candidate cause) {
        MemberCase member = file.member(cause.id().subject());
        return cause.is(Cause.MEMBER_STOPPED) && member != null && AbsenceDiagnosis.isHidden(member);
    }

    /** Any other fault has ended only when its member, or else its cluster, has served again, and a network fault when entries flow again. */
    private boolean serves(Candidate cause, Instant now) {
        if (cause.reach().inNetwork()
                && file.history().group().stream()
                        .anyMatch(each ->
                                each.observed().up() && each.replication().awaitsEntries())) {
            return false;
        }
        MemberCase member = file.member(cause.id().subject());
        if (member == null) {
            return !file.state().service(now).fails();
        }
        Serving serving = file.state().serving(member.name(), now);
        return !member.looked() || serving.serves() || serving.reason() == Serving.Reason.LEARNER;
    }
}
