package io.quorumwatch.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorumwatch.bus.Figures;
import io.quorumwatch.custom.WatcherContext;
import io.quorumwatch.internal.disk.FormatVersion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** When each cluster's backup job last reported a success. Its JSON form is both stored and sent to other agents. Thread-safe. */
final class BackupReports {

    private static final int VERSION = 1;
    private static final ObjectMapper MAPPER = new ObjectMapper();

    /**
     * The time from which the next report is due.
     *
     * @param reported false until the first report; the time is then when reports were first expected
     * @param lost whether earlier reports may have been lost, so that the backup may be overdue already
     */
    private record Entry(Instant at, boolean reported, boolean lost) {

        Entry(Instant at, boolean reported) {
            this(at, reported, false);
        }

        /** The later report, or without one the longer wait. */
        Entry merge(Entry other) {
            if (reported != other.reported) {
                return reported ? this : other;
            }
            if (at.equals(other.at)) {
                return lost ? this : other;
            }
            return at.isAfter(other.at) == reported ? this : other;
        }
    }

    private final Map<String, Entry> clusters = new TreeMap<>();
    private long revision;

    /** Expects reports for exactly these clusters. Returns whether that is a change. */
    synchronized boolean expect(Set<String> names, Instant now) {
        boolean changed = !names.equals(clusters.keySet());
        clusters.keySet().retainAll(names);
        names.forEach(name -> clusters.putIfAbsent(name, new Entry(now, false)));
        return count(changed);
    }

    /** Returns false if the cluster expects no reports. */
    synchronized boolean report(String cluster, Instant now) {
        return count(clusters.replace(cluster, new Entry(now, true)) != null);
    }

    /** Records that the stored reports could not be read. */
    synchronized void markLost() {
        clusters.replaceAll((name, entry) -> new Entry(entry.at(), entry.reported(), !entry.reported()));
    }

    /** Whether the cluster's last report was lost, and none has arrived since. */
    synchronized boolean isLost(String cluster) {
        Entry entry = clusters.get(cluster);
        return entry != null && entry.lost();
    }

    /** Increases with every report, and with every change that {@link #expect} or {@link #merge} makes. */
    synchronized long revision() {
        return revision;
    }

    private boolean count(boolean changed) {
        revision += changed ? 1 : 0;
        return changed;
    }

    synchronized boolean isEmpty() {
        return clusters.isEmpty();
    }

    /** Returns what is wrong with the cluster's reports, or null. */
    synchronized @Nullable String problem(WatcherContext cluster, Duration maxAge) {
        Entry entry = clusters.get(cluster.name());
        if (entry == null) {
            return null;
        }
        if (!BackupWatchers.isPlausible(entry.at(), cluster.now())) {
            // The clock was set back. Waiting for it to catch up would hide missed backups.
            entry = new Entry(cluster.now(), false, entry.lost());
            clusters.put(cluster.name(), entry);
        }
        Instant at = entry.at().truncatedTo(ChronoUnit.SECONDS);
        cluster.addEvidence(entry.reported() ? Figures.LAST_BACKUP_AT : "expected_since", at);
        if (!entry.at().plus(maxAge).isBefore(cluster.now())) {
            return null;
        }
        return entry.reported() ? "it last reported a success at " + at : "it has reported no success since " + at;
    }

    synchronized byte[] toJson() {
        ObjectNode json = MAPPER.createObjectNode().put(FormatVersion.FIELD, VERSION);
        ObjectNode entries = json.putObject("clusters");
        clusters.forEach((name, entry) -> {
            ObjectNode stored =
                    entries.putObject(name).put("at", entry.at().toString()).put("reported", entry.reported());
            if (entry.lost()) {
                stored.put("lost", true);
            }
        });
        return json.toString().getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Adds what a file or another agent knows of the expected clusters, and returns whether that is a change.
     *
     * @throws IOException if the JSON is from a newer release
     * @throws IllegalArgumentException if it is damaged
     */
    synchronized boolean merge(byte[] encoded, Path source, Instant now) throws IOException {
        JsonNode json = parse(encoded);
        FormatVersion.require(json, VERSION, source);
        Map<String, Entry> before = Map.copyOf(clusters);
        for (Map.Entry<String, JsonNode> cluster : json.required("clusters").properties()) {
            Entry other = entry(cluster.getValue());
            if (BackupWatchers.isPlausible(other.at(), now)) {
                clusters.computeIfPresent(cluster.getKey(), (name, own) -> own.merge(other));
            }
        }
        return count(!before.equals(clusters));
    }

    private static JsonNode parse(byte[] encoded) {
        try {
            return MAPPER.readTree(encoded);
        } catch (IOException malformed) {
            throw new IllegalArgumentException("not JSON", malformed);
        }
    }

    private static Entry entry(JsonNode json) {
        try {
            return new Entry(
                    Instant.parse(json.required("at").asText()),
                    json.required("reported").asBoolean(),
                    json.path("lost").asBoolean());
        } catch (DateTimeParseException malformed) {
            throw new IllegalArgumentException("not a time", malformed);
        }
    }
}
