package io.quorumwatch.integration;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.AgentProcess;
import io.quorumwatch.testing.process.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The heap that {@code scripts/quorumwatch} gives the agent. */
@Tag("packages")
class JavaOptionsIT {

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({"-XX:MaxRAM=1000m, 600M", "-XX:MaxRAM=5000m, 3000M", "-XX:MaxRAM=5000m -Xmx96m, 96M"})
    void theHeapStartsSmallAndIsLimitedToAShareOfMemoryUnlessOverridden(String options, String limit) {
        try (ChildProcess process =
                AgentProcess.command(directory, options + " -Xlog:gc+init:stderr", List.of("--version"))) {
            assertThat(process.awaitSuccess(Waiting.LIMIT))
                    .anyMatch(line -> line.endsWith("Heap Initial Capacity: 32M"))
                    .anyMatch(line -> line.endsWith("Heap Max Capacity: " + limit));
        }
    }

    /** The file is invalid, so the agent ends as soon as it has read it. */
    @ParameterizedTest
    @CsvSource({"'', 450M", "-Xmx300m, 32M"})
    void aLargeConfigurationGetsALargerInitialHeapUnlessTheUserSetsTheHeap(String options, String initial)
            throws IOException {
        Path file = Files.writeString(directory.resolve("large.yaml"), "- 1234567\n".repeat(12_800));
        try (ChildProcess process = AgentProcess.command(
                directory, options + " -Xlog:gc+init:stderr", List.of("run", "--config", file.toString()))) {
            assertThat(process.awaitLine("the heap", Waiting.LIMIT, line -> line.contains("Heap Initial Capacity")))
                    .endsWith(": " + initial);
        }
    }
}
