package io.quorumwatch.state.history;

import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.ServiceTimeline;
import java.time.Instant;

/** A rolling restart interrupts the service once for each member that it depends on. Too many restarts have their own condition. */
public final class RestartDowntime {

    private RestartDowntime() {}

    /** Whether the member whose loss began this downtime has stopped, restarted or been replaced. */
    public static boolean explains(ServiceTimeline.Period downtime, ClusterState state) {
        String name = downtime.lostMember();
        ObservedMember member = name == null ? null : state.member(name);
        if (member == null) {
            return name != null;
        }
        Instant restartedAt = member.lifecycle().startedAt();
        // A replaced pod returns as a member without a history.
        Instant firstScrape = member.connectivity().firstSuccessAt();
        return member.stopped()
                || firstScrape == null
                || firstScrape.isAfter(downtime.from())
                || (restartedAt != null && restartedAt.isAfter(downtime.from()))
                || state.approvals().stream().anyMatch(each -> each.member().equals(name));
    }
}
