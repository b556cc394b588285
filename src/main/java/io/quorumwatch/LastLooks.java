package io.quorumwatch;

import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * How the last look at each member went, over all clusters. Each member counts once, however often it is looked at and whenever its
 * answer comes: a count of the looks of a second would cut through a round of them, and one dead member of three would now and then be
 * most of what is left. Safe for several threads.
 */
final class LastLooks {

    private final Map<Member, Boolean> failed = new ConcurrentHashMap<>();

    private record Member(String watched, String name) {}

    /**
     * How things stand.
     *
     * @param members how many members have been looked at
     * @param failing at how many of them the last look failed
     */
    record Sum(int members, int failing) {

        /** Most of what it looks at failing at once says more about the watcher than about the watched. */
        boolean mostFail() {
            return 2 * failing > members;
        }
    }

    /** A look at a member has ended. */
    void note(String watched, String member, boolean hasFailed) {
        failed.put(new Member(watched, member), hasFailed);
    }

    /** Forgets whoever is not among the members of these clusters. */
    void keepOnly(Collection<ClusterConfig> clusters) {
        Set<Member> present = new HashSet<>();
        for (ClusterConfig cluster : clusters) {
            for (MemberConfig member : cluster.members()) {
                present.add(new Member(cluster.name(), member.name()));
            }
        }
        failed.keySet().retainAll(present);
    }

    Sum sum() {
        int members = 0;
        int failing = 0;
        for (boolean each : failed.values()) {
            members++;
            failing += each ? 1 : 0;
        }
        return new Sum(members, failing);
    }
}
