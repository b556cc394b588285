package io.quorumwatch.profile.interop;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.catalogue.ConditionSpec;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.watcher.rule.ConcernRule;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Evaluates {@code chain-unreachable}. A chain's only node is left to {@code messages-unread}, because its restart can take minutes. */
public final class ChainReachRules implements ConcernRule {

    private static final String CHAIN = "chain-id";

    private final ConditionSpec condition;

    public ChainReachRules(WatchPlan plan) {
        condition = plan.catalogue().require("chain-unreachable");
    }

    @Override
    public Concern concern() {
        return condition.concern();
    }

    @Override
    public void evaluate(Instant now, ClusterView view, Findings findings) {
        for (MemberView member : view.members()) {
            double chain = member.signals().get(CHAIN);
            List<MemberView> nodes = view.members().stream()
                    .filter(node -> node.signals().get(CHAIN) == chain)
                    .toList();
            List<Instant> failingSince = nodes.stream()
                    .map(MemberView::failingSince)
                    .filter(Objects::nonNull)
                    .toList();
            if (nodes.size() > 1 && failingSince.size() == nodes.size()) {
                Instant since =
                        failingSince.stream().max(Comparator.naturalOrder()).orElseThrow();
                findings.reportTrue(condition, member.name(), since, () -> Map.of("chain_id", (long) chain));
            } else {
                findings.reportFalse(condition, member.name(), Map::of);
            }
        }
    }
}
