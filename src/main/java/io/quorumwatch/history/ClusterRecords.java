package io.quorumwatch.history;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.catalogue.DroppedVoter;
import io.quorumwatch.catalogue.StoredPosition;
import io.quorumwatch.recovery.LastKnownMembers;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The record of every cluster, by name. Thread-safe. A call can take time per cluster, so keep it off event loops. */
public final class ClusterRecords {

    /** Spans and events per batch, which keeps it far below the fleet's limit for a message. */
    static final int BATCH_SIZE = 20_000;

    private final String instance = UUID.randomUUID().toString();
    private final Map<String, ClusterRecord> records = new HashMap<>();

    /** The revision at which each observation last changed, by its id. */
    private final Map<String, Long> changedAt = new HashMap<>();

    private final Map<String, PositionAtStart> positionsAtStart = new HashMap<>();

    private Set<String> configured = Set.of();
    private long revision;
    private boolean restoredSinceConfigured;

    /** How far another agent has read the changes of one process. */
    public record Cursor(String instance, long revision) {

        public static final Cursor START = new Cursor("", 0);
    }

    record Change(String cluster, Observation observation) {}

    /** Changes, and the cursor for those that follow. */
    record Batch(Cursor next, List<Change> changes) {}

    /** The last 30 days of a cluster; all unseen if nothing is known of it. */
    public RecordView view(String cluster, Instant now) {
        return new RecordView(record(cluster), now);
    }

    /** The view of the incident's cluster, which may have another name by now. */
    public RecordView view(Incident incident, Instant now) {
        return new RecordView(recordOf(incident), now);
    }

    private synchronized ClusterRecord recordOf(Incident incident) {
        ClusterRecord named = record(incident.watched());
        return Stream.concat(Stream.of(named), records.values().stream())
                .filter(each -> each.hasIncident(incident.id()))
                .findFirst()
                .orElse(named);
    }

    synchronized ClusterRecord record(String cluster) {
        return records.getOrDefault(cluster, ClusterRecord.EMPTY);
    }

    /** Null if this agent has not seen them. */
    public synchronized @Nullable LastKnownMembers members(String cluster) {
        return record(cluster).members();
    }

    /** What was stored of the data of the cluster at these addresses, if that still applies. */
    public synchronized Optional<StoredPosition> storedPosition(String cluster, Set<String> addresses) {
        return Optional.ofNullable(positionsAtStart.get(cluster))
                .filter(stored -> stored.appliesTo(addresses, record(cluster)))
                .map(PositionAtStart::position);
    }

    /** These clusters begin a new history, which is not compared with their positions so far. */
    public synchronized void forgetPositions(Predicate<String> clusters) {
        positionsAtStart.keySet().removeIf(clusters);
        List.copyOf(records.keySet()).stream()
                .filter(clusters)
                .forEach(cluster -> rememberPosition(cluster, StoredPosition.NONE));
    }

    /** A position that has only risen causes no save. */
    synchronized void rememberPosition(String cluster, @Nullable StoredPosition position) {
        ClusterRecord known = record(cluster);
        if (position != null) {
            records.put(cluster, known.withPosition(position));
            StoredPosition before = known.position();
            boolean risen = before != null
                    && position.position() >= before.position()
                    && position.lacking().equals(before.lacking());
            revision += risen ? 0 : 1;
        }
    }

    /** The voters that were dropped from the cluster at these addresses. */
    public synchronized List<DroppedVoter> droppedVoters(String cluster, Set<String> addresses) {
        ClusterRecord known = record(cluster);
        return Collections.disjoint(known.addresses(), addresses) ? List.of() : known.dropped();
    }

    synchronized void rememberDropped(String cluster, List<DroppedVoter> dropped) {
        ClusterRecord known = record(cluster);
        if (!known.dropped().equals(dropped)) {
            records.put(cluster, known.withDropped(dropped));
            revision++;
        }
    }

    /** New positions alone cause no save. */
    synchronized void remember(String cluster, @Nullable LastKnownMembers members) {
        ClusterRecord known = record(cluster);
        if (members != null) {
            records.put(cluster, known.withMembers(members));
            revision += members.differsFrom(known.members()) ? 1 : 0;
        }
    }

    private void addDropped(String cluster, ClusterRecord earlier) {
        if (record(cluster).dropped().isEmpty()) {
            rememberDropped(cluster, earlier.dropped());
        }
    }

    private void rememberIfNewer(String cluster, @Nullable LastKnownMembers stored) {
        LastKnownMembers known = members(cluster);
        if (known == null || (stored != null && stored.at().isAfter(known.at()))) {
            remember(cluster, stored);
        }
    }

    /** Whether records were restored since the last {@link #configure}, and may still be under a cluster's earlier name. */
    public synchronized boolean awaitsConfiguration() {
        return restoredSinceConfigured;
    }

    /** Increases with every change that is worth saving and sharing. */
    synchronized long revision() {
        return revision;
    }

    /** The addresses of every cluster that this agent has had configured. */
    public synchronized Map<String, Set<String>> addresses() {
        return records.entrySet().stream()
                .filter(each -> !each.getValue().addresses().isEmpty())
                .collect(Collectors.toMap(
                        Map.Entry::getKey, each -> each.getValue().addresses()));
    }

    /**
     * Applies a configuration.
     *
     * @param addresses of each configured cluster
     * @param successors the present name of each earlier cluster that has one
     */
    public synchronized void configure(Map<String, Set<String>> addresses, Map<String, String> successors) {
        successors.forEach((earlier, present) -> {
            ClusterRecord renamed = earlier.equals(present) ? null : records.remove(earlier);
            if (renamed != null) {
                renamed.observations().forEach(each -> add(present, each));
                rememberIfNewer(present, renamed.members());
                addDropped(present, renamed);
            }
        });
        addresses.forEach(this::identify);
        configured = Set.copyOf(addresses.keySet());
        restoredSinceConfigured = false;
    }

    private void identify(String cluster, Set<String> addresses) {
        ClusterRecord known = record(cluster);
        if (!known.addresses().equals(addresses)) {
            records.put(cluster, known.withAddresses(addresses));
            revision++;
        }
    }

    /** Stores an observation, unless a copy that is as recent is known. */
    synchronized void add(String cluster, Observation observation) {
        if (!record(cluster).has(observation)) {
            extend(cluster, observation);
            changedAt.put(observation.id(), ++revision);
        }
    }

    /** Like {@link #add}, for an observation that has only grown a little. That causes no save and no message. */
    synchronized void extend(String cluster, Observation observation) {
        records.put(cluster, record(cluster).with(observation));
    }

    /**
     * Drops what has expired.
     *
     * @param trustsClock whether the age of a removed cluster's record is reason enough to delete it
     */
    synchronized void prune(Instant now, boolean trustsClock) {
        long oldest = now.minus(ClusterRecord.RETENTION).toEpochMilli();
        records.replaceAll((cluster, known) -> known.pruned(now));
        records.entrySet()
                .removeIf(each -> trustsClock
                        && !configured.contains(each.getKey())
                        && each.getValue().observations().stream().allMatch(known -> known.end() < oldest));
        changedAt
                .keySet()
                .retainAll(records.values().stream()
                        .flatMap(known -> known.observations().stream())
                        .map(Observation::id)
                        .collect(Collectors.toSet()));
    }

    /** Forgets all that was observed. */
    synchronized void clear() {
        records.replaceAll((cluster, known) -> new ClusterRecord(known.addresses(), List.of()));
        changedAt.clear();
        positionsAtStart.clear();
        revision++;
    }

    /** Drops at least this share of the periods of all clusters, the oldest first. Returns false if there are none. */
    synchronized boolean dropOldest(double share) {
        long[] ends = records.values().stream()
                .flatMap(known -> known.observations().stream())
                .flatMap(each -> each.spans().stream())
                .mapToLong(Span::until)
                .sorted()
                .toArray();
        if (ends.length == 0) {
            return false;
        }
        long cutoff = ends[(int) (share * (ends.length - 1))];
        records.replaceAll((cluster, known) -> known.after(cutoff));
        return true;
    }

    synchronized Map<String, ClusterRecord> snapshot() {
        return new TreeMap<>(records);
    }

    /** Adds what was stored to what has been seen since. */
    synchronized void restore(Map<String, ClusterRecord> stored) {
        restoredSinceConfigured = true;
        stored.forEach((cluster, restored) -> {
            restored.observations().forEach(each -> add(cluster, each));
            rememberIfNewer(cluster, restored.members());
            addDropped(cluster, restored);
            if (record(cluster).position() == null) {
                rememberPosition(cluster, restored.position());
            }
            PositionAtStart.of(restored).ifPresent(position -> positionsAtStart.put(cluster, position));
            if (!configured.contains(cluster)) {
                identify(cluster, restored.addresses());
            }
        });
    }

    /** The oldest changes after the cursor, including those that came from other agents. */
    synchronized Batch changesAfter(Cursor cursor) {
        long known = cursor.instance().equals(instance) ? cursor.revision() : 0;
        List<Change> pending = new ArrayList<>();
        if (known < revision) {
            records.forEach((cluster, each) -> each.observations().stream()
                    .filter(observation -> revisionOf(observation) > known)
                    .forEach(observation -> pending.add(new Change(cluster, observation))));
        }
        pending.sort(Comparator.comparingLong(change -> revisionOf(change.observation())));
        int size = 0;
        for (int i = 0; i < pending.size(); i++) {
            size += pending.get(i).observation().size();
            if (size > BATCH_SIZE && i > 0) {
                Cursor next = new Cursor(instance, revisionOf(pending.get(i).observation()) - 1);
                return new Batch(next, List.copyOf(pending.subList(0, i)));
            }
        }
        return new Batch(new Cursor(instance, revision), pending);
    }

    private long revisionOf(Observation observation) {
        return changedAt.getOrDefault(observation.id(), 0L);
    }
}
