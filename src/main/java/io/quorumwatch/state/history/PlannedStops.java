package io.quorumwatch.state.history;

import java.time.Instant;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Evidence that a member's processes were stopped on purpose. Queries do not depend on the order in which logs and scrapes arrive. */
final class PlannedStops {

    private static final int CAPACITY = 256;

    private final NavigableSet<Instant> stops = new TreeSet<>();

    /** The latest successful scrape, if it showed a state that the profile repairs by a restart. */
    private @Nullable Instant repairDueAt;

    /** The member logged an orderly shutdown. */
    void add(Instant at) {
        stops.add(at);
        if (stops.size() > CAPACITY) {
            stops.pollFirst();
        }
    }

    /** Records a successful scrape. A need for repair counts only if it was the last state of its process. */
    void scraped(Instant at, boolean restarted, boolean needsRepair) {
        if (restarted && repairDueAt != null) {
            add(repairDueAt);
        }
        repairDueAt = needsRepair ? at : null;
    }

    boolean anyBetween(Instant after, Instant before) {
        Instant stop = stops.higher(after);
        return (stop != null && stop.isBefore(before))
                || (repairDueAt != null && repairDueAt.isAfter(after) && repairDueAt.isBefore(before));
    }
}
