package io.quorumwatch.watcher.round;

import static io.quorumwatch.catalogue.Condition.ROUND_SLOW;
import static io.quorumwatch.catalogue.Condition.ROUND_STALL;

import io.quorumwatch.bus.Verdict;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.watcher.rule.Rule;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.function.Supplier;

/**
 * True when no round has become final for three round periods and one round deadline. It is unknown if the agent could have missed a round.
 */
record RoundStall(RoundHistory rounds) implements Rule {

    @Override
    public void evaluate(Instant now, ClusterView view, Findings findings) {
        RoundHistory.Wait wait = rounds.currentWait(now, view);
        Instant deadline = wait.since().plus(view.plan().terms().roundStallLimit());
        Supplier<Map<String, Object>> evidence = () -> rounds.evidence(now);
        if (wait.doubt() != null) {
            findings.reportUnknown(ROUND_STALL, null, wait.doubt(), evidence);
        } else if (now.isBefore(deadline)) {
            findings.reportFalse(ROUND_STALL, null, evidence);
        } else if (wait.awaitsScrape()) {
            findings.reportUnsettled(ROUND_STALL, null, deadline, evidence);
        } else {
            findings.reportTrue(ROUND_STALL, null, deadline, evidence);
        }
    }

    /** It also applies to the other conditions about rounds, except the pace, which has its own estimate. */
    @Override
    public Duration timeToDetect(Verdict fired) {
        return ROUND_SLOW.isOf(fired) ? Duration.ZERO : rounds.stallLimit();
    }
}
