package io.quorumwatch.health.history;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorumwatch.disk.DirectoryLock;
import io.quorumwatch.disk.DurableFiles;
import io.quorumwatch.disk.FormatVersion;
import io.quorumwatch.state.ServiceTimeline.Kind;
import java.io.CharConversionException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Persists a {@link StatusHistory} below the journal directory. Every method blocks. */
public record StatusFile(Path file, DirectoryLock lock, StatusHistory history) implements AutoCloseable {

    private static final int VERSION = 1;
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final Logger logger = LoggerFactory.getLogger(StatusFile.class);

    /**
     * Locks the file and restores the history from it. A damaged file is moved aside.
     *
     * @throws IOException if the file is unreadable, in use or from a newer release; it is then left unchanged
     */
    public static StatusFile open(Path journalDirectory, StatusHistory history) throws IOException {
        Path directory = journalDirectory.resolve("history");
        StatusFile opened =
                new StatusFile(directory.resolve("status.json"), DirectoryLock.take(directory, "lock"), history);
        try {
            opened.restore();
            return opened;
        } catch (IOException e) {
            opened.close();
            throw e;
        }
    }

    private void restore() throws IOException {
        if (Files.notExists(file)) {
            return;
        }
        try {
            JsonNode json = MAPPER.readTree(file.toFile());
            FormatVersion.require(json, VERSION, file);
            history.restore(parse(json));
        } catch (JacksonException | CharConversionException | IllegalArgumentException damaged) {
            Path aside =
                    Files.move(file, file.resolveSibling("status.json.damaged"), StandardCopyOption.REPLACE_EXISTING);
            logger.atWarn().addKeyValue("moved_to", aside.toString()).log("status_history_damaged");
        }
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

    /** Replaces the file atomically. */
    public void save() throws IOException {
        StatusHistory.Checkpoint checkpoint = history.checkpoint();
        DurableFiles.replace(
                file,
                MAPPER.writeValueAsBytes(Map.of(
                        FormatVersion.FIELD,
                        VERSION,
                        "newest_interval",
                        checkpoint.newestInterval(),
                        "clusters",
                        checkpoint.clusters(),
                        "service",
                        checkpoint.service())));
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }
}
