package io.quorumwatch.web;

import io.quorumwatch.fleet.FleetView;
import io.quorumwatch.health.ClusterSnapshot;
import io.quorumwatch.health.ClusterSnapshots;
import io.quorumwatch.health.MemberSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Whether the agent can serve: its configuration is loaded, and the first look at every cluster is done, or was given up for a reason.
 * How the clusters are is not asked: a watcher that leaves when it has news is of no use.
 *
 * @param missing what is still to come
 * @param givenUp what has been tried once and not seen
 */
record Readiness(List<String> missing, List<String> givenUp) {

    static Readiness of(WebSources sources) {
        Readiness local = of(sources.clusters());
        FleetSources fleet = sources.fleet();
        return fleet == null ? local : local.inFleet(fleet.view().get());
    }

    static Readiness of(ClusterSnapshots snapshots) {
        List<String> missing = new ArrayList<>();
        List<String> givenUp = new ArrayList<>();
        if (!snapshots.declared()) {
            missing.add("configuration: not loaded");
        }
        for (ClusterSnapshot cluster : snapshots.all().values()) {
            if (cluster.members().isEmpty()) {
                givenUp.add(cluster.name() + ": no members discovered");
            }
            for (MemberSnapshot member : cluster.members().values()) {
                String name = cluster.name() + "/" + member.name();
                if (member.last() == null && !cluster.looked()) {
                    missing.add(name + ": not scraped yet");
                } else if (member.last() != null && member.last().failure() != null && member.lastSeen() == null) {
                    givenUp.add(name + ": " + member.last().failureText());
                }
            }
        }
        return new Readiness(missing, givenUp);
    }

    /**
     * Also waits for the join, so that a rollout does not stop the next agent meanwhile. The join has a time limit, after which an agent
     * that is still alone is ready: it watches every cluster, and a rollout that changes Hazelcast's version must be able to finish.
     */
    Readiness inFleet(FleetView fleet) {
        List<String> pending = new ArrayList<>(missing);
        List<String> failed = new ArrayList<>(givenUp);
        if (fleet.joining()) {
            pending.add("fleet: joining");
        } else if (fleet.agents().size() <= 1 && fleet.problem() != null) {
            failed.add("fleet: " + fleet.problem());
        }
        return new Readiness(pending, failed);
    }

    boolean ready() {
        return missing.isEmpty();
    }

    Answer answer(boolean shuttingDown, boolean pretty) {
        String status = shuttingDown ? "shutting_down" : ready() ? "ready" : "not_ready";
        Map<String, Object> json = new TreeMap<>(Map.of("status", status, "missing", missing, "given_up", givenUp));
        return Answer.json(ready() && !shuttingDown ? 200 : 503, json, pretty);
    }
}
