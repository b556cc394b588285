package io.quorumwatch.profile.patroni;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.catalogue.ConditionSpec;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.state.UnconfiguredPrimary;
import io.quorumwatch.watcher.rule.ConcernRule;
import io.quorumwatch.watcher.rule.Evidence;
import java.time.Instant;
import java.util.Map;

/** Evaluates {@code primary-unwatched}: the replicas stream from a primary that the agent's configuration lacks. */
public final class UnwatchedPrimaryRules implements ConcernRule {

    private final ConditionSpec condition;

    public UnwatchedPrimaryRules(WatchPlan plan) {
        condition = plan.catalogue().require("primary-unwatched");
    }

    @Override
    public Concern concern() {
        return condition.concern();
    }

    @Override
    public void evaluate(Instant now, ClusterView view, Findings findings) {
        UnconfiguredPrimary primary = new UnconfiguredPrimary(view.state(), now);
        UnknownReason blind = view.blind(now);
        if (primary.isProven()) {
            findings.reportTrue(
                    condition,
                    null,
                    now,
                    () -> new Evidence().with("primary", primary.name()).get());
        } else if (blind != null) {
            findings.reportUnknown(condition, null, blind, Map::of);
        } else {
            findings.reportFalse(condition, null, Map::of);
        }
    }
}
