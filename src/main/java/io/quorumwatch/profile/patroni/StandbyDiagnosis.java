package io.quorumwatch.profile.patroni;

import io.quorumwatch.desk.diagnosis.Diagnosis;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.StalledStandbys;
import java.time.Instant;
import java.util.List;

/** Commits wait for a synchronous standby that stays connected, but confirms no WAL. */
public final class StandbyDiagnosis implements Diagnosis {

    private static final String CAUSE = "sync-standby-stalled";

    @Override
    public List<Hypothesis> consider(CaseFile file, Instant now) {
        ObservedMember primary = file.state().soleLeader(now);
        if (primary == null) {
            return List.of();
        }
        return StalledStandbys.blocking(file.state(), primary, now).stream()
                .map(ObservedMember::name)
                .map(standby -> Hypothesis.proven(
                        CAUSE,
                        standby,
                        List.of(
                                Fact.observed(() -> primary.name() + " needs " + standby + " to confirm its commits"),
                                Fact.observed(() ->
                                        standby + " is behind, and has confirmed no WAL for longer than loop_wait")),
                        () -> Step.of(CAUSE, file.member(standby))))
                .toList();
    }
}
