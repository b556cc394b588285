package io.quorumwatch.source.logs;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.quorumwatch.config.Urls;
import io.quorumwatch.disk.DirectoryLock;
import io.quorumwatch.disk.DurableFiles;
import io.quorumwatch.disk.FormatVersion;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The cursors of all logs on disk: {@code cursors.json}, one object of log names and cursors. Written by one agent at a time, for as long as
 * it has not closed it; another one reads it and may write when that one has gone. Blocks; used by one thread at a time.
 */
final class CursorFile implements AutoCloseable {

    private static final String NAME = "cursors.json";
    private static final String LOCK = "cursors.lock";

    /** Thousands of logs. */
    private static final long MOST_BYTES = 16L * 1024 * 1024;

    private static final int VERSION = 1;

    private static final JsonMapper JSON = new JsonMapper();

    /** Unversioned files have the full gateway URL in the key. */
    private static final Pattern GATEWAY_URL = Pattern.compile("(?<=, url=)\\S+(?=}$)");

    private final Path directory;
    private @Nullable DirectoryLock owned;

    CursorFile(Path directory) {
        this.directory = directory;
    }

    /** Reads them; none when there is no file. */
    Map<String, String> read() throws IOException {
        Path file = directory.resolve(NAME);
        JsonNode json = parse(file);
        FormatVersion.require(json, VERSION, file);
        if (!json.isObject()) {
            throw new IOException(file + " is not a JSON object");
        }
        Map<String, String> cursors = new HashMap<>();
        for (Map.Entry<String, JsonNode> field : json.properties()) {
            String log = GATEWAY_URL
                    .matcher(field.getKey())
                    .replaceFirst(url -> Matcher.quoteReplacement(Urls.redact(url.group())));
            if (log.equals(FormatVersion.FIELD)) {
                continue;
            }
            if (!field.getValue().isTextual()) {
                throw new IOException(file + ": the cursor of " + log + " is not a string");
            }
            cursors.put(log, field.getValue().asText());
        }
        return cursors;
    }

    /** Returns a missing node for a corrupt file. */
    private static JsonNode parse(Path file) throws IOException {
        if (!Files.exists(file)) {
            return JSON.createObjectNode();
        }
        if (Files.size(file) > MOST_BYTES) {
            throw new IOException(file + " is too large");
        }
        try {
            return JSON.readTree(Files.readString(file));
        } catch (JsonProcessingException | CharacterCodingException corrupt) {
            return JSON.missingNode();
        }
    }

    /**
     * Replaces them: after a crash the file is the old one or the new one, never half of one.
     *
     * @throws IOException also while another agent writes there
     */
    void write(Map<String, String> cursors) throws IOException {
        if (owned == null) {
            Path file = directory.resolve(NAME);
            FormatVersion.require(parse(file), VERSION, file);
            owned = DirectoryLock.take(directory, LOCK);
        }
        Map<String, String> fields = new TreeMap<>(cursors);
        // A string, because releases without a version marker reject other values.
        fields.put(FormatVersion.FIELD, String.valueOf(VERSION));
        DurableFiles.replace(directory.resolve(NAME), JSON.writeValueAsBytes(fields));
    }

    /** Lets others write. */
    @Override
    public void close() throws IOException {
        DirectoryLock lock = owned;
        owned = null;
        if (lock != null) {
            lock.close();
        }
    }
}
