package io.quorumwatch.cli.replay;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorumwatch.internal.disk.FormatVersion;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** The format version of a recording, kept in {@value #FILE}. A recording without that file is version 1. */
public final class RecordingFormat {

    static final String FILE = "recording.json";
    static final int VERSION = 1;

    private static final int MAX_BYTES = 1 << 16;

    private RecordingFormat() {}

    /** The content of the file for a new recording. */
    static String manifest() {
        return "{\"" + FormatVersion.FIELD + "\": " + VERSION + "}\n";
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
                    file + ": invalid content; expected " + manifest().strip());
        }
        if (version > VERSION) {
            throw new BadRecordingException(file + ": the recording has format version " + version
                    + ", but this release supports up to " + VERSION + ". Upgrade Quorumwatch to replay it.");
        }
    }

    /** Returns 0 if the content is invalid. */
    private static int read(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            JsonNode json = new ObjectMapper().readTree(in.readNBytes(MAX_BYTES));
            return json.isObject() && !json.has(FormatVersion.FIELD)
                    ? 1
                    : json.path(FormatVersion.FIELD).asInt(0);
        } catch (JacksonException invalid) {
            return 0;
        }
    }
}
