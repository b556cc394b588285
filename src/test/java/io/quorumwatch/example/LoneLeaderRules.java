package io.quorumwatch.example;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.ConditionSpec;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.judge.Rules;
import java.time.Instant;
import java.util.Map;

/** The condition {@code lone-leader} is true for a member that leads without a connection to any peer. */
public final class LoneLeaderRules implements Rules {

    private final ConditionSpec condition;

    public LoneLeaderRules(WatchPlan plan) {
        condition = plan.catalogue().require("lone-leader");
    }

    @Override
    public Concern concern() {
        return Concern.LEADER;
    }

    @Override
    public void assess(Instant now, ClusterView view, Findings findings) {
        for (MemberView member : view.committee()) {
            if (member.seen(now)) {
                boolean alone = member.signals().get(Signal.LEADS) == 1
                        && member.signals().get(Signal.BONDS) == 0;
                findings.reportSeen(alone, condition, member.name(), now, Map::of);
            } else {
                findings.reportUnknown(condition, member.name(), member.whyUnseen(), Map::of);
            }
        }
    }
}
