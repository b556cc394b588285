package io.quorumwatch.state;

import io.quorumwatch.bus.ClientCheck;
import java.time.Instant;
import java.util.List;

/**
 * Finds the synchronous standbys that block every commit. Such a standby keeps its connection, so the primary keeps waiting for it. One that
 * does not respond is left out: it may be restarting, or only out of the agent's reach.
 *
 * <p>A standby is stalled once it responds, but has stood still behind the primary for longer than {@code loop_wait}. That is an outage if the
 * primary lists too few other synchronous standbys.
 */
public final class StalledStandbys {

    /** How many of the standbys that the primary lists must confirm a commit. */
    private static final String AWAITED = "confirmations-awaited";

    /** The primary's settings let a commit return without a standby. */
    private static final String COMMITS_LOCALLY = "commits-locally";

    private StalledStandbys() {}

    /** Returns the stalled standbys if too few others are left to confirm a commit, and otherwise none. */
    public static List<ObservedMember> blocking(ClusterState cluster, ObservedMember primary, Instant now) {
        StandbyWaits waits = cluster.wal().standbys();
        if (waits.waits().isEmpty() || commitsWithoutStandby(primary)) {
            return List.of();
        }
        List<ObservedMember> stalled = cluster.members().stream()
                .filter(member -> member.reachable(now) && StandbyWaits.lists(primary, member))
                .filter(member -> waits.hasWaited(member, LoopWait.of(primary)))
                .toList();
        int left = StandbyWaits.listedBy(primary).size() - stalled.size();
        return left < primary.signals().get(AWAITED) ? stalled : List.of();
    }

    private static boolean commitsWithoutStandby(ObservedMember primary) {
        return primary.signals().isTrue(COMMITS_LOCALLY)
                || primary.checks().stream()
                        .anyMatch(check -> check.kind() == ClientCheck.Kind.WRITE && check.passed());
    }
}
