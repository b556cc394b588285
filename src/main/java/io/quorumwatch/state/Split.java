package io.quorumwatch.state;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.WatchPlan;
import java.time.Instant;
import java.util.List;

/** A cluster with several sides that accept writes. That puts its data at risk, but is no downtime. */
public final class Split {

    private Split() {}

    /** Whether the condition shows a split whose sides can serve. None can where service needs every member. */
    public static boolean isShownBy(String condition, WatchPlan plan) {
        return !plan.serviceNeeds().everyMember()
                && (condition.equals(Condition.LEADER_MULTIPLE.key())
                        || condition.equals(Condition.HISTORY_DIVERGING.key()));
    }

    /** Whether several members lead this cluster or one of their own, and nothing shows that one of them fails its clients. */
    public static boolean eachSideCommits(ClusterState cluster, Instant now) {
        List<ObservedMember> leaders = cluster.members().stream()
                .filter(member -> member.reachable(now))
                .filter(member -> member.signals().isTrue(Signal.LEADS) || member.isAlone())
                .toList();
        return !cluster.plan().serviceNeeds().everyMember()
                && leaders.size() > 1
                && leaders.stream().allMatch(leader -> commits(cluster, leader));
    }

    private static boolean commits(ClusterState cluster, ObservedMember leader) {
        ServingHistory history = cluster.servingHistory(leader.name());
        return leader.isAlone() ? !history.rejectsWrites() : history.commits() || leader.passesConsensusCheck();
    }
}
