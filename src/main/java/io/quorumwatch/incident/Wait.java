package io.quorumwatch.incident;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.state.verdict.WaitResult;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One stage of {@link Waits}: a reason for which a firing condition may not count yet. */
@FunctionalInterface
interface Wait {

    /**
     * One evaluation of a cluster.
     *
     * @param open its incident so far
     */
    record Evaluation(
            CaseFile file, Readiness readiness, @Nullable Incident open, Instant now) {

        /** Whether the incident has the verdict already, which no wait takes back. */
        boolean isReported(Verdict verdict, Severity atLeast) {
            return open != null
                    && open.conditions().stream()
                            .anyMatch(each -> each.firing()
                                    && each.topic().equals(verdict.topic())
                                    && each.severity().compareTo(atLeast) >= 0);
        }
    }

    /** Returns a result for each verdict that the earlier stages let count, and for any that this one adds. */
    List<WaitResult> apply(List<Verdict> firing, Evaluation evaluation);

    /** Whether it must run again although no condition waits, because time alone can change what it remembers. */
    default boolean isDue(Instant now) {
        return false;
    }
}
