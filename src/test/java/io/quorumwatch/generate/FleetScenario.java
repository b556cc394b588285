package io.quorumwatch.generate;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/**
 * What the agents export for one cluster, and the alerts that must result, with one character per step.
 *
 * <pre>
 * .  healthy          W P C  firing as warning, page, critical     M  paging, but in maintenance
 * _  not exported     ?      condition unknown                     t  taking over, condition pending
 * X  paging, and flagged as cut off by the fleet                   U  paging, no member reachable
 * d  one member unreachable, condition false                       D  paging, one member unreachable
 * </pre>
 */
record FleetScenario(String cluster, boolean fleet, List<String> agents, String alerts) {

    /** No range of the rules is a multiple of this, because Prometheus 2 and 3 treat range boundaries differently. */
    static final int STEP_SECONDS = 50;

    private static final String ABSENT = "stale";
    private static final String CONDITION = ", condition='quorum-lost'";
    private static final Map<Character, String> SEVERITIES = Map.of('W', "warning", 'P', "page", 'C', "critical");

    /** Returns promtool's input series. */
    List<Fields> series() {
        List<Fields> all = new ArrayList<>();
        for (int agent = 0; agent < agents.size(); agent++) {
            all.add(series(agent, "condition_firing", CONDITION + ", severity='warning'", values("W", ".td")));
            all.add(series(agent, "condition_firing", CONDITION + ", severity='page'", values("PMXUD", "")));
            all.add(series(agent, "condition_firing", CONDITION + ", severity='critical'", values("C", "")));
            all.add(series(agent, "condition_planned", CONDITION, values("M", "WPCXUD")));
            all.add(series(agent, "incidents_open", ", severity='warning'", oneIf("W")));
            all.add(series(agent, "incidents_open", ", severity='page'", oneIf("PXUD")));
            all.add(series(agent, "component_status", ", component='bond', status='not_ready'", zeroIf(".d")));
            all.add(series(agent, "member_up", ", member='m0'", zeroIf("UdD")));
            all.add(series(agent, "member_up", ", member='m1'", zeroIf("U")));
            all.add(series(agent, "member_up", ", member='m2'", zeroIf("U")));
            if (fleet) {
                all.add(series(agent, "fleet_cluster_ready", "", zeroIf("t")));
                all.add(series(agent, "fleet_cut_off", "", oneIf("X")));
                all.add(series(agent, "fleet_replicas", "", state -> "2"));
            }
        }
        return all;
    }

    /** Returns promtool's expression tests: at each step, exactly the expected alert fires for the cluster. */
    List<Fields> expectations() {
        List<Fields> all = new ArrayList<>();
        for (int step = 0; step < alerts.length(); step++) {
            String severity = SEVERITIES.get(alerts.charAt(step));
            String labels = "{alertname='QuorumwatchQuorumLost', severity='" + severity + "'}";
            all.add(new Fields()
                    .and(
                            "expr",
                            "count by (alertname, severity, instance, pod) (ALERTS{alertstate='firing', watched='"
                                    + cluster + "'})")
                    .and("eval_time", step * STEP_SECONDS + "s")
                    .and("exp_samples", severity == null ? List.of() : List.of(Map.of("labels", labels, "value", 1))));
        }
        return all;
    }

    private Fields series(int agent, String metric, String labels, IntFunction<String> value) {
        return new Fields()
                .and(
                        "series",
                        "quorumwatch_%s{job='agents', instance='a%d', pod='p%d', watched='%s'%s}"
                                .formatted(metric, agent, agent, cluster, labels))
                .and(
                        "values",
                        agents.get(agent)
                                .chars()
                                .mapToObj(state -> state == '_' ? ABSENT : value.apply(state))
                                .collect(Collectors.joining(" ")));
    }

    private static IntFunction<String> values(String ones, String zeros) {
        return state -> ones.indexOf(state) >= 0 ? "1" : zeros.indexOf(state) >= 0 ? "0" : ABSENT;
    }

    private static IntFunction<String> oneIf(String states) {
        return state -> states.indexOf(state) >= 0 ? "1" : "0";
    }

    private static IntFunction<String> zeroIf(String states) {
        return state -> states.indexOf(state) >= 0 ? "0" : "1";
    }
}
