package io.quorumwatch.incident;

import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.Likelihood;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.runbook.Behaviour;
import io.quorumwatch.config.ClusterOptions.Backup;
import io.quorumwatch.config.ReceiverConfig;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.state.verdict.WaitResult;
import io.quorumwatch.state.verdict.WaitResult.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps faults apart from a chore, such as an overdue backup, that holds the cluster's one incident open for days. Otherwise a fault would
 * never resolve, and the next one would inherit its causes and downtime. Pure.
 */
final class StandingChores implements Wait {

    /** A profile adds its own as {@link Behaviour#CHORE}. */
    private static final Set<String> CHORES = Set.of(
            Backup.CONDITION,
            Backup.UNREADABLE,
            Condition.CERTIFICATE_EXPIRING.key(),
            Condition.ATTESTATION_EXPIRING.key(),
            Condition.VOTERS_SHARE_HOST.key());

    /** People are not notified of a shorter restart, so it needs no resolution. */
    private static final Duration BRIEF = ReceiverConfig.DEFAULT_ABSENCE_GRACE;

    /** Lets the resolution reach the receivers, and the other agents, before the chore's next incident replaces it. */
    private static final Duration REOPEN_AFTER = Duration.ofMinutes(1);

    /** What the open incident does. */
    enum Action {
        CONTINUE,
        /** It drops its causes, facts and durations so far. */
        RESET_HISTORY,
        /** It resolves with the fault, and the chore opens another one later. */
        RESOLVE
    }

    private final CaseFile file;

    /** Whether chores alone have held the incident open. */
    private boolean standing;

    private @Nullable Instant faultSince;
    private boolean faultPaged;
    private Instant historySince = Instant.MIN;
    private @Nullable Instant resolvedAt;

    StandingChores(CaseFile file) {
        this.file = file;
    }

    private boolean isChore(String key) {
        return CHORES.contains(key) || file.runbook().has(key, Behaviour.CHORE);
    }

    /** Follows the incident's conditions. {@code settled} says whether the cluster is ready and no further symptom is expected. */
    Action update(List<IncidentCondition> conditions, BooleanSupplier settled, Instant now) {
        List<IncidentCondition> firing =
                conditions.stream().filter(IncidentCondition::firing).toList();
        List<IncidentCondition> faults =
                firing.stream().filter(each -> !isChore(each.condition())).toList();
        if (firing.isEmpty()) {
            standing = false;
            faultSince = null;
            return Action.CONTINUE;
        }
        if (faults.isEmpty()) {
            standing = true;
            return faultSince != null && settled.getAsBoolean() ? endFault(faultSince, firing, now) : Action.CONTINUE;
        }
        if (standing && faultSince == null) {
            faultSince = now;
            faultPaged = pages(faults);
            historySince = now;
            return Action.RESET_HISTORY;
        }
        faultPaged |= pages(faults);
        return Action.CONTINUE;
    }

    private Action endFault(Instant since, List<IncidentCondition> chores, Instant now) {
        faultSince = null;
        if (!faultPaged && now.isBefore(since.plus(BRIEF))) {
            historySince = now;
            return Action.RESET_HISTORY;
        }
        if (chores.stream().anyMatch(each -> each.severity().pages())) {
            // Reopening it would wake a person again.
            return Action.CONTINUE;
        }
        resolvedAt = now;
        historySince = now.plus(REOPEN_AFTER);
        return Action.RESOLVE;
    }

    private static boolean pages(List<IncidentCondition> faults) {
        return faults.stream()
                .anyMatch(each -> each.unplanned() && each.severity().pages());
    }

    /** A chore waits for the resolution to be delivered. A page never does. */
    @Override
    public List<WaitResult> apply(List<Verdict> firing, Evaluation evaluation) {
        Instant until = reopensAt(evaluation.now());
        return firing.stream()
                .map(WaitResult::of)
                .map(each -> until != null && mayWait(each.verdict()) ? each.withheld(Reason.CHORE, until) : each)
                .toList();
    }

    @Override
    public boolean isDue(Instant now) {
        return reopensAt(now) != null;
    }

    /** When a chore may open the next incident; null if it may now. */
    private @Nullable Instant reopensAt(Instant now) {
        return resolvedAt != null && !now.isBefore(resolvedAt) && now.isBefore(resolvedAt.plus(REOPEN_AFTER))
                ? resolvedAt.plus(REOPEN_AFTER)
                : null;
    }

    private boolean mayWait(Verdict verdict) {
        return isChore(verdict.condition()) && !verdict.severity().pages();
    }

    /** Dates the chores so that durations do not reach back to an earlier fault. */
    List<Verdict> timed(List<Verdict> active) {
        return active.stream()
                .map(each ->
                        isChore(each.condition()) ? each.withSince(Instants.later(each.since(), historySince)) : each)
                .toList();
    }

    /** The causes that have ended with the fault; never empty. */
    List<RankedCause> ofFault(List<RankedCause> causes) {
        List<RankedCause> ended =
                causes.stream().filter(cause -> !isChore(cause.cause())).toList();
        return ended.isEmpty()
                ? List.of(new RankedCause(
                        RankedCause.UNKNOWN, Likelihood.POSSIBLE, List.of(), List.of(), List.of(), List.of(), ""))
                : ended;
    }
}
