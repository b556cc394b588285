package io.quorumwatch.profile.vault;

import io.quorumwatch.bus.Prose;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.desk.diagnosis.Diagnosis;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * Active nodes that have different cluster ids, or that both commit, are a split brain, even if the agent cannot tell which side is the
 * cluster. A partition alone cannot cause either, and healing one would discard the writes of a side.
 *
 * <p>One side counts as the cluster if only that side has the earlier cluster id, or if it has a majority and has led without a break.
 */
public final class TwoClustersDiagnosis implements Diagnosis {

    private static final String CAUSE = "split-brain";

    @Override
    public List<Hypothesis> consider(CaseFile file, Instant now) {
        List<String> leaders = file.leaders();
        long clusters = leaders.stream()
                .flatMap(name -> Stream.ofNullable(file.state().member(name)))
                .flatMap(
                        leader -> Stream.ofNullable(leader.status().attributes().get("cluster")))
                .distinct()
                .count();
        boolean diverging = leaders.size() > 1 && file.stands(Condition.HISTORY_DIVERGING);
        Fact rivals = Fact.of(
                clusters > 1 || diverging,
                () -> Prose.list(leaders)
                        + (clusters > 1 ? " lead, and report different cluster ids" : " lead and commit"),
                () -> "there are no longer two active nodes");
        return List.of(Hypothesis.proven(CAUSE, null, List.of(rivals), () -> Step.of(CAUSE)));
    }
}
