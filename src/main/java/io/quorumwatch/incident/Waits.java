package io.quorumwatch.incident;

import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.state.verdict.WaitResult;
import io.quorumwatch.state.verdict.WaitResults;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides which of a cluster's firing conditions count yet. The incident, the metrics and the list of waiting messages all read its
 * result. The first stage that delays a condition decides it. Not thread-safe.
 */
final class Waits {

    private final List<Wait> stages;
    private WaitResults latest;

    Waits(String cluster, AgentDelay agentDelay, StandingChores chores, OutageTracker outage) {
        stages = List.of(agentDelay, chores, new AbsenceWait(), outage::delayPages);
        latest = WaitResults.none(cluster);
    }

    /** Runs the stages, and returns the verdicts that belong in the incident. */
    List<Verdict> apply(Wait.Evaluation evaluation) {
        List<WaitResult> results = evaluation.file().verdicts().firing(evaluation.now()).stream()
                .map(WaitResult::of)
                .toList();
        for (Wait stage : stages) {
            results = after(stage, results, evaluation);
        }
        latest = new WaitResults(latest.cluster(), results);
        return latest.counted().stream()
                .filter(each -> each.severity() != Severity.INFO)
                .toList();
    }

    private static List<WaitResult> after(Wait stage, List<WaitResult> before, Wait.Evaluation evaluation) {
        List<Verdict> undecided = new ArrayList<>();
        List<WaitResult> results = new ArrayList<>();
        for (WaitResult each : before) {
            if (each.delay() == null && each.severity() != Severity.INFO) {
                undecided.add(each.verdict());
            } else {
                results.add(each);
            }
        }
        results.addAll(stage.apply(undecided, evaluation));
        return results;
    }

    WaitResults latest() {
        return latest;
    }

    /** Whether time alone can change the result. */
    boolean isDue(Instant now) {
        return latest.anyWaits() || stages.stream().anyMatch(stage -> stage.isDue(now));
    }
}
