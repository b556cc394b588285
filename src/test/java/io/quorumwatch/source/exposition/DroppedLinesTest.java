package io.quorumwatch.source.exposition;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.cli.CliHarness;
import io.quorumwatch.cli.CliHarness.Ended;
import io.quorumwatch.cli.console.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DroppedLinesTest {

    @TempDir
    private Path directory;

    @Test
    void inspectListsDroppedLinesOnStandardError() throws IOException {
        Ended ended = inspect("a 1\nb many\nc 3\nd{x=y} 4\n");

        assertThat(ended.code()).isEqualTo(ExitCode.OK);
        assertThat(ended.outLines()).hasSize(2);
        assertThat(ended.errLines())
                .containsExactly(
                        "quorumwatch: warning: 2 malformed lines dropped (bad_labels: 1, bad_value: 1)",
                        "malformed line 2 (bad_value): b many",
                        "malformed line 4 (bad_labels): d{x=y} 4");
    }

    @Test
    void carriageReturnLineEndingsAreAnError() throws IOException {
        Ended ended = inspect("# TYPE a gauge\ra 1\r");

        assertThat(ended.code()).isEqualTo(ExitCode.FAILED);
        assertThat(ended.err()).contains("bad_line_ending");
    }

    @Test
    void aCarriageReturnInHelpTextIsValid() throws IOException {
        Ended ended = inspect("# HELP a one\rtwo\r\na 1\r\n");

        assertThat(ended.outLines()).hasSize(1);
        assertThat(ended.err()).isEmpty();
    }

    private Ended inspect(String metrics) throws IOException {
        Path file = Files.writeString(directory.resolve("metrics.txt"), metrics);
        return CliHarness.ofProgram().run("inspect", "--samples", file.toString());
    }
}
