package io.quorumwatch.desk.journal;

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

    /** What was true in those of these clusters that are the same, by cluster. */
    public Map<String, List<Verdict>> standing(Collection<WatchPlan> plans) {
        Map<String, List<Verdict>> standing = new HashMap<>();
        Map<String, WatchPlan> byName = new HashMap<>();
        plans.forEach(plan -> byName.put(plan.watched(), plan));
        for (ClusterMemory memory : clusters) {
            WatchPlan plan = byName.get(memory.watched());
            if (plan != null && memory.isOf(plan)) {
                standing.put(memory.watched(), memory.standing());
            }
        }
        return standing;
    }
}
