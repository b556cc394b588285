package io.quorumwatch.generate;

import static io.quorumwatch.generate.AlertTests.AGENT;
import static io.quorumwatch.generate.AlertTests.OTHER_AGENT;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Generated tests for the alerts on agents and fleets. Each fault begins after one minute. */
final class MonitoringScenarios {

    private static final Map<String, String> FLEET_LABELS = Map.of("job", "quorumwatch");
    private static final Map<String, String> AGENT_LABELS = Map.of("job", "quorumwatch", "instance", "watcher-1:9745");
    private static final Map<String, String> CLUSTER_LABELS = Map.of("job", "quorumwatch", "watched", "acme");
    private static final String FAULTY = "watched=\"acme\"";
    private static final String OTHER = "watched=\"other\"";
    private static final String AFFECTED = "component=\"leader\", status=\"affected\"";

    private MonitoringScenarios() {}

    static AlertTests.Course of(Alert alert) {
        return switch (alert.key()) {
            case "agent-absent" -> scenario(alert, Map.of(), Map.of(series("info", AGENT), "1 stale"));
            case "agent-down" ->
                scenario(
                        alert,
                        AGENT_LABELS,
                        Map.of(
                                series("info", AGENT),
                                "1 stale",
                                series("info", OTHER_AGENT),
                                "1x9",
                                "up{" + AGENT + "}",
                                "1 0x9",
                                "up{instance=\"another:9100\", job=\"node\"}",
                                "0x9"));
            case "cluster-unwatched" ->
                scenario(
                        alert,
                        CLUSTER_LABELS,
                        Map.of(
                                series("info", AGENT), "1 stale",
                                series("info", OTHER_AGENT), "1x9",
                                series("component_status", AGENT, FAULTY, AFFECTED), "0 stale",
                                series("component_status", OTHER_AGENT, OTHER, AFFECTED), "0 stale"));
            case "cluster-unjudged" ->
                scenario(
                        alert,
                        CLUSTER_LABELS,
                        Map.of(
                                series("component_status", AGENT, FAULTY, AFFECTED), "0 1x9",
                                series("component_status", AGENT, OTHER, AFFECTED), "0 1x9",
                                series("condition_firing", AGENT, OTHER, "condition=\"leader-churn\""), "0 1x9"));
            case "fleet-split" ->
                scenario(
                        alert,
                        FLEET_LABELS,
                        Map.of(
                                series("fleet_agents", AGENT), "2 1x9",
                                series("fleet_agents", OTHER_AGENT), "2 1x9"));
            case "fleet-config-mismatch" ->
                scenario(
                        alert,
                        FLEET_LABELS,
                        Map.of(
                                series("fleet_config_mismatches", AGENT), "0 1x19",
                                series("fleet_config_mismatches", OTHER_AGENT), "0 1x19"));
            case "fleet-agent-cut-off" ->
                scenario(
                        alert,
                        AGENT_LABELS,
                        Map.of(
                                series("fleet_cut_off", AGENT, FAULTY), "0 1x9",
                                series("fleet_cut_off", AGENT, OTHER), "0 1x9",
                                series("fleet_cut_off", OTHER_AGENT, FAULTY), "0x9"));
            case "fleet-cluster-unwatched" ->
                scenario(
                        alert,
                        CLUSTER_LABELS,
                        Map.of(
                                series("fleet_replicas", AGENT, FAULTY), "1 0x9",
                                series("fleet_cluster_ready", OTHER_AGENT, FAULTY), "1 stale"));
            default -> throw new IllegalArgumentException("no test scenario for " + alert.key());
        };
    }

    private static AlertTests.Course scenario(Alert alert, Map<String, String> labels, Map<String, String> series) {
        long pending = alert.hold().toMinutes();
        return new AlertTests.Course(
                alert.key() + " fires after its pending period",
                alert,
                new TreeMap<>(series),
                labels,
                List.of("0m", pending + "m"),
                List.of((pending + 1) + "m"));
    }

    private static String series(String name, String... labels) {
        return "quorumwatch_" + name + "{" + String.join(", ", labels) + "}";
    }
}
