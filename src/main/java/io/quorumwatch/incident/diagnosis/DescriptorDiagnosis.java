package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.bus.Signals;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.desk.diagnosis.Diagnosis;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.diagnosis.Step;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.desk.evidence.MemberCase;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** A process that has no file descriptor left, where the profile reads their number and limit. */
final class DescriptorDiagnosis implements Diagnosis {

    private static final String EXHAUSTED = "file-descriptors-exhausted";
    private static final String OPEN = "open-fds";
    private static final String LIMIT = "max-fds";

    /** Descriptors are freed and taken again all the time, so an exhausted process rarely reports exactly its limit. */
    private static final double EXHAUSTED_SHARE = 0.98;

    @Override
    public List<Hypothesis> consider(CaseFile file, Instant now) {
        List<Hypothesis> hypotheses = new ArrayList<>();
        for (MemberCase member : file.members()) {
            Signals signals = member.history().observed().signals();
            double open = signals.get(OPEN);
            double limit = signals.get(LIMIT);
            // Counting needs a descriptor too. ZooKeeper reports -1 when it fails, which alone could have other
            // reasons.
            boolean uncountable = open < 0 && file.stands(Condition.CONNECTIONS_FAILING, member.name());
            if (member.answers() && limit > 0 && (uncountable || open >= EXHAUSTED_SHARE * limit)) {
                Fact fact = Fact.observed(() -> uncountable
                        ? member.name() + " can no longer count its file descriptors, of which it may have "
                                + (long) limit
                        : member.name() + " uses " + (long) open + " of " + (long) limit + " file descriptors");
                hypotheses.add(
                        Hypothesis.proven(EXHAUSTED, member.name(), List.of(fact), () -> Step.of(EXHAUSTED, member)));
            }
        }
        return hypotheses;
    }
}
