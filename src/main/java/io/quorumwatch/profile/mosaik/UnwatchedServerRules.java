package io.quorumwatch.profile.mosaik;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.catalogue.ConditionSpec;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.watcher.rule.ConcernRule;
import java.time.Instant;
import java.util.Map;

/** Evaluates {@code server-unwatched}: the committee has more servers than the agent's configuration. */
public final class UnwatchedServerRules implements ConcernRule {

    public static final String CONDITION = "server-unwatched";

    private final ConditionSpec condition;

    public UnwatchedServerRules(WatchPlan plan) {
        condition = plan.catalogue().require(CONDITION);
    }

    @Override
    public Concern concern() {
        return condition.concern();
    }

    @Override
    public void evaluate(Instant now, ClusterView view, Findings findings) {
        int configured = view.plan().terms().committeeSize();
        int servers = CommitteeSize.reported(view, now).orElse(configured);
        UnknownReason blind = view.blind(now);
        if (servers > configured) {
            findings.reportTrue(condition, null, now, () -> Map.of("servers", servers, "configured", configured));
        } else if (blind != null) {
            findings.reportUnknown(condition, null, blind, Map::of);
        } else {
            findings.reportFalse(condition, null, Map::of);
        }
    }
}
