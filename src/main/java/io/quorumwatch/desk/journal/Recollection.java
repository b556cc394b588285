package io.quorumwatch.desk.journal;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.JsonForm;
import io.quorumwatch.bus.JsonText;
import io.quorumwatch.disk.FormatVersion;
import io.quorumwatch.time.Instants;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the records of a journal come to: what stands in each cluster, which incidents were resolved last, and who has not been told so.
 * Pure; used by one thread at a time.
 */
final class Recollection {

    /** So many resolved incidents are remembered, over all clusters. */
    static final int RESOLVED = 100;

    /**
     * What stood longer ago is another story: in an hour a cluster may have healed and fallen ill again. Prometheus takes up its alerts
     * after as long (its flag {@code --rules.alert.for-outage-tolerance}).
     */
    static final Duration WORTH_RESUMING = Duration.ofHours(1);

    private final Map<String, ClusterMemory> standing = new TreeMap<>();
    private final Map<String, Incident> open = new TreeMap<>();
    private final Deque<Incident> resolved = new ArrayDeque<>();
    private Untold untold = Untold.NOTHING;
    private Instant until = Instant.MIN;
    private int ignored;
    private boolean versioned;

    /** Takes in one record. One that is not understood is left out: an agent of another version may have written it. */
    void recall(String record) {
        try {
            Map<String, Object> json = JsonText.read(versioned ? record : JournalFormat.redactCommands(record));
            switch (JournalRecord.text(json, "kind")) {
                case JournalRecord.INCIDENT -> hear(JsonForm.read(Incident.class, json));
                case JournalRecord.STANDING -> hear(JournalRecord.memory(json));
                case JournalRecord.UNTOLD -> hear(JournalRecord.untold(json));
                case JournalRecord.JOURNAL -> versioned = json.containsKey(FormatVersion.FIELD);
                default -> {}
            }
            livedAt(JournalRecord.at(json));
        } catch (IllegalArgumentException ofAnotherVersion) {
            ignored++;
        }
    }

    /** How many records were not understood. */
    int ignored() {
        return ignored;
    }

    void hear(Incident incident) {
        if (!incident.resolved()) {
            open.put(incident.watched(), incident);
            return;
        }
        open.remove(incident.watched());
        resolved.addFirst(incident);
        while (resolved.size() > RESOLVED) {
            resolved.removeLast();
        }
    }

    void hear(ClusterMemory memory) {
        if (memory.standing().isEmpty()) {
            standing.remove(memory.watched());
        } else {
            standing.put(memory.watched(), memory);
        }
    }

    void hear(Untold present) {
        untold = present;
    }

    /** The agent was there at that time. */
    void livedAt(Instant time) {
        until = Instants.later(until, time);
    }

    /** What an agent that starts now goes on with. */
    Remembered remembered() {
        Set<String> names = new TreeSet<>(standing.keySet());
        names.addAll(open.keySet());
        // Of an incident that is not remembered any more nobody can be told.
        Set<String> incidents = Stream.concat(open.values().stream(), resolved.stream())
                .map(Incident::id)
                .collect(Collectors.toSet());
        return new Remembered(
                until, names.stream().map(this::memory).toList(), List.copyOf(resolved), untold.of(incidents));
    }

    private ClusterMemory memory(String cluster) {
        ClusterMemory known = standing.get(cluster);
        return new ClusterMemory(
                cluster,
                known == null ? Set.of() : known.addresses(),
                until,
                open.get(cluster),
                known == null ? List.of() : known.standing());
    }

    /** Whether what stood is another story by now. */
    boolean isTooOld(Instant now) {
        return until.isBefore(now.minus(WORTH_RESUMING));
    }

    /** Nobody goes on with what stood: what was open was followed no longer than this. */
    void end() {
        standing.clear();
        for (Incident incident : List.copyOf(open.values())) {
            hear(incident.closed(until));
        }
    }

    /** Records that come to the same as all that were read. */
    List<String> records() {
        List<String> records = new ArrayList<>();
        resolved.descendingIterator().forEachRemaining(incident -> records.add(JournalRecord.of(incident)));
        open.values().forEach(incident -> records.add(JournalRecord.of(incident)));
        standing.values().forEach(memory -> records.add(JournalRecord.of(memory)));
        if (!untold.equals(Untold.NOTHING)) {
            records.add(JournalRecord.of(untold, until));
        }
        return records;
    }
}
