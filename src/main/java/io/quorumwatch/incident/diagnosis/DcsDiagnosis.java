package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.catalogue.Stores;
import io.quorumwatch.catalogue.runbook.Behaviour;
import io.quorumwatch.desk.diagnosis.Diagnosis;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.restart.DcsHealth;
import java.time.Instant;
import java.util.List;

/** The watched cluster that elects this one's leader is down. The members themselves show that late, or as other faults. */
record DcsDiagnosis(DcsHealth health) implements Diagnosis {

    @Override
    public List<Hypothesis> consider(CaseFile file, Instant now) {
        String dcs = Stores.dcsOf(file.plan());
        String cause = file.runbook().causeWith(Behaviour.DCS_OUTAGE);
        if (dcs == null || cause == null || !health.isDown(dcs)) {
            return List.of();
        }
        Fact down = Fact.observed(() -> "the agent also watches its store " + dcs + ", which does not serve");
        return List.of(Hypothesis.proven(cause, null, List.of(down), () -> Step.of(cause)));
    }
}
