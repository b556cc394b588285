package io.quorumwatch.face.metrics;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.Condition;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * How many members lead: straight from the looks, because one that was killed must be gone here before any judge's hold is over. None while
 * somebody who is not seen may lead, unless the judge knows better: 0 would be an alarm. The followers of a leader that is gone go on
 * naming it until its time is up.
 */
final class LeadersFamily {

    private LeadersFamily() {}

    static void collect(FamilySamples samples, ClusterMeters cluster, Instant now) {
        boolean known = false;
        boolean gone = false;
        boolean hidden = false;
        boolean heard = false;
        int leaders = 0;
        Set<String> identities = new HashSet<>(2);
        for (MemberReading reading : cluster.readings(now)) {
            gone |= reading.provesProcessGone();
            boolean tells = reading.signals().has(Signal.LEADS) || reading.provesProcessGone();
            known |= tells;
            hidden |= !tells && mayLead(cluster, reading);
            heard |= reading.signals().isTrue(Signal.HEARS_LEADER);
            if (reading.signals().isTrue(Signal.LEADS)) {
                // Two addresses that lead to one member are no two leaders.
                leaders += reading.identity() == null || identities.add(reading.identity()) ? 1 : 0;
            }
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
