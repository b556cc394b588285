package io.quorumwatch.incident;

import io.quorumwatch.blindspot.BlindSpot;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.Resolution;
import io.quorumwatch.incident.activity.IncidentActivity;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The current incidents and blind spots. Updates cost time per changed cluster; the sorted snapshot is built on the first read after a
 * change. Thread-safe.
 */
public final class IncidentBoard {

    /** How many resolved incidents are kept, over all clusters. */
    static final int REMEMBERED = 100;

    private static final Comparator<Incident> MOST_SEVERE_FIRST = Comparator.comparing(Incident::severity)
            .reversed()
            .thenComparing(Incident::openedAt)
            .thenComparing(Incident::id);

    private final Map<String, Incident> open = new HashMap<>();

    /** The cluster of each open incident, by id. An incident keeps its id when its cluster is renamed. */
    private final Map<String, String> clusterOf = new HashMap<>();

    private final Deque<Incident> recent = new ArrayDeque<>();
    private final SortedMap<String, List<BlindSpot>> blindSpots = new TreeMap<>();
    private final IncidentActivity activity = new IncidentActivity();
    private @Nullable Picture picture;
    private boolean local = true;

    /**
     * All incidents at one time.
     *
     * @param open the open ones, most severe first, then oldest
     * @param recent those that were resolved, the newest first, at most {@value #REMEMBERED}
     * @param blindSpots what cannot be evaluated for lack of inputs
     */
    public record Picture(List<Incident> open, List<Incident> recent, List<BlindSpot> blindSpots) {

        public Picture {
            open = List.copyOf(open);
            recent = List.copyOf(recent);
            blindSpots = List.copyOf(blindSpots);
        }

        /** The incident of this id, open or resolved; null when there is none. */
        public @Nullable Incident find(String id) {
            return Stream.concat(open.stream(), recent.stream())
                    .filter(incident -> incident.id().equals(id))
                    .findFirst()
                    .orElse(null);
        }
    }

    /** The acknowledgements and timelines of these incidents. */
    public IncidentActivity activity() {
        return activity;
    }

    /** Returns the current snapshot. */
    public synchronized Picture picture() {
        if (picture == null) {
            picture = new Picture(
                    open.values().stream().sorted(MOST_SEVERE_FIRST).toList(),
                    List.copyOf(recent),
                    blindSpots.values().stream().flatMap(List::stream).toList());
        }
        return picture;
    }

    /** Returns the cluster's open incident, or null. */
    public synchronized @Nullable Incident open(String cluster) {
        return open.get(cluster);
    }

    synchronized List<Incident> openIncidents() {
        return List.copyOf(open.values());
    }

    /** Returns the blind spots of one cluster. */
    public synchronized List<BlindSpot> blindSpots(String cluster) {
        return blindSpots.getOrDefault(cluster, List.of());
    }

    /** Returns the cluster's latest resolved incident if it ended in a recovery, or null. */
    synchronized @Nullable Incident lastRecovery(String cluster) {
        return recent.stream()
                .filter(incident -> incident.watched().equals(cluster))
                .findFirst()
                .filter(incident -> incident.resolution() != Resolution.REMOVED)
                .orElse(null);
    }

    /** From now on, only {@link #show} changes the incidents. */
    synchronized void ignoreLocalIncidents() {
        local = false;
    }

    /** Shows an incident of this agent's own evaluation. */
    synchronized void update(Incident incident) {
        if (local) {
            show(incident);
        }
    }

    /** Stores the latest state of an open or resolved incident. */
    public synchronized void show(Incident incident) {
        activity.update(incident);
        Optional.ofNullable(clusterOf.remove(incident.id())).ifPresent(open::remove);
        Optional.ofNullable(open.remove(incident.watched())).ifPresent(replaced -> clusterOf.remove(replaced.id()));
        if (incident.resolved()) {
            recent.addFirst(incident);
            if (recent.size() > REMEMBERED) {
                recent.removeLast();
            }
        } else {
            open.put(incident.watched(), incident);
            clusterOf.put(incident.id(), incident.watched());
        }
        picture = null;
    }

    /** Forgets the resolved incidents. */
    public synchronized void clearResolved() {
        recent.clear();
        picture = null;
    }

    /** Restores resolved incidents from the journal, newest first. */
    synchronized void restore(List<Incident> resolved) {
        resolved.stream().limit(REMEMBERED).forEach(recent::addLast);
        picture = null;
    }

    synchronized void updateBlindSpots(String cluster, List<BlindSpot> spots) {
        if (!spots.equals(blindSpots.getOrDefault(cluster, List.of()))) {
            blindSpots.compute(cluster, (name, previous) -> spots.isEmpty() ? null : spots);
            picture = null;
        }
    }
}
