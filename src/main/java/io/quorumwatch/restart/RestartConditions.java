package io.quorumwatch.restart;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.EventKind;
import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.Availability;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.RestartPolicy;
import io.quorumwatch.catalogue.Timing;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.catalogue.runbook.Runbook;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Selects the conditions that stand in the way of a restart.
 *
 * <p>In zipnet, {@code escalation} blocks every restart, except that of a publisher whose only escalation is {@code WrongUniverse}: its repair
 * needs one.
 */
final class RestartConditions {

    /** Conditions of these concerns also block a restart while they are unknown or about to fire. */
    private static final Set<Concern> VITAL =
            Set.of(Concern.LEADER, Concern.BOND, Concern.RAFT, Concern.MEMBER, Concern.WATCHER);

    private final WatchPlan plan;
    private final List<Verdict> verdicts;
    private final Instant now;

    RestartConditions(WatchPlan plan, List<Verdict> verdicts, Instant now) {
        this.plan = plan;
        this.verdicts = verdicts;
        this.now = now;
    }

    /** The conditions that are firing or about to fire, and that restarting the member can worsen. */
    List<Verdict> active(String member, Predicate<Verdict> tolerated) {
        return select(
                member,
                tolerated,
                verdict -> (verdict.firing() && verdict.severity() != Severity.INFO)
                        || (VITAL.contains(verdict.concern())
                                && verdict.state() == VerdictState.PENDING
                                && plan.periods().firesBy(verdict, now.plus(Timing.SOON))));
    }

    List<Verdict> unknown(String member, Predicate<Verdict> tolerated) {
        return select(
                member,
                tolerated,
                verdict -> verdict.state() == VerdictState.UNKNOWN
                        && VITAL.contains(verdict.concern())
                        && UnknownReason.countsAgainstHealth(verdict.reason()));
    }

    /** Whether the failure of this one member can explain the condition. Doubts about the data or the majority never count as such. */
    boolean mayFollowFrom(String member, Verdict verdict) {
        if (isDataAtRisk(verdict) || Condition.QUORUM_LOST.isOf(verdict) || Condition.LEADER_ABSENT.isOf(verdict)) {
            return false;
        }
        return member.equals(verdict.subject())
                || verdict.concern() == Concern.BOND
                || (verdict.subject() == null && verdict.concern() != Concern.RAFT);
    }

    @Nullable
    VerdictState state(String condition, String member) {
        for (Verdict verdict : verdicts) {
            if (member.equals(verdict.subject()) && verdict.condition().equals(condition)) {
                return verdict.state();
            }
        }
        return null;
    }

    /** The failure tolerance that {@code quorum-margin} reports, or null. */
    @Nullable
    Number failureTolerance() {
        for (Verdict verdict : verdicts) {
            if (Condition.QUORUM_MARGIN.isOf(verdict)
                    && verdict.state() != VerdictState.UNKNOWN
                    && verdict.evidence().get(Figures.FAILURE_TOLERANCE) instanceof Number tolerance) {
                return tolerance;
            }
        }
        return null;
    }

    /** A committee that finalizes no rounds serves no client, even if it has a leader and a majority. */
    boolean roundsAreStalled() {
        return roundsStalledSince().isPresent();
    }

    Optional<Instant> roundsStalledSince() {
        return verdicts.stream()
                .filter(verdict -> Condition.ROUND_STALL.isOf(verdict) && verdict.firing() && !verdict.recovering())
                .map(Verdict::since)
                .findFirst();
    }

    /** The conditions of this member that make it unknown whether the cluster serves. */
    List<Verdict> puttingServiceInDoubt(String member) {
        return verdicts.stream()
                .filter(verdict -> member.equals(verdict.subject()) && verdict.firing() && !verdict.recovering())
                .filter(verdict -> plan.availability(verdict.condition()) == Availability.UNKNOWN)
                .toList();
    }

    boolean isDataAtRisk(Verdict verdict) {
        return Runbook.of(plan.catalogue()).isDataAtRisk(verdict.condition());
    }

    /** A publisher, which service does not need, must restart to take the right universe. Any other escalation may need its process as evidence. */
    private boolean isOwnWrongUniverse(String member, Verdict verdict) {
        return Condition.ESCALATION.isOf(verdict)
                && member.equals(verdict.subject())
                && verdict.texts("kinds").equals(List.of(EventKind.WRONG_UNIVERSE.word()))
                && !plan.inCommittee(member)
                && plan.members().stream()
                        .anyMatch(each -> each.name().equals(member)
                                && !plan.serviceNeeds().roles().contains(each.role()));
    }

    private List<Verdict> select(String member, Predicate<Verdict> tolerated, Predicate<Verdict> filter) {
        return verdicts.stream()
                .filter(filter.and(tolerated.negate()))
                .filter(verdict -> !isOwnWrongUniverse(member, verdict))
                // Nothing fails now, and the next attempt may need this restart.
                .filter(verdict -> !verdict.evidence().containsKey(Figures.AWAITS_SUCCESS))
                // RestartSuccession decides which members such a cluster cannot do without.
                .filter(verdict -> !(Condition.QUORUM_MARGIN.isOf(verdict)
                        && verdict.evidence().containsKey("limited_by")))
                .filter(verdict -> RestartPolicy.worsenedByRestart(plan.catalogue(), verdict.condition())
                        .appliesTo(member, verdict.subject()))
                .toList();
    }
}
