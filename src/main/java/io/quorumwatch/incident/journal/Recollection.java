package io.quorumwatch.incident.journal;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.JsonForm;
import io.quorumwatch.bus.PrivateJson;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.config.Urls;
import io.quorumwatch.internal.disk.FormatVersion;
import io.quorumwatch.internal.time.Instants;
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
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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
     * After a longer downtime, pending periods and counts start again, as with Prometheus' {@code --rules.alert.for-outage-tolerance}. What
     * was firing is kept, because downtime is no evidence of recovery.
     */
    static final Duration WORTH_RESUMING = Duration.ofHours(1);

    private static final Pattern COMMAND_URL =
            Pattern.compile("(?<=(?:curl -s|curl -m 5|inspect) '?)https?://[^\\s'\"\\\\;]+");

    private final Map<String, ClusterMemory> standing = new TreeMap<>();
    private final Map<String, Incident> open = new TreeMap<>();
    private final Deque<Incident> resolved = new ArrayDeque<>();
    private Untold untold = Untold.NOTHING;
    private Instant until = Instant.MIN;
    private boolean versioned;

    /** Takes in one record. One that is not understood is left out: an agent of another version may have written it. */
    void recall(String record) {
        try {
            Map<String, Object> json = PrivateJson.sortedMap(versioned ? record : redactCommands(record));
            switch (JournalRecord.text(json, "kind")) {
                case JournalRecord.INCIDENT -> hear(JsonForm.read(Incident.class, json));
                case JournalRecord.STANDING -> hear(JournalRecord.memory(json));
                case JournalRecord.UNTOLD -> hear(JournalRecord.untold(json));
                case JournalRecord.JOURNAL -> versioned = json.containsKey(FormatVersion.FIELD);
                default -> {}
            }
            livedAt(JournalRecord.at(json));
        } catch (IllegalArgumentException ofAnotherVersion) {
            // Skipped, so that the remaining records are still restored.
        }
    }

    void hear(Incident incident) {
        // The incident of a renamed cluster keeps its id.
        open.values().removeIf(each -> each.id().equals(incident.id()));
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
        // An open incident can be without verdicts, and still needs the addresses to survive a rename.
        if (memory.standing().isEmpty() && memory.addresses().isEmpty()) {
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
        Set<String> names = needed().map(ClusterMemory::watched).collect(Collectors.toCollection(TreeSet::new));
        names.addAll(open.keySet());
        // Of an incident that is not remembered any more nobody can be told.
        Set<String> incidents = Stream.concat(open.values().stream(), resolved.stream())
                .map(Incident::id)
                .collect(Collectors.toSet());
        return new Remembered(
                until, names.stream().map(this::memory).toList(), List.copyOf(resolved), untold.of(incidents));
    }

    private Stream<ClusterMemory> needed() {
        return standing.values().stream()
                .filter(memory -> !memory.standing().isEmpty() || open.containsKey(memory.watched()));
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

    /** Whether the agent was down for longer than {@link #WORTH_RESUMING}. */
    boolean isTooOld(Instant now) {
        return until.isBefore(now.minus(WORTH_RESUMING));
    }

    /** Drops the verdicts that were not firing. */
    void dropPending() {
        standing.replaceAll((cluster, memory) -> new ClusterMemory(
                cluster,
                memory.addresses(),
                memory.at(),
                null,
                memory.standing().stream().filter(Verdict::firing).toList()));
    }

    /** Nobody goes on with what stood: what was open was followed no longer than this. */
    void end() {
        standing.clear();
        for (Incident incident : List.copyOf(open.values())) {
            hear(incident.resolvedAs(null, until));
        }
    }

    /** Records that come to the same as all that were read. */
    List<String> records() {
        List<String> records = new ArrayList<>();
        resolved.descendingIterator().forEachRemaining(incident -> records.add(JournalRecord.of(incident)));
        open.values().forEach(incident -> records.add(JournalRecord.of(incident)));
        needed().forEach(memory -> records.add(JournalRecord.of(memory)));
        if (!untold.equals(Untold.NOTHING)) {
            records.add(JournalRecord.of(untold, until));
        }
        return records;
    }

    /** Unversioned records contain full member URLs in their next steps, which must not be served again. */
    private static String redactCommands(String record) {
        return COMMAND_URL.matcher(record).replaceAll(url -> Matcher.quoteReplacement(Urls.redact(url.group())));
    }
}
