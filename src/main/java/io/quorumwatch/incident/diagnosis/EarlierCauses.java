package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.Likelihood;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Topic;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.MemberCase;
import io.quorumwatch.desk.evidence.MissingEdges;
import io.quorumwatch.incident.diagnosis.Candidate.Basis;
import io.quorumwatch.incident.diagnosis.Candidate.CauseId;
import io.quorumwatch.incident.diagnosis.Candidate.Phase;
import io.quorumwatch.state.Serving;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The faults of one incident, which stay among its causes when their evidence has gone. A guess stays only if it has lasted. */
public final class EarlierCauses {

    /** How long a symptom or a guess must last to count. It is a little less than a first warning waits. */
    public static final Duration CONFIRMATION = Duration.ofSeconds(8);

    private static final int MAX_CAUSES = 256;

    /** @param cause with the best evidence that it has had, and all conditions that it has explained */
    private record Seen(Candidate cause, Instant first, Instant last, boolean ended) {
        boolean counts() {
            return cause.isProven() || cause.reach().happenedAt() != null || !last.isBefore(first.plus(CONFIRMATION));
        }
    }

    private final CaseFile file;
    private final CauseGraph graph;
    private final Map<CauseId, Seen> seen = new LinkedHashMap<>();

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
                seen.put(candidate.id(), new Seen(candidate, now.minus(CONFIRMATION), now, cause.recovered()));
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
        boolean named = !cause.basis().isProvisional()
                && !cause.reach().tentative()
                && !cause.is(Cause.PLANNED_WORK)
                && !cause.explained().isEmpty();
        if (cause.phase() != Phase.PRESENT || !named || seen.size() >= MAX_CAUSES) {
            return;
        }
        boolean mayBeRepair = cause.is(Cause.MEMBER_STOPPED) || cause.is(Cause.MEMBER_RESTARTED);
        seen.values()
                .removeIf(each -> cause.isProven()
                        && !mayBeRepair
                        && !each.cause().isProven()
                        && !each.cause().id().equals(cause.id())
                        && each.cause().id().isOnSameMember(cause.id()));
        Seen before = seen.get(cause.id());
        Candidate best = before != null && before.cause().isProven() && !cause.isProven() ? before.cause() : cause;
        Map<Topic, Verdict> explained = new LinkedHashMap<>();
        Stream.concat(before == null ? Stream.empty() : before.cause().explained().stream(), cause.explained().stream())
                .forEach(verdict -> explained.merge(
                        verdict.topic(),
                        verdict,
                        (one, other) -> graph.weight(other) > graph.weight(one) ? other : one));
        seen.put(
                cause.id(),
                new Seen(
                        best.in(Phase.PRESENT, best.evidence(), List.copyOf(explained.values())),
                        before == null ? now : before.first(),
                        now,
                        false));
    }

    /** Returns the faults that the evidence no longer shows, each with the conditions that it has left behind. Refuted ones are dropped. */
    List<Candidate> recall(Proposal proposal, Instant now) {
        seen.values().removeIf(each -> !isShown(each, proposal) && (!each.counts() || isRefuted(each, proposal)));
        seen.replaceAll((id, each) -> new Seen(
                each.cause(),
                each.first(),
                each.last(),
                each.ended() || (!isShown(each, proposal) && serves(each.cause(), now))));
        return ordered()
                .filter(each -> !isShown(each, proposal))
                .map(each -> recalled(each, proposal, now))
                .toList();
    }

    /** All faults that count, that of the most severe condition first. */
    List<Candidate> all() {
        return ordered().filter(Seen::counts).map(Seen::cause).toList();
    }

    /** A restart is the repair of an earlier fault of its member, and no fault of its own. */
    private Stream<Seen> ordered() {
        return seen.values().stream()
                .filter(each -> !each.cause().is(Cause.MEMBER_RESTARTED)
                        || seen.keySet().stream()
                                .noneMatch(other -> !other.equals(each.cause().id())
                                        && other.isOnSameMember(each.cause().id())))
                .sorted(Comparator.comparingInt(
                                (Seen each) -> -graph.weight(each.cause().explained()))
                        .thenComparingInt(each ->
                                file.runbook().position(each.cause().id().cause())));
    }

    private Candidate recalled(Seen fault, Proposal proposal, Instant now) {
        Candidate cause = fault.cause();
        Instant horizon = fault.ended() ? fault.last().plus(MissingEdges.BONDS_AGAIN) : Instant.MAX;
        List<Verdict> leftBehind = proposal.firing().stream()
                .filter(verdict -> verdict.since().isBefore(horizon))
                .filter(verdict -> graph.explains(cause.id().cause(), cause.id().subject(), verdict, now))
                .toList();
        Hypothesis hypothesis = proposal.hypothesis(cause.id());
        Evidence evidence =
                hypothesis == null ? cause.evidence() : cause.evidence().plus(Evidence.lacking(hypothesis));
        return cause.in(fault.ended() ? Phase.ENDED : Phase.UNCONFIRMED, evidence.inThePast(), leftBehind);
    }

    private static boolean isShown(Seen fault, Proposal proposal) {
        Candidate shown = proposal.candidate(fault.cause().id());
        return shown != null && shown.phase() == Phase.PRESENT && !shown.basis().isProvisional();
    }

    /** The evidence for it still holds, but so does something that rules it out. */
    private static boolean isRefuted(Seen fault, Proposal proposal) {
        Hypothesis hypothesis = proposal.hypothesis(fault.cause().id());
        return !fault.ended() && hypothesis != null && hypothesis.ruledOut() && !hypothesis.isNotSo();
    }

    /** A fault has ended only when its member, or else its cluster, has served again. */
    private boolean serves(Candidate cause, Instant now) {
        MemberCase member = file.member(cause.id().subject());
        if (member == null) {
            return !file.state().service(now).fails();
        }
        Serving serving = file.state().serving(member.name(), now);
        return !member.looked() || serving.serves() || serving.reason() == Serving.Reason.LEARNER;
    }
}
