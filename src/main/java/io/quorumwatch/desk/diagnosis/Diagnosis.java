package io.quorumwatch.desk.diagnosis;

import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import java.time.Instant;
import java.util.List;

/**
 * Derives possible causes from the evidence about one cluster. A profile adds its own under {@code diagnoses}, by class name.
 * Implementations are stateless and have a public constructor without arguments.
 */
@FunctionalInterface
public interface Diagnosis {

    /** The hypotheses, including those that are false now: their facts show that an earlier cause has ended. */
    List<Hypothesis> consider(CaseFile file, Instant now);

    /** Facts that, if true, rule out a hypothesis of another diagnosis. */
    default List<Fact> excludes(Hypothesis other, CaseFile file, Instant now) {
        return List.of();
    }
}
