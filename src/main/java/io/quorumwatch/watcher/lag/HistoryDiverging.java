package io.quorumwatch.watcher.lag;

import static io.quorumwatch.catalogue.Condition.HISTORY_DIVERGING;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.judge.MemberView.Sight;
import io.quorumwatch.state.Membership;
import io.quorumwatch.state.member.DiskSync;
import io.quorumwatch.watcher.rule.Evidence;
import io.quorumwatch.watcher.rule.RivalLeaders;
import io.quorumwatch.watcher.rule.Rule;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * True when two leaders both advance their commit index. mosaik has no fixed quorum, so both sides of a partition commit. The losing side's
 * index does not fall when the partition heals, so this is the only proof of the coming loss.
 */
final class HistoryDiverging implements Rule {

    private final Map<String, Branch> branches = new TreeMap<>();

    @Override
    public void evaluate(Instant now, ClusterView view, Findings findings) {
        int leaders = view.leaders(now).size();
        int unknownRoles = view.picture(now).withUnknownRole();
        List<Instant> moved = branches.isEmpty() ? List.of() : moves();
        Supplier<Map<String, Object>> evidence = this::evidence;
        if (leaders >= 2 && moved.size() >= 2) {
            findings.reportTrue(HISTORY_DIVERGING, null, moved.get(1), evidence);
        } else if (!view.allLooked()) {
            findings.reportUnknown(HISTORY_DIVERGING, null, UnknownReason.NOT_LOOKED_YET, evidence);
        } else if (hides(now, view)) {
            findings.reportUnknown(HISTORY_DIVERGING, null, UnknownReason.MEMBER_HIDDEN, evidence);
        } else if (moved.size() >= 2) {
            findings.reportUnknown(HISTORY_DIVERGING, null, UnknownReason.LEADER_UNKNOWN, evidence);
        } else if (view.count(member -> member.joined(now)) < witnessesNeeded(now, view)) {
            findings.reportUnknown(HISTORY_DIVERGING, null, UnknownReason.MEMBER_UNSEEN, evidence);
        } else if (view.picture(now).withKnownRole() == 0 || view.telling(Signal.COMMIT_INDEX, now) == 0) {
            findings.reportUnknown(HISTORY_DIVERGING, null, UnknownReason.NO_SIGNAL, evidence);
        } else if (unknownRoles > 0 && leaders + unknownRoles >= 2) {
            findings.reportUnknown(HISTORY_DIVERGING, null, UnknownReason.LEADER_UNKNOWN, evidence);
        } else {
            findings.reportFalse(HISTORY_DIVERGING, null, evidence);
        }
    }

    /** A member that was recovered alone is the whole cluster, once those that it no longer lists, or that had its id, have stopped. */
    private static int witnessesNeeded(Instant now, ClusterView view) {
        Membership membership = view.state().membership();
        boolean recoveredAlone = membership.voters().size() == 1
                && !(membership.removed().isEmpty() && membership.duplicates().isEmpty())
                && view.count(member -> member.sight(now) != Sight.GONE) == 1;
        return recoveredAlone ? 1 : 2;
    }

    /** Whether one of the leaders does not respond, and may still lead. */
    private boolean hides(Instant now, ClusterView view) {
        return view.count(each -> branches.containsKey(each.name()) && each.sight(now) == Sight.UNSEEN) > 0;
    }

    /** When each branch moved for the first time, in order. */
    private List<Instant> moves() {
        return branches.values().stream()
                .map(branch -> branch.movedAt)
                .filter(at -> !at.equals(Instant.MAX))
                .sorted()
                .toList();
    }

    private Map<String, Object> evidence() {
        Evidence evidence = new Evidence();
        for (Map.Entry<String, Branch> entry : branches.entrySet()) {
            evidence = evidence.number("from_" + entry.getKey(), entry.getValue().from)
                    .number("to_" + entry.getKey(), entry.getValue().to);
        }
        return evidence.get();
    }

    @Override
    public void onScrape(ClusterView view, MemberView member, MemberReading reading) {
        Instant now = reading.answeredAt();
        List<MemberView> leaders = view.leaders(now);
        if (leaders.size() < 2 && branches.isEmpty()) {
            return;
        }
        if (reading.restarted()) {
            branches.remove(member.name());
        }
        branches.keySet().removeIf(name -> !mayLeadOn(view.member(name), now));
        for (MemberView leader : leaders) {
            Branch branch = branches.computeIfAbsent(
                    leader.name(), name -> new Branch(leader.signals().get(Signal.COMMIT_INDEX)));
            double index = leader.signals().get(Signal.COMMIT_INDEX);
            if (index > branch.to || (Double.isNaN(branch.to) && !Double.isNaN(index))) {
                // A deposed leader with a slow disk still publishes the commits of its own term.
                int needed = leader.signals().has(Signal.MAJORITY_INDEX) ? DiskSync.PROVING_ADVANCES : 1;
                if (!RivalLeaders.onlyOneCanCommit(leaders) && ++branch.advances == needed) {
                    branch.movedAt = now;
                }
                branch.to = index;
            }
        }
        if (branches.size() < 2) {
            branches.clear();
        }
    }

    /** A member may still lead until it is seen to follow, to be outside the group or to have stopped. */
    private static boolean mayLeadOn(@Nullable MemberView member, Instant now) {
        if (member == null || member.sight(now) == Sight.GONE) {
            return false;
        }
        return !member.seen(now) || (member.joined(now) && !member.claim().isFollower());
    }

    @Override
    public void onPlanChange(WatchPlan changed, Set<String> members) {
        branches.keySet().retainAll(members);
    }

    /** One leader's log since it has not been the only one. */
    private static final class Branch {
        private final double from;
        private double to;
        private int advances;
        private Instant movedAt = Instant.MAX;

        private Branch(double from) {
            this.from = from;
            this.to = from;
        }
    }
}
