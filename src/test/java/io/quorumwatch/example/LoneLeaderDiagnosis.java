package io.quorumwatch.example;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.desk.diagnosis.Diagnosis;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.desk.evidence.MemberCase;
import java.time.Instant;
import java.util.List;

/** A member that leads without any peer runs as a cluster of its own. The profile declares the cause {@code started-alone}. */
public final class LoneLeaderDiagnosis implements Diagnosis {

    private static final String CAUSE = "started-alone";

    @Override
    public List<Hypothesis> consider(CaseFile file, Instant now) {
        return file.committee().stream()
                .filter(MemberCase::answers)
                .map(member -> Hypothesis.proven(
                        CAUSE, member.name(), List.of(leadsAlone(member)), () -> Step.of(CAUSE, member)))
                .toList();
    }

    private static Fact leadsAlone(MemberCase member) {
        return Fact.of(
                member.signal(Signal.LEADS) == 1 && member.signal(Signal.BONDS) == 0,
                () -> member.name() + " leads without a peer",
                () -> member.name() + " has a peer, or does not lead");
    }
}
