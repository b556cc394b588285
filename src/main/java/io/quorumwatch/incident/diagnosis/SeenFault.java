package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.bus.Verdict;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.evidence.MissingEdges;
import io.quorumwatch.incident.diagnosis.Candidate.Basis;
import io.quorumwatch.incident.diagnosis.Candidate.Phase;
import java.time.Instant;
import java.util.List;

/**
 * A cause that an incident has had.
 *
 * @param cause with the best evidence that it has had, and all conditions that it has explained
 */
record SeenFault(Candidate cause, Instant first, Instant last, boolean ended) {

    /** Whether it is a fault of the incident, and not only a brief guess. */
    boolean counts() {
        return cause.isProven()
                || (cause.basis() == Basis.INFERENCE
                        && (cause.reach().happenedAt() != null
                                || !last.isBefore(first.plus(EarlierCauses.CONFIRMATION))));
    }

    boolean isShownBy(Proposal proposal) {
        Candidate shown = proposal.candidate(cause.id());
        return shown != null
                && shown.phase() == Phase.PRESENT
                && (!shown.basis().isProvisional() || cause.basis().isProvisional());
    }

    /** The evidence for it still holds, but so does something that rules it out. */
    boolean isRefutedBy(Proposal proposal) {
        Hypothesis hypothesis = proposal.hypothesis(cause.id());
        return !ended && hypothesis != null && hypothesis.ruledOut() && !hypothesis.isNotSo();
    }

    /** The firing conditions that it can account for. */
    List<Verdict> leftBehind(Proposal proposal) {
        Instant horizon = ended ? last.plus(MissingEdges.BONDS_AGAIN) : Instant.MAX;
        return proposal.explainedBy(cause.id()).stream()
                .filter(verdict -> verdict.since().isBefore(horizon))
                .toList();
    }
}
