package io.quorumwatch.incident.journal;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.quorumwatch.config.Urls;
import io.quorumwatch.disk.FormatVersion;
import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Versioning of the journal. Every record of kind {@code journal} carries the version, including the first record of each file. */
final class JournalFormat {

    static final int VERSION = 1;

    private static final JsonMapper JSON = new JsonMapper();
    private static final Pattern COMMAND_URL =
            Pattern.compile("(?<=(?:curl -s|curl -m 5|inspect) '?)https?://[^\\s'\"\\\\;]+");

    private JournalFormat() {}

    /** Rejects a line of a newer format. Runs before the hash check, because a newer format may hash differently. */
    static void check(String line, Path file) throws IOException {
        if (line.contains(FormatVersion.FIELD)) {
            FormatVersion.require(parse(line).path("record"), VERSION, file);
        }
    }

    /** Unversioned records contain full member URLs in their next steps, which must not be served again. */
    static String redactCommands(String record) {
        return COMMAND_URL.matcher(record).replaceAll(url -> Matcher.quoteReplacement(Urls.redact(url.group())));
    }

    private static JsonNode parse(String line) {
        try {
            return JSON.readTree(line);
        } catch (JsonProcessingException corrupt) {
            return JSON.missingNode(); // The hash check reports it.
        }
    }
}
