package io.quorumwatch.metrics;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.Condition;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Exports the number of leaders in the cluster state. The series is absent while an unobserved member may lead, because a 0 would
 * raise a false alert.
 */
final class LeadersFamily {

    private LeadersFamily() {}

    static void collect(FamilySamples samples, ClusterMeters cluster, Instant now) {
        boolean known = false;
        boolean gone = false;
        boolean hidden = false;
        boolean heard = false;
        long leaders = cluster.leaders(now);
        for (MemberReading reading : cluster.readings(now)) {
            gone |= reading.provesProcessGone();
            boolean tells = reading.signals().has(Signal.LEADS) || reading.provesProcessGone();
            known |= tells;
            hidden |= !tells && mayLead(cluster, reading);
            heard |= reading.signals().isTrue(Signal.HEARS_LEADER);
            hidden |= reading.signals().isTrue(Signal.LEADS);
        }
        boolean leaderless = known && !hidden && (gone || !heard);
        if (leaders > 0 || leaderless || lacksLeader(cluster.verdict(Condition.LEADER_ABSENT.key(), null, now))) {
            samples.add(leaders, cluster.name());
        }
    }

    private static boolean mayLead(ClusterMeters cluster, MemberReading reading) {
        return cluster.elects(reading) && !reading.signals().isFalse(Signal.IN_GROUP);
    }

    /** Also while somebody is not seen, a majority may be known to follow nobody. */
    private static boolean lacksLeader(@Nullable Verdict absence) {
        return absence != null && (absence.state() == VerdictState.PENDING || absence.firing());
    }
}
