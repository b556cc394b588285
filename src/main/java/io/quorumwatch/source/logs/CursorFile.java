package io.quorumwatch.source.logs;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.quorumwatch.config.Urls;
import io.quorumwatch.internal.disk.FormatVersion;
import io.quorumwatch.internal.disk.StateDirectory;
import io.quorumwatch.internal.disk.StateFile;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The cursors of all logs on disk: {@code cursors.json}, one object of log names and cursors. Blocks. */
final class CursorFile {

    private static final int VERSION = 1;

    private static final JsonMapper JSON = new JsonMapper();

    /** Unversioned files have the full gateway URL in the key. */
    private static final Pattern GATEWAY_URL = Pattern.compile("(?<=, url=)\\S+(?=}$)");

    private final StateFile<Map<String, String>> file;

    /** They stay in the file for each log that has no newer cursor. */
    private final Map<String, String> readLate = new ConcurrentHashMap<>();

    CursorFile(StateDirectory directory) {
        file = directory.file("cursors.json", this::parse, readLate::putAll);
    }

    /** Returns no cursors if the file is missing or damaged. */
    Map<String, String> read() throws IOException {
        return file.read().orElse(Map.of());
    }

    private Map<String, String> parse(byte[] content) throws IOException {
        JsonNode json = JSON.readTree(content);
        FormatVersion.require(json, VERSION, file.path());
        if (!json.isObject()) {
            throw new IllegalArgumentException("not a JSON object");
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
                throw new IllegalArgumentException("the cursor of " + log + " is not a string");
            }
            cursors.put(log, field.getValue().asText());
        }
        return cursors;
    }

    /** Replaces the cursors. A failed write is retried. */
    void save(Map<String, String> cursors) {
        Map<String, String> fields = new TreeMap<>(cursors);
        // A string, because releases without a version marker reject other values.
        fields.put(FormatVersion.FIELD, String.valueOf(VERSION));
        file.saveEventually(() -> {
            readLate.forEach(fields::putIfAbsent);
            return JSON.writeValueAsBytes(fields);
        });
    }
}
