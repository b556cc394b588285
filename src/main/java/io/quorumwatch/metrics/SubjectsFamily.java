package io.quorumwatch.metrics;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import java.time.Instant;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** The members and peer connections of each firing condition, so that a Prometheus alert can name them. */
final class SubjectsFamily {

    /** Bounds the series, because a peer's identity does not come from the configuration. */
    private static final int MAX_PER_CONDITION = 10;

    private SubjectsFamily() {}

    static void collect(FamilySamples samples, ClusterMeters cluster, Instant now) {
        Incident open = cluster.incident();
        if (open == null) {
            return;
        }
        Map<String, SortedSet<String>> subjects = new TreeMap<>();
        for (IncidentCondition each : open.conditions()) {
            String subject = each.subject();
            if (subject != null && each.unplanned() && cluster.judges(each.condition())) {
                subjects.computeIfAbsent(each.condition(), key -> new TreeSet<>())
                        .add(subject);
            }
        }
        subjects.forEach((condition, names) -> names.stream()
                .limit(MAX_PER_CONDITION)
                .forEach(name -> samples.add(1, cluster.name(), condition, name)));
    }
}
