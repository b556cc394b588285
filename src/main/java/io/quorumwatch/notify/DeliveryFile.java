package io.quorumwatch.notify;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorumwatch.bus.json.BusModule;
import io.quorumwatch.config.alerting.AlertLabels;
import io.quorumwatch.internal.disk.DurableFiles;
import io.quorumwatch.internal.disk.FormatVersion;
import io.quorumwatch.internal.disk.StateDirectory;
import io.quorumwatch.internal.disk.StateFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The file {@code deliveries.jsonl}: a version line, then one line per changed or removed alert, of which the last counts. It is rewritten
 * when most lines are outdated. A version line may recur, and its other fields are ignored.
 * All methods block, and one thread at a time may call them.
 *
 * <p>The empty file {@code deliveries.complete} exists while no write has failed. Deleting it needs no disk space, so even after a full
 * disk the next run knows that notifications may have been sent without a record.
 */
final class DeliveryFile {

    static final String NAME = "deliveries.jsonl";
    static final String MARKER = "deliveries.complete";

    private static final int VERSION = 1;
    private static final int MIN_LINES_TO_COMPACT = 1000;

    private static final String REMOVED = "removed";

    private static final JsonMapper MAPPER = JsonMapper.builder()
            .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
            .addModule(BusModule.create())
            .build();

    private final StateDirectory directory;
    private final StateFile<DeliveryStore.Content> file;
    private final Path marker;
    private final Map<List<String>, StoredAlert> alerts = new LinkedHashMap<>();
    private final List<StoredAlert> readLate = new ArrayList<>();
    private int lines;
    private boolean appendable;

    DeliveryFile(StateDirectory directory) {
        this.directory = directory;
        file = directory.file(NAME, this::parse, this::merge);
        marker = directory.path().resolve(MARKER);
    }

    /** Reads the file, unless another agent is writing it. One of a newer release is left unchanged, and every call fails. */
    Optional<DeliveryStore.Content> open() throws IOException {
        directory.requireNoOtherAgent();
        Optional<DeliveryStore.Content> content = file.read();
        content.ifPresent(stored -> stored.alerts().forEach(alert -> alerts.put(alert.key(), alert)));
        return content;
    }

    private void merge(DeliveryStore.Content stored) {
        for (StoredAlert alert : stored.alerts()) {
            if (alerts.putIfAbsent(alert.key(), alert) == null) {
                readLate.add(alert);
            }
        }
    }

    /** Returns, once, the alerts of a file that could not be read before the first write. */
    List<StoredAlert> takeReadLate() {
        List<StoredAlert> taken = List.copyOf(readLate);
        readLate.clear();
        return taken;
    }

    private DeliveryStore.Content parse(byte[] content) throws IOException {
        Map<List<String>, StoredAlert> found = new LinkedHashMap<>();
        boolean gap = false;
        boolean damaged = false;
        // Malformed bytes are replaced, and then count as a damaged line.
        for (String line : new String(content, StandardCharsets.UTF_8).lines().toList()) {
            // A crash can tear the last line, but nothing was sent on the strength of it.
            gap |= damaged;
            damaged = !apply(line, found);
        }
        if (gap || damaged || content.length == 0 || content[content.length - 1] != '\n') {
            file.markDamaged();
        }
        return new DeliveryStore.Content(List.copyOf(found.values()), gap || Files.notExists(marker));
    }

    private boolean apply(String text, Map<List<String>, StoredAlert> found) throws IOException {
        try {
            JsonNode json = MAPPER.readTree(text);
            if (json.has(FormatVersion.FIELD)) {
                FormatVersion.require(json, VERSION, file.path());
            } else if (json.has(REMOVED)) {
                found.remove(List.of(MAPPER.treeToValue(json.get(REMOVED), String[].class)));
            } else {
                if (json.get("alert") instanceof ObjectNode stored) {
                    // Releases up to 0.4.0 do not write these fields.
                    stored.putIfAbsent("shared", MAPPER.valueToTree(AlertLabels.NONE));
                    stored.putIfAbsent("outage", stored.booleanNode(false));
                    stored.putIfAbsent("outage_start", stored.nullNode());
                    // Nor do those up to 0.7.0 write this one.
                    stored.putIfAbsent("fault_start", stored.nullNode());
                    // Nor do those up to 0.8.0 write this one.
                    stored.putIfAbsent("episode_label", stored.booleanNode(false));
                    // Nor do those up to 0.13.0 write this one.
                    stored.putIfAbsent("reasons", MAPPER.valueToTree(PageReasons.NONE));
                    // Nor do those up to 0.15.0 write this one.
                    stored.putIfAbsent("key_labels", stored.nullNode());
                }
                if (json instanceof ObjectNode line) {
                    // Releases up to 0.10.0 do not write this field.
                    line.putIfAbsent("expires_at", line.nullNode());
                }
                StoredAlert alert = MAPPER.treeToValue(json, StoredAlert.class);
                found.put(alert.key(), alert);
            }
            return true;
        } catch (JsonProcessingException | RuntimeException damaged) {
            return false;
        }
    }

    /** Applies the changes and returns when they are durable. After a failure, the next call writes them too. */
    void write(Map<List<String>, Optional<StoredAlert>> changes) throws IOException {
        changes.forEach((key, alert) -> alerts.compute(key, (same, before) -> alert.orElse(null)));
        directory.lock();
        try {
            if (appendable && lines < MIN_LINES_TO_COMPACT + 2 * alerts.size() && Files.exists(file.path())) {
                append(changes);
            } else {
                rewrite();
            }
        } catch (IOException e) {
            appendable = false;
            try {
                Files.deleteIfExists(marker);
            } catch (IOException readOnly) {
                e.addSuppressed(readOnly);
            }
            throw e;
        }
    }

    private void append(Map<List<String>, Optional<StoredAlert>> changes) throws IOException {
        List<Object> records = new ArrayList<>();
        changes.forEach((key, alert) -> records.add(alert.isPresent() ? alert.get() : Map.of(REMOVED, key)));
        DurableFiles.append(file.path(), encode(records));
        lines += records.size();
    }

    private void rewrite() throws IOException {

        file.write(() -> encode(Stream.concat(Stream.of(Map.of(FormatVersion.FIELD, VERSION)), alerts.values().stream())
                .toList()));
        DurableFiles.write(marker, new byte[0]);
        DurableFiles.syncDirectory(directory.path());
        lines = 1 + alerts.size();
        appendable = true;
    }

    private static byte[] encode(List<?> records) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (Object each : records) {
            out.write(MAPPER.writeValueAsBytes(each));
            out.write('\n');
        }
        return out.toByteArray();
    }
}
