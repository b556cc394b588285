package io.quorumwatch.state.verdict;

import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.state.verdict.WaitResult.Reason;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Internal: the result of one cluster's waits, for each firing condition and each absence that does not count yet. */
public record WaitResults(String cluster, List<WaitResult> results) {

    public WaitResults {
        results = List.copyOf(results);
    }

    public static WaitResults none(String cluster) {
        return new WaitResults(cluster, List.of());
    }

    /** The verdicts that count, each with the severity that counts. */
    public List<Verdict> counted() {
        return results.stream().flatMap(each -> each.counted().stream()).toList();
    }

    public boolean anyWaits() {
        return results.stream().anyMatch(each -> each.delay() != null);
    }

    /**
     * The highest severity at which a condition fires after the user's longer periods. The other waits only order our own messages, and a
     * gap in the metric would restart an alerting rule.
     */
    public Optional<Severity> afterLongerPeriods(String condition) {
        return results.stream()
                .filter(each ->
                        each.verdict().firing() && each.verdict().condition().equals(condition))
                .flatMap(each -> each.waitsFor(Reason.ABSENCE) || each.waitsFor(Reason.OUTAGE)
                        ? Stream.ofNullable(each.severity())
                        : Stream.of(each.verdict().severity()))
                .max(Comparator.naturalOrder());
    }
}
