package io.quorumwatch.cli.replay;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorumwatch.internal.disk.FormatVersion;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/** The format version of a recording and its references to other clusters, kept in {@value #FILE}. A recording without that file is version 1. */
public final class RecordingFormat {

    static final String FILE = "recording.json";
    static final int VERSION = 1;

    private static final String REFERENCES = "references";
    private static final int MAX_BYTES = 1 << 16;

    private RecordingFormat() {}

    /** The content of the file for a new recording. */
    static String manifest(Map<String, Object> references) {
        String further =
                references.isEmpty() ? "" : ", \"" + REFERENCES + "\": " + new ObjectMapper().valueToTree(references);
        return "{\"" + FormatVersion.FIELD + "\": " + VERSION + further + "}\n";
    }

    /** Returns the other clusters that the recorded one names, by parameter. Call {@link #check} first. */
    public static Map<String, String> references(Path directory) throws IOException {
        Path file = directory.resolve(FILE);
        Map<String, String> references = new TreeMap<>();
        if (Files.exists(file)) {
            parse(file)
                    .path(REFERENCES)
                    .properties()
                    .forEach(each ->
                            references.put(each.getKey(), each.getValue().asText()));
        }
        return references;
    }

    /** Whether the directory is a recording of any version. */
    public static boolean isRecording(Path directory) {
        return Files.exists(directory.resolve(RecordingFiles.PAGES)) || Files.exists(directory.resolve(FILE));
    }

    /** Throws {@link BadRecordingException} unless this release can read the recording. */
    public static void check(Path directory) throws IOException {
        Path file = directory.resolve(FILE);
        int version = Files.exists(file) ? read(file) : 1;
        if (version < 1) {
            throw new BadRecordingException(
                    file + ": invalid content; expected " + manifest(Map.of()).strip());
        }
        if (version > VERSION) {
            throw new BadRecordingException(file + ": the recording has format version " + version
                    + ", but this release supports up to " + VERSION + ". Upgrade Quorumwatch to replay it.");
        }
    }

    private static JsonNode parse(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return new ObjectMapper().readTree(in.readNBytes(MAX_BYTES));
        }
    }

    /** Returns 0 if the content is invalid. */
    private static int read(Path file) throws IOException {
        try {
            JsonNode json = parse(file);
            return json.isObject() && !json.has(FormatVersion.FIELD)
                    ? 1
                    : json.path(FormatVersion.FIELD).asInt(0);
        } catch (JacksonException invalid) {
            return 0;
        }
    }
}
