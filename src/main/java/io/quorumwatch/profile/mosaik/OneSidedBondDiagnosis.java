package io.quorumwatch.profile.mosaik;

import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.runbook.Cause;
import io.quorumwatch.desk.diagnosis.Diagnosis;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.desk.evidence.MemberCase;
import io.quorumwatch.state.picture.LinkGraph;
import java.time.Instant;
import java.util.List;

/**
 * A link is cut if one server has counted one bond too few for longer than its peer would need to notice. mosaik's gauge names no peers,
 * and the other end may go on counting the dead bond, so that end stays unknown.
 */
public final class OneSidedBondDiagnosis implements Diagnosis {

    @Override
    public List<Hypothesis> consider(CaseFile file, Instant now) {
        if (!lossPersists(file, now)
                || file.beginning().stillApart(now)
                || file.shape().isSplit()
                || !file.shape().missingLinks().isEmpty()
                || !file.committee().stream().allMatch(MemberCase::answers)) {
            return List.of();
        }
        LinkGraph links = file.state().picture(now).links();
        List<MemberCase> lacking = file.committee().stream()
                .filter(server -> links.lacks(server.name()) != 0)
                .toList();
        // A server that has not joined, or reports no count, lacks NaN bonds.
        if (lacking.size() != 1 || links.lacks(lacking.get(0).name()) != 1) {
            return List.of();
        }
        MemberCase server = lacking.get(0);
        return List.of(new Hypothesis(
                Cause.LINK_CUT,
                null,
                List.of(Fact.observed(() -> server.name() + " lacks one bond, while its peers count all of theirs")),
                List.of(),
                List.of(),
                () -> Step.of("link-cut.one-side", server),
                Hypothesis.Reach.NETWORK));
    }

    /** Until the other end has had time to notice, its count may still name the link. */
    private static boolean lossPersists(CaseFile file, Instant now) {
        Verdict partition = file.verdicts().of(Condition.PARTITION, null);
        return partition != null
                && file.stands(Condition.PARTITION)
                && !partition.recovering()
                && (partition.firing()
                        || !now.isBefore(partition.since().plus(LinkGraph.lossShowsWithin(file.plan()))));
    }
}
