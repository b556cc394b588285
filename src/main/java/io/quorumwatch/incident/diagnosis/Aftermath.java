package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.bus.Likelihood;
import io.quorumwatch.catalogue.runbook.Cause;
import io.quorumwatch.catalogue.runbook.CauseSpec;
import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.incident.diagnosis.Candidate.Basis;
import java.time.Instant;
import java.util.List;

/**
 * Finds the guesses that may only reflect a known fault or the recovery from it, which looks like other faults for a moment. A restart is the
 * repair of its member's fault. Any other guess counts once it has lasted.
 */
record Aftermath(Runbook runbook, EarlierCauses earlier, Proposal proposal, Instant now) {

    boolean includes(Candidate cause) {
        if (cause.isProven() || cause.is(Cause.PLANNED_WORK) || earlier.counts(cause)) {
            return false;
        }
        List<SeenFault> others = earlier.faults().stream()
                .filter(each -> !each.cause().id().equals(cause.id()))
                .filter(each ->
                        !each.cause().basis().isProvisional() || cause.reach().tentative())
                .toList();
        List<SeenFault> past =
                others.stream().filter(each -> !each.isShownBy(proposal)).toList();
        if (cause.is(Cause.MEMBER_RESTARTED)
                && past.stream().anyMatch(each -> each.cause().id().isOnSameMember(cause.id()))) {
            return true;
        }
        if (cause.basis() != Basis.INFERENCE || isMeasurement(cause)) {
            return explainAll(past, cause);
        }
        List<SeenFault> lasting = others.stream()
                .filter(each -> (each.counts() || cause.reach().tentative())
                        && !each.cause().is(cause.id().cause()))
                .filter(each -> past.contains(each) || !each.cause().isProven())
                .toList();
        return now.isBefore(earlier.shownSince(cause, now).plus(EarlierCauses.CONFIRMATION))
                && explainAll(lasting, cause);
    }

    /** A pending condition that only suggests its cause is a measurement over a window, which an earlier fault leaves high. */
    private boolean isMeasurement(Candidate cause) {
        CauseSpec spec = runbook.cause(cause.id().cause());
        return cause.reach().tentative()
                && (spec == null || spec.when().isEmpty() || spec.likelihood() != Likelihood.VERY_LIKELY);
    }

    private boolean explainAll(List<SeenFault> faults, Candidate cause) {
        return !faults.isEmpty()
                && faults.stream()
                        .flatMap(each -> each.leftBehind(proposal).stream())
                        .toList()
                        .containsAll(cause.explained());
    }
}
