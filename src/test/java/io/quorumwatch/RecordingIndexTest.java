package io.quorumwatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.testing.RecordingIndex;
import io.quorumwatch.testing.RecordingIndex.Entry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Every recording can be found, and says what it is. */
class RecordingIndexTest {

    private static final Path RESOURCES = RecordingIndex.DIRECTORY.getParent();

    /** These show that the formats of earlier releases still open, or have several clusters. */
    private static final String NOT_INDEXED = "(released|stored|interop|stacks)/.*";

    @Test
    void theIndexListsEveryRecordingOnceAndInOrder() throws IOException {
        assertThat(RecordingIndex.entries())
                .as("the table in recordings/README.md")
                .map(entry -> "recordings/" + entry.name())
                .containsExactlyElementsOf(
                        recordings().filter(path -> !path.matches(NOT_INDEXED)).toList());
    }

    @Test
    void eachRowIsFilledIn() {
        assertThat(RecordingIndex.entries()).allSatisfy(entry -> {
            assertThat(entry.name().split("/", -1)).hasSize(2);
            assertThat(List.of(entry.fault(), entry.version())).doesNotContain("");
            assertThat(entry.origin()).isIn("real", "modelled", "unknown");
        });
        assertThat(RecordingIndex.entries())
                .filteredOn(entry -> entry.name().endsWith("-modelled"))
                .map(Entry::origin)
                .containsOnly("modelled");
    }

    @Test
    void eachGoldenFileHasItsRecording() throws IOException {
        List<String> expected =
                recordings().map(path -> path.replace('/', '_') + ".txt").toList();
        try (Stream<Path> files = Files.walk(RESOURCES.resolve("golden"))) {
            assertThat(files.filter(file -> file.getNameCount() == RESOURCES.getNameCount() + 3)
                            .map(file -> file.getFileName().toString()))
                    .isNotEmpty()
                    .isSubsetOf(expected);
        }
    }

    private static Stream<String> recordings() throws IOException {
        try (Stream<Path> files = Files.walk(RESOURCES)) {
            return files
                    .filter(file -> file.getFileName().toString().startsWith("pages.jsonl"))
                    .map(file -> RESOURCES.relativize(file.getParent()).toString())
                    .sorted()
                    .toList()
                    .stream();
        }
    }
}
