package io.quorumwatch.profile.etcd;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.runbook.Cause;
import io.quorumwatch.desk.diagnosis.Diagnosis;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.desk.evidence.Truth;
import java.time.Instant;
import java.util.List;

/** A learner exchanges Raft messages only with the leader. When a stopped voter leaves no leader, its silence is not a network fault. */
public final class IdleLearnerDiagnosis implements Diagnosis {

    @Override
    public List<Hypothesis> consider(CaseFile file, Instant now) {
        return List.of();
    }

    @Override
    public List<Fact> excludes(Hypothesis other, CaseFile file, Instant now) {
        if (!other.cause().equals(Cause.NETWORK_PARTITION) && !other.cause().equals(Cause.LINK_CUT)) {
            return List.of();
        }
        boolean learner = file.state().members().stream()
                .anyMatch(member -> member.up()
                        && file.plan().inCommittee(member.name())
                        && (member.status().roleUncertain() || member.signals().isTrue(Signal.LEARNER)));
        return List.of(new Fact(
                Truth.of(learner && file.gone() > 0 && file.leaders().isEmpty()),
                () -> "a member may be a learner, which is silent while there is no leader"));
    }
}
