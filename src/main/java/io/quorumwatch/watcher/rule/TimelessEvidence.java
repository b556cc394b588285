package io.quorumwatch.watcher.rule;

import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.ConditionSpec;
import io.quorumwatch.catalogue.Timing;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.catalogue.runbook.Runbook;
import java.time.Duration;
import java.util.Set;

/** Lists the conditions that a response proves by its content. A pause of the agent cannot cause them, so it does not lower their severity. */
final class TimelessEvidence {

    private static final Set<ConditionSpec> BUILT_IN = Set.of(
            Condition.MESSAGE_INVALID,
            Condition.CROSS_SAFETY_VIOLATED,
            Condition.MESSAGE_UNDECLARED,
            Condition.FINALITY_VIOLATED,
            Condition.CORRUPTION_ALARM,
            Condition.DATABASE_FULL,
            Condition.REVISION_DIVERGED,
            Condition.DATA_DIVERGED);

    private TimelessEvidence() {}

    /** A profile's own rule qualifies if it reports damaged data, and needs no pending period to page. */
    static boolean proves(WatchPlan plan, ConditionSpec condition) {
        if (condition instanceof Condition) {
            return BUILT_IN.contains(condition);
        }
        Timing timing = plan.timing(condition);
        return timing != null
                && Duration.ZERO.equals(timing.pageAfter())
                && Runbook.of(plan.catalogue()).isDataAtRisk(condition.key());
    }
}
