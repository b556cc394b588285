package io.quorumwatch.runtime;

import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.access.UrlHost;
import io.quorumwatch.config.alerting.Maintenance;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells a planned move to other servers, whose data has no common history with that of the old ones, from a loss. */
final class NewHistories {

    private NewHistories() {}

    /** Whether a reload moves every member to another host during a planned outage. Discovery also finds empty replacements. */
    static boolean isPlannedMove(ClusterConfig before, ClusterConfig next, List<Maintenance> windows, Instant now) {
        return !isDiscovered(before)
                && !isDiscovered(next)
                && windows.stream()
                        .anyMatch(window -> window.outage()
                                && window.isOn(next.name())
                                && window.hasBegun(now)
                                && !window.isOver(now))
                && areApart(hosts(before), hosts(next));
    }

    private static boolean isDiscovered(ClusterConfig cluster) {
        return cluster.discover() != null && cluster.discover().hasSource();
    }

    private static boolean areApart(Set<String> before, Set<String> next) {
        return !before.isEmpty() && !next.isEmpty() && Collections.disjoint(before, next);
    }

    private static Set<String> hosts(ClusterConfig cluster) {
        return cluster.members().stream()
                .flatMap(member -> Stream.ofNullable(member.metrics()))
                .flatMap(url -> Stream.ofNullable(UrlHost.host(url)))
                .collect(Collectors.toSet());
    }
}
