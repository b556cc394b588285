package io.quorumwatch.watcher.leader;

import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Evaluates {@code split-brain-risk}. Where no majority fences a leader, it may go on accepting writes until it is seen to have stepped
 * down. A refused connection usually means that it has stopped, so that only warns.
 */
final class FormerLeaders {

    /** The members for which the condition has been true, and that have not responded since. */
    private final Set<String> atRisk = new HashSet<>();

    void resume(Verdict before) {
        if (Condition.SPLIT_BRAIN_RISK.isOf(before) && before.firing() && before.subject() != null) {
            atRisk.add(before.subject());
        }
    }

    void assess(Instant now, ClusterView view, Findings findings) {
        if (view.plan().timing(Condition.SPLIT_BRAIN_RISK) == null) {
            return;
        }
        List<String> leaders = view.state().leaders(now);
        atRisk.removeIf(name -> view.member(name) == null);
        for (MemberView member : view.committee()) {
            if (member.observed().up()) {
                atRisk.remove(member.name());
            } else if (member.failingSince() != null
                    && !member.seen(now)
                    && member.signals().isTrue(Signal.LEADS)
                    && !leaders.isEmpty()) {
                atRisk.add(member.name());
            }
            if (!member.looked()) {
                findings.reportUnknown(
                        Condition.SPLIT_BRAIN_RISK, member.name(), UnknownReason.NOT_LOOKED_YET, Map::of);
            } else if (atRisk.contains(member.name())) {
                Severity atMost = member.sight(now) == MemberView.Sight.GONE ? Severity.WARNING : Severity.CRITICAL;
                findings.reportTrue(
                        Condition.SPLIT_BRAIN_RISK, member.name(), now, atMost, () -> Map.of(Figures.LEADERS, leaders));
            } else {
                findings.reportFalse(Condition.SPLIT_BRAIN_RISK, member.name(), Map::of);
            }
        }
    }
}
