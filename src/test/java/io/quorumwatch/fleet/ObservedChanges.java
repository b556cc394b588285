package io.quorumwatch.fleet;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reports modelled observations to a coordinator as sparingly as an agent may: new scrape times and figures are no change. */
public final class ObservedChanges {

    private final Map<String, List<Object>> last = new HashMap<>();

    public void report(FleetCoordinator coordinator, String cluster, @Nullable Observation observation) {
        List<Object> essentials = observation == null ? List.of() : essentials(observation);
        if (essentials.equals(last.put(cluster, essentials))) {
            coordinator.onLocalFigures(cluster);
        } else {
            coordinator.onLocalChange(cluster);
        }
    }

    private static List<Object> essentials(Observation observation) {
        return Arrays.asList(
                observation.evaluated(),
                observation.reached().keySet(),
                observation.failed().keySet(),
                observation.health().components().values().stream()
                        .map(each -> Arrays.asList(each.name(), each.status(), each.reason()))
                        .toList(),
                observation.incident(),
                observation.verdicts(),
                observation.checkpointed());
    }
}
