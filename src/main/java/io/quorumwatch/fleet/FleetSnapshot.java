package io.quorumwatch.fleet;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The coordinator's output, for readers on any thread.
 *
 * @param disputed the clusters that are {@linkplain ClusterStatus#isDisputed disputed}, by name
 * @param nanos when it was made, by the monotonic clock
 * @param mayNotify whether local subscribers have had time to receive the current incidents
 */
record FleetSnapshot(
        FleetView view,
        SortedMap<String, ClusterStatus> clusters,
        List<ClusterStatus> disputed,
        long nanos,
        boolean mayNotify) {

    static List<FleetView.Agent> agents(
            Map<String, AgentStatus> live,
            Map<String, String> settings,
            Collection<ClusterStatus> clusters,
            Function<String, Duration> ages) {
        Map<String, List<String>> differences = new HashMap<>();
        for (ClusterStatus cluster : clusters) {
            cluster.differing()
                    .forEach(agent -> differences
                            .computeIfAbsent(agent, key -> new ArrayList<>())
                            .add("clusters." + cluster.view().name()));
        }
        List<FleetView.Agent> agents = new ArrayList<>();
        live.forEach((name, status) -> {
            // An earlier release does not send every key.
            Stream<String> keys = settings.keySet().stream()
                    .filter(status.settings()::containsKey)
                    .filter(key ->
                            !Objects.equals(settings.get(key), status.settings().get(key)))
                    .sorted();
            agents.add(new FleetView.Agent(
                    name,
                    status.version(),
                    ages.apply(name),
                    status.leaving(),
                    Stream.concat(keys, differences.getOrDefault(name, List.of()).stream())
                            .toList()));
        });
        return List.copyOf(agents);
    }

    /** Whether the coordinator has stalled for so long that other agents may have taken over. */
    boolean isExpired(long now) {
        return now - nanos >= JoinState.PAUSE.toNanos();
    }
}
