package io.quorumwatch.watcher.rule;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Topic;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.profile.concern.ConcernRules;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.verdict.VerdictTable;
import io.quorumwatch.watcher.Watchers;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Checks that evaluating only what a scrape can have changed, and sending only changes, gives the verdicts of a full evaluation. */
public final class EvaluationOracle {

    private final JudgePanel full;
    private final List<ConcernEvaluator> evaluators;
    private final Map<Topic, Verdict> expected = new HashMap<>();
    private VerdictTable table = VerdictTable.EMPTY;
    private Instant now = Instant.MIN;

    public EvaluationOracle(WatchPlan plan) {
        full = new JudgePanel(plan);
        evaluators = Watchers.rulesFor(plan, ConcernRules.ALL).stream()
                .map(rules ->
                        new ConcernEvaluator(new ConcernJudge(plan, rules), 0, update -> table = table.with(update)))
                .toList();
    }

    /** No heartbeat is sent, so its full evaluation cannot cover up for a missed change. */
    public void check(ClusterState state) {
        MemberReading reading = state.reading();
        Instant at = Instants.later(now, reading.answeredAt());
        for (Instant due = now.equals(Instant.MIN) ? at : full.nextChange(now);
                due.isBefore(at);
                due = full.nextChange(now)) {
            now = due;
            full.judge(now).forEach(verdict -> expected.put(verdict.topic(), verdict));
            evaluators.forEach(evaluator -> evaluator.evaluate(now));
        }
        now = at;
        full.read(reading).forEach(verdict -> expected.put(verdict.topic(), verdict));
        evaluators.forEach(evaluator -> evaluator.accept(full.state(), now, 0));
        expected.values().removeIf(verdict -> verdict.reason().equals(ConcernJudge.LEFT));
        expected.forEach((topic, verdict) -> {
            Verdict actual = table.verdict(topic.condition(), topic.subject());
            // A rate over a sliding window also moves between the scrapes of its own member.
            boolean comparable = topic.subject() == null
                    || topic.subject().equals(reading.member())
                    || state.member(topic.subject()) == null;
            if (comparable
                    && (actual == null
                            || actual.state() != verdict.state()
                            || actual.severity() != verdict.severity())) {
                throw new AssertionError("at " + now + ", expected " + verdict + " but was " + actual);
            }
        });
    }
}
