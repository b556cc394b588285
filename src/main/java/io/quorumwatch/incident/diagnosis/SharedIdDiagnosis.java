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

/** Several leaders, of which at least one has the member id of another process. */
final class SharedIdDiagnosis implements Diagnosis {

    private static final String CAUSE = "shared-id";

    @Override
    public List<Hypothesis> consider(CaseFile file, Instant now) {
        List<String> sharing = file.state().members().stream()
                .map(ObservedMember::name)
                .filter(file.state()::leadsUnderSharedId)
                .toList();
        List<String> leaders = sharing.size() == 1 ? file.state().leaders(now) : sharing;
        if (leaders.size() < 2) {
            return List.of();
        }
        String names = Prose.list(leaders);
        Fact separate = Fact.observed(() -> "the member id of " + Prose.list(sharing)
                + " is in use at several addresses, whose start times or counters differ");
        return List.of(Hypothesis.proven(
                CAUSE, null, List.of(separate), () -> Step.of(CAUSE).with("leaders", names)));
    }
}
