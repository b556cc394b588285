package io.quorumwatch.runtime;

import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The outcome of each member's last scrape. Each member counts once, because counting scrapes per second would overweight a dead member. Thread-safe. */
final class ScrapeOutcomes {

    private final Map<Member, Boolean> failed = new ConcurrentHashMap<>();

    private record Member(String watched, String name) {}

    record Sum(int members, int failing) {

        /** When most scrapes fail at once, the fault is probably on the side of the agent. */
        boolean mostFail() {
            return 2 * failing > members;
        }
    }

    void note(String watched, String member, boolean hasFailed) {
        failed.put(new Member(watched, member), hasFailed);
    }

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
