package io.quorumwatch.incident.journal;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.WatchPlan;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * What an agent finds in its journal when it starts.
 *
 * @param until when the agent that wrote it was there last; {@link Instant#MIN} when there was none
 * @param clusters what to go on with, of each cluster of which there is anything
 * @param resolved the incidents that were resolved last, the newest first
 * @param untold who has not been told the end of which of these incidents, open or resolved
 */
public record Remembered(Instant until, Collection<ClusterMemory> clusters, List<Incident> resolved, Untold untold) {

    /** There is no journal, or an empty one. */
    public static final Remembered NOTHING = new Remembered(Instant.MIN, List.of(), List.of(), Untold.NOTHING);

    public Remembered {
        clusters = List.copyOf(clusters);
        resolved = List.copyOf(resolved);
    }

    /** The incidents that were open, by their ids. */
    List<String> open() {
        return clusters.stream()
                .map(ClusterMemory::open)
                .filter(Objects::nonNull)
                .map(Incident::id)
                .toList();
    }

    /** Returns the verdicts from which each of these clusters continues, by its present name. */
    public Map<String, List<Verdict>> standing(Collection<WatchPlan> plans) {
        Map<String, String> successors = Successors.of(clusters, plans);
        Map<String, List<Verdict>> standing = new HashMap<>();
        for (ClusterMemory memory : clusters) {
            String name = successors.get(memory.watched());
            if (name != null) {
                standing.put(name, memory.renamed(name).standing());
            }
        }
        return standing;
    }
}
