package io.quorumwatch.runtime;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.incident.journal.ClusterMemory;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Collects the incident tracker's output when it goes to the fleet instead of the bus and the journal. Thread-safe. */
final class LocalIncidents {

    private final Map<String, Incident> incidents = new ConcurrentHashMap<>();
    private final Map<String, List<Verdict>> verdicts = new ConcurrentHashMap<>();
    private volatile Consumer<String> onChange = name -> {};

    /** The listener gets the name of each updated cluster. */
    void listen(Consumer<String> listener) {
        onChange = listener;
    }

    void update(Incident incident) {
        incidents.put(incident.watched(), incident);
        onChange.accept(incident.watched());
    }

    void update(ClusterMemory memory) {
        verdicts.put(memory.watched(), memory.standing());
        onChange.accept(memory.watched());
    }

    void retain(Set<String> clusters) {
        incidents.keySet().retainAll(clusters);
        verdicts.keySet().retainAll(clusters);
    }

    @Nullable
    Incident incident(String cluster) {
        return incidents.get(cluster);
    }

    List<Verdict> verdicts(String cluster) {
        return verdicts.getOrDefault(cluster, List.of());
    }
}
