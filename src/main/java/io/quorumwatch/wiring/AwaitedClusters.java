package io.quorumwatch.wiring;

import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.incident.journal.ClusterMemory;
import io.quorumwatch.incident.journal.Remembered;
import io.quorumwatch.incident.journal.Successors;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The stored state of clusters that the configuration lacks. A host can add its clusters only after the agent has started, so their
 * incidents stay open for a while. Used on the agent's context unless noted.
 */
final class AwaitedClusters {

    static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final Map<String, ClusterMemory> held = new HashMap<>();
    private volatile boolean waiting;

    void begin() {
        waiting = true;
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
        return due;
    }

    void end() {
        waiting = false;
    }
}
