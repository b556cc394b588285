package io.quorumwatch.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The table in the recordings' README. */
public final class RecordingIndex {

    public static final Path DIRECTORY = Path.of("src/test/resources/recordings");

    /** One row. The name is {@code SYSTEM/NAME}. */
    public record Entry(String name, String fault, String version, String origin) {}

    private RecordingIndex() {}

    public static List<Entry> entries() {
        try {
            return Files.readAllLines(DIRECTORY.resolve("README.md")).stream()
                    .filter(line -> line.matches("\\| `[^`/]+/[^`]+` \\|.*"))
                    .map(line -> line.split("\\s*\\|\\s*", -1))
                    .map(cells -> new Entry(cells[1].replace("`", ""), cells[2], cells[3], cells[4]))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** How many recordings have this file, and so must be read by the check that it selects. */
    public static int countWith(String file) {
        return (int) entries().stream()
                .filter(entry -> Files.exists(DIRECTORY.resolve(entry.name()).resolve(file)))
                .count();
    }
}
