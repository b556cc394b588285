package io.quorumwatch.profile.zksync;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.catalogue.ConditionSpec;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.watcher.rule.ConcernRule;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** Decides whether the chain serves: it does if its main node is healthy, or any node if no main node is watched. */
public final class AvailabilityRules implements ConcernRule {

    private WatchPlan plan;

    public AvailabilityRules(WatchPlan plan) {
        this.plan = plan;
    }

    @Override
    public Concern concern() {
        return Concern.MEMBER;
    }

    @Override
    public void onPlanChange(WatchPlan changed, Set<String> members) {
        plan = changed;
    }

    @Override
    public void evaluate(Instant now, ClusterView view, Findings findings) {
        ConditionSpec condition = plan.catalogue().require("chain-unavailable");
        if (plan.timing(condition) == null) {
            return;
        }
        List<MemberView> main = view.members().stream()
                .filter(member -> member.role().equals("main"))
                .toList();
        Collection<MemberView> required = main.isEmpty() ? view.members() : main;
        boolean serving = required.stream()
                .anyMatch(member -> member.seen(now)
                        && member.signals().isFalse(Signal.UNREADY)
                        && member.signals().isTrue(Signal.IN_GROUP));
        Supplier<Map<String, Object>> evidence = () -> {
            List<String> names = required.stream().map(MemberView::name).toList();
            return required.stream()
                            .noneMatch(member ->
                                    member.seen(now) || member.observed().stopped())
                    ? Map.of("members", names, Figures.ONLY_UNSEEN, true)
                    : Map.of("members", names);
        };
        if (serving || required.stream().allMatch(MemberView::looked)) {
            findings.reportSeen(!serving, condition, null, now, evidence);
        } else {
            findings.reportUnknown(condition, null, UnknownReason.NOT_LOOKED_YET, evidence);
        }
    }
}
