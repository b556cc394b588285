package io.quorumwatch.watcher.round;

import static io.quorumwatch.catalogue.Condition.ROUND_SLOW;

import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Limit;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.watcher.rule.Rule;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.function.Supplier;

/** True when the 95th percentile of the time between rounds has exceeded a period and a fold deadline for {@link Limit#SLOW_ROUNDS} rounds. */
record RoundSlow(RoundHistory rounds) implements Rule {

    @Override
    public void evaluate(Instant now, ClusterView view, Findings findings) {
        UnknownReason doubt = rounds.whyRoundsUnknown(now, view);
        Supplier<Map<String, Object>> evidence = () -> rounds.evidence(now);
        if (doubt != null) {
            findings.reportUnknown(ROUND_SLOW, null, doubt, evidence);
        } else {
            boolean slow = rounds.slowRounds() >= view.plan().limit(Limit.SLOW_ROUNDS);
            findings.reportSeen(slow, ROUND_SLOW, null, now, evidence);
        }
    }

    @Override
    public Duration timeToDetect(Verdict fired) {
        return ROUND_SLOW.isOf(fired) ? rounds.timeToMeasurePace(fired) : Duration.ZERO;
    }
}
