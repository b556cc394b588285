package io.quorumwatch.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.cli.CliHarness.Ended;
import io.quorumwatch.cli.console.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JournalCommandTest {

    @TempDir
    private Path directory;

    private Path file = Path.of("journal-00000001.jsonl");

    @BeforeEach
    void aJournalOfARealAgent() throws IOException {
        file = directory.resolve("journal-00000001.jsonl");
        try (var journal = getClass().getResourceAsStream("/journal/whole.jsonl")) {
            Files.write(file, Objects.requireNonNull(journal).readAllBytes());
        }
    }

    private Ended verify(String... more) {
        String[] arguments = new String[3 + more.length];
        arguments[0] = "journal";
        arguments[1] = "verify";
        arguments[2] = directory.toString();
        System.arraycopy(more, 0, arguments, 3, more.length);
        return CliHarness.ofProgram().run(arguments);
    }

    @Test
    void aJournalAsItWasWrittenIsSaidToBe() {
        Ended ended = verify();
        assertThat(ended.code()).isEqualTo(ExitCode.OK);
        assertThat(ended.outLines()).singleElement().asString().contains("records in 1 file, all intact");
    }

    @Test
    void theFirstDamagedRecordIsNamedByFileAndLine() throws IOException {
        Files.writeString(file, Files.readString(file).replace("\"severity\":\"warning\"", "\"severity\":\"info\""));
        Ended ended = verify();
        assertThat(ended.code()).isEqualTo(ExitCode.FAILED);
        assertThat(ended.outLines())
                .singleElement()
                .asString()
                .startsWith(file + ":4: the record was modified, or an earlier record was removed");
        assertThat(verify("--format", "json").out()).contains("\"damaged\":true", "\"line\":4");
    }

    @Test
    void whereThereIsNoneTheRemedyIsSaid() throws IOException {
        Files.delete(file);
        Ended ended = verify();
        assertThat(ended.code()).isEqualTo(ExitCode.FAILED);
        assertThat(ended.errLines()).singleElement().asString().contains("no journal found in", "journal-directory");
    }

    @Test
    void whatIsToBeDoneWithItHasToBeSaid() {
        Ended ended = CliHarness.ofProgram().run("journal");
        assertThat(ended.code()).isEqualTo(ExitCode.USAGE);
        assertThat(ended.err()).contains("verify");
    }
}
