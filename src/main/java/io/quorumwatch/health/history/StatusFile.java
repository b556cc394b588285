package io.quorumwatch.health.history;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorumwatch.disk.FormatVersion;
import io.quorumwatch.disk.StateDirectory;
import io.quorumwatch.disk.StateFile;
import io.quorumwatch.state.ServiceTimeline.Kind;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Persists a {@link StatusHistory} below the journal directory. Every method blocks. */
public final class StatusFile {

    private static final int VERSION = 1;
    private static final ObjectMapper MAPPER = new ObjectMapper();

    private final StateDirectory directory;
    private final StatusHistory history;
    private final StateFile<StatusHistory.Checkpoint> file;
    private volatile boolean restored;

    public StatusFile(StateDirectory directory, StatusHistory history) {
        this.directory = directory;
        this.history = history;
        file = directory.file("history/status.json", this::restoreOnce);
    }

    /**
     * Restores the history.
     *
     * @throws IOException if the file is unreadable, in use or from a newer release; the first save that can read it then restores it
     */
    public void restore() throws IOException {
        directory.requireNoOtherAgent();
        var unused = file.read();
    }

    private StatusHistory.Checkpoint restoreOnce(byte[] content) throws IOException {
        JsonNode json = MAPPER.readTree(content);
        FormatVersion.require(json, VERSION, file.path());
        StatusHistory.Checkpoint stored = parse(json);
        if (!restored) {
            history.restore(stored);
            restored = true;
        }
        return stored;
    }

    private static StatusHistory.Checkpoint parse(JsonNode json) {
        Map<String, short[]> clusters = new HashMap<>();
        for (Map.Entry<String, JsonNode> cluster : json.required("clusters").properties()) {
            if (cluster.getValue().size() != StatusCounters.LENGTH) {
                throw new IllegalArgumentException("wrong number of counters");
            }
            clusters.put(cluster.getKey(), MAPPER.convertValue(cluster.getValue(), short[].class));
        }
        return new StatusHistory.Checkpoint(json.required("newest_interval").asLong(), clusters, service(json));
    }

    /** Files of releases up to 0.5.0 have no periods. */
    private static Map<String, Map<Long, Kind>> service(JsonNode json) {
        Map<String, Map<Long, Kind>> service = new HashMap<>();
        for (Map.Entry<String, JsonNode> cluster : json.path("service").properties()) {
            NavigableMap<Long, Kind> starts = new TreeMap<>();
            cluster.getValue()
                    .properties()
                    .forEach(period -> starts.put(
                            Long.valueOf(period.getKey()),
                            Kind.valueOf(period.getValue().asText())));
            if (!starts.isEmpty() && starts.lastEntry().getValue() != Kind.UNSEEN) {
                throw new IllegalArgumentException("the last period has no end");
            }
            service.put(cluster.getKey(), starts);
        }
        return service;
    }

    /** Replaces the file. A failed write is retried. */
    public void save() {
        file.saveEventually(this::encode);
    }

    private byte[] encode() throws IOException {
        StatusHistory.Checkpoint checkpoint = history.checkpoint();
        return MAPPER.writeValueAsBytes(Map.of(
                FormatVersion.FIELD,
                VERSION,
                "newest_interval",
                checkpoint.newestInterval(),
                "clusters",
                checkpoint.clusters(),
                "service",
                checkpoint.service()));
    }
}
