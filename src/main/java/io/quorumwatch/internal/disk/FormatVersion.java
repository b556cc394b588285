package io.quorumwatch.internal.disk;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;

/** The version marker of stored JSON. Data without a marker is version 1. */
public final class FormatVersion {

    public static final String FIELD = "format_version";

    private FormatVersion() {}

    /**
     * Checks the marker in a JSON object.
     *
     * @throws IOException if this release cannot read the version; the caller must then leave the file unchanged
     */
    public static void require(JsonNode json, int supported, Path file) throws IOException {
        int version = json.has(FIELD) ? json.path(FIELD).asInt(0) : 1;
        if (version < 1 || version > supported) {
            throw new IOException(file + " has format version "
                    + json.path(FIELD).asText() + ", but this release supports up to " + supported
                    + ". The file was not changed. Upgrade Quorumwatch or use another agent.journal-directory.");
        }
    }
}
