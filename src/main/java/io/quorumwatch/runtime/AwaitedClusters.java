package io.quorumwatch.runtime;

import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.Outage;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.incident.journal.ClusterMemory;
import io.quorumwatch.incident.journal.Remembered;
import io.quorumwatch.incident.journal.Successors;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.Alarm;
import io.quorumwatch.internal.time.Timers;
import io.vertx.core.Context;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The stored state of clusters that the configuration lacks. A host can add its clusters only after the agent has started, so their
 * incidents stay open for a while. Used on the agent's context unless noted.
 */
final class AwaitedClusters {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** A key of the deployment's configuration. It is qualified, because a host may pass its own configuration there. */
    private static final String NO_HOST = AwaitedClusters.class.getName() + ".no-host";

    private final Map<String, ClusterMemory> held = new HashMap<>();
    private final Set<String> inOutage = new HashSet<>();
    private volatile boolean waiting;

    /** The options of a deployment that awaits no cluster. */
    static DeploymentOptions withoutHost() {
        return new DeploymentOptions().setConfig(JsonObject.of(NO_HOST, true));
    }

    /** Begins the wait, unless the agent was deployed {@link #withoutHost}. */
    void begin(Context agent) {
        JsonObject deployment = agent.config();
        waiting = deployment == null || !deployment.containsKey(NO_HOST);
    }

    /** Ends the wait after its timeout. {@code replan} then closes the restored incidents of the clusters that nobody has added. */
    void scheduleEnd(Timers timers, AgentClock clock, Runnable replan) {
        if (waiting) {
            new Alarm(timers, clock, () -> end(replan)).setIn(TIMEOUT);
        }
    }

    private void end(Runnable replan) {
        waiting = false;
        replan.run();
    }

    void noteOutages(Remembered journal) {
        journal.clusters().stream()
                .filter(AwaitedClusters::hasOpenOutage)
                .map(ClusterMemory::watched)
                .forEach(inOutage::add);
    }

    /** An incident has an {@link Outage} only from its first page on. */
    private static boolean hasOpenOutage(ClusterMemory memory) {
        Incident incident = memory.open();
        if (incident == null) {
            return false;
        }
        Outage outage = Outage.of(incident);
        Impact impact = incident.impact();
        return (outage != null && outage.open()) || (impact != null && impact.service() != Impact.Service.SERVING);
    }

    /** The awaited clusters that were in an outage when the agent stopped. */
    Set<String> inOutage() {
        return waiting ? Set.copyOf(inOutage) : Set.of();
    }

    /** Whether a cluster that is missing may still be added. May be called from any thread. */
    boolean isWaiting() {
        return waiting;
    }

    /** Returns the journal without the clusters that wait. */
    Remembered holdBack(Remembered journal, Collection<WatchPlan> configured) {
        Set<String> continued = Successors.of(journal.clusters(), configured).keySet();
        List<ClusterMemory> others = new ArrayList<>();
        for (ClusterMemory memory : journal.clusters()) {
            if (waiting && !continued.contains(memory.watched())) {
                held.put(memory.watched(), memory);
            } else {
                others.add(memory);
            }
        }
        return new Remembered(journal.until(), others, journal.resolved(), journal.untold());
    }

    /** Removes and returns the state of the clusters that have been added, or of all once the wait has ended. */
    List<ClusterMemory> release(Set<String> present) {
        List<ClusterMemory> due = held.values().stream()
                .filter(memory -> !waiting || present.contains(memory.watched()))
                .toList();
        due.forEach(memory -> held.remove(memory.watched()));
        inOutage.removeAll(present);
        return due;
    }
}
