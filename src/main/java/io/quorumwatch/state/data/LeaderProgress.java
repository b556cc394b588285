package io.quorumwatch.state.data;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.state.ObservedMember;

/**
 * What a restarted member has done since it last followed or started.
 *
 * @param advances how often its commit index has risen
 * @param firstCommitted its first commit index as the leader; NaN before that
 */
record LeaderProgress(int advances, double firstCommitted) {

    static final LeaderProgress NONE = new LeaderProgress(0, Double.NaN);

    LeaderProgress with(ObservedMember member, boolean advanced) {
        boolean first = Double.isNaN(firstCommitted) && member.signals().isTrue(Signal.LEADS);
        return new LeaderProgress(
                advances + (advanced ? 1 : 0), first ? member.signals().get(Signal.COMMIT_INDEX) : firstCommitted);
    }

    boolean isApplyingLog(ObservedMember member) {
        return member.signals().get(Signal.APPLIED_INDEX) < firstCommitted;
    }
}
