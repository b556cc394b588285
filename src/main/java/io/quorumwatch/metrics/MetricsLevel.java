package io.quorumwatch.metrics;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** How many families a scrape asks for. */
enum MetricsLevel {
    /** Leaves out details of clusters that the generated rules do not read. */
    BASIC,
    FULL;

    private static final Set<MetricNames> BASIC_PER_CLUSTER = EnumSet.of(
            MetricNames.CLUSTER_INFO,
            MetricNames.CLUSTER_LABELS,
            MetricNames.COMPONENT_STATUS,
            MetricNames.CONDITION_FIRING,
            MetricNames.CONDITION_PLANNED,
            MetricNames.CONDITION_SUBJECT,
            MetricNames.SERVICE_SECONDS,
            MetricNames.MEMBER_UP,
            MetricNames.MEMBER_SERVING,
            MetricNames.LEADERS,
            MetricNames.LEADER_CHANGES,
            MetricNames.FAILURE_TOLERANCE,
            MetricNames.INCIDENTS_OPEN,
            MetricNames.ALERTMANAGER_DELIVERING,
            MetricNames.FLEET_REPLICAS,
            MetricNames.FLEET_CLUSTER_READY,
            MetricNames.FLEET_CUT_OFF);

    private static final Set<String> FULL_ONLY = Stream.of(MetricNames.values())
            .filter(family -> family.labels().contains("watched") && !BASIC_PER_CLUSTER.contains(family))
            .map(MetricNames::baseName)
            .collect(Collectors.toUnmodifiableSet());

    /** Reads the values of the query parameter. Returns null unless there is none, or one that names a level. */
    static @Nullable MetricsLevel parse(List<String> values) {
        if (values.isEmpty()) {
            return FULL;
        }
        return Stream.of(values())
                .filter(level -> values.size() == 1 && level.name().equalsIgnoreCase(values.get(0)))
                .findAny()
                .orElse(null);
    }

    /** Whether it has the family of this {@link MetricNames#baseName}. Every level has those of the JVM and of a host application. */
    boolean includes(String baseName) {
        return this == FULL || !FULL_ONLY.contains(baseName);
    }
}
