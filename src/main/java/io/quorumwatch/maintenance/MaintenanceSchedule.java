package io.quorumwatch.maintenance;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A snapshot of all maintenance windows, whether configured or added through the API.
 *
 * @param members the member names of each cluster; empty if they are unknown
 * @param problems storage faults that the operator should see
 */
public record MaintenanceSchedule(List<Window> windows, Map<String, Set<String>> members, List<String> problems) {

    /** The active and scheduled windows. */
    public Stream<Window> open(Instant now) {
        return windows.stream().filter(window -> !window.scope().isOver(now));
    }

    /** The active and scheduled windows that cover the cluster or one of its members. */
    public Stream<Window> open(String cluster, Instant now) {
        Set<String> names = members.getOrDefault(cluster, Set.of());
        return open(now)
                .filter(window -> window.scope().isOn(cluster))
                .filter(window -> names.isEmpty()
                        || window.scope().members().isEmpty()
                        || !Collections.disjoint(names, window.scope().members()));
    }
}
