package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.bus.Prose;
import io.quorumwatch.desk.diagnosis.Diagnosis;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.state.ObservedMember;
import java.time.Instant;
import java.util.List;

/** Separate processes that lead under one member id, each with data of its own. */
final class SharedIdDiagnosis implements Diagnosis {

    private static final String CAUSE = "shared-id";

    @Override
    public List<Hypothesis> consider(CaseFile file, Instant now) {
        List<String> leaders = file.state().members().stream()
                .map(ObservedMember::name)
                .filter(file.state()::leadsUnderSharedId)
                .toList();
        if (leaders.size() < 2) {
            return List.of();
        }
        String names = Prose.list(leaders);
        Fact separate =
                Fact.observed(() -> names + " lead under one member id, but their start times or counters differ");
        return List.of(Hypothesis.proven(
                CAUSE, null, List.of(separate), () -> Step.of(CAUSE).with("leaders", names)));
    }
}
