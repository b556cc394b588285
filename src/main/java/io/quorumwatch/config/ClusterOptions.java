package io.quorumwatch.config;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Optional settings of one cluster. Start from {@link #DEFAULTS} and use the {@code with} methods.
 *
 * @param probeEvery interval of the profile's read-only API probes; null if probes are disabled
 * @param reconnectEvery how often a new connection to each member is tested where no API probes do so
 * @param notReadyOnPage whether every page makes the cluster {@code not_ready}, even while it serves
 * @param labels added to the cluster's notifications, for routing
 * @param agents the fleet agents that may monitor the cluster; empty if any may
 */
public record ClusterOptions(
        @Nullable Duration probeEvery,
        Duration reconnectEvery,
        boolean notReadyOnPage,
        Map<String, String> labels,
        List<String> agents) {

    public static final ClusterOptions DEFAULTS =
            new ClusterOptions(Duration.ofSeconds(10), Duration.ofSeconds(30), false);

    public ClusterOptions {
        labels = Collections.unmodifiableMap(new TreeMap<>(labels));
        agents = List.copyOf(agents);
    }

    /** Creates options without labels or pinned agents. */
    public ClusterOptions(@Nullable Duration probeEvery, Duration reconnectEvery, boolean notReadyOnPage) {
        this(probeEvery, reconnectEvery, notReadyOnPage, Map.of(), List.of());
    }

    /** Returns a copy with another probe interval; null disables probes. */
    public ClusterOptions withProbeEvery(@Nullable Duration interval) {
        return new ClusterOptions(interval, reconnectEvery, notReadyOnPage, labels, agents);
    }

    public ClusterOptions withReconnectEvery(Duration interval) {
        return new ClusterOptions(probeEvery, interval, notReadyOnPage, labels, agents);
    }

    public ClusterOptions withNotReadyOnPage(boolean enabled) {
        return new ClusterOptions(probeEvery, reconnectEvery, enabled, labels, agents);
    }

    public ClusterOptions withLabels(Map<String, String> changed) {
        return new ClusterOptions(probeEvery, reconnectEvery, notReadyOnPage, changed, agents);
    }

    public ClusterOptions withAgents(List<String> changed) {
        return new ClusterOptions(probeEvery, reconnectEvery, notReadyOnPage, labels, changed);
    }
}
