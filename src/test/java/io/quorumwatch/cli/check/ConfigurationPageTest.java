package io.quorumwatch.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.cli.CliHarness;
import io.quorumwatch.config.DefaultJournal;
import io.quorumwatch.testing.ManualBlocks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigurationPageTest {

    @ParameterizedTest
    @CsvSource({"check, '', 0", "mistake, '    poll-every: 5', 2"})
    void showsWhatCheckPrintsForTheFirstExample(String block, String extraLine, int exitCode, @TempDir Path directory)
            throws IOException {
        String example =
                Files.readString(Path.of("src/docs/guide/configure.md")).split("```(yaml\n)?", -1)[1];
        Path file = Files.writeString(directory.resolve("quorumwatch.yaml"), example + extraLine);

        CliHarness.Ended check = CliHarness.ofProgram().run("check", file.toString());

        assertThat(check.code()).isEqualTo(exitCode);
        ManualBlocks.assertCurrentCode(
                "guide/configure.md",
                block,
                "text",
                (check.out() + check.err())
                        .replace(DefaultJournal.of(file).toString(), "/home/ops/.local/state/quorumwatch/5d41402abc4b")
                        .replace(directory + "/", ""));
    }
}
