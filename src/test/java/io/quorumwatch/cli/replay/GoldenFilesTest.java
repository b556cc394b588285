package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.cli.replay.GoldenFiles.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GoldenFilesTest {

    private final List<String> printed = new ArrayList<>();

    @TempDir
    private Path directory;

    private Path file;

    private void verify(String mode, Kind kind, String pinned, String actual) throws IOException {
        file = Files.writeString(directory.resolve("golden.txt"), pinned);
        new GoldenFiles(mode, printed::add).verify(kind, file, actual);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "MESSAGES | 9 message: Firing (page): kv is down | 9 message: Firing (page): kv has no quorum",
                "CAUSES | 9 kv step: Start m0. | 9 kv step: Start m0 on its host."
            })
    void wordingNeedsOnlyTheFirstValue(Kind kind, String pinned, String actual) throws IOException {
        assertThatThrownBy(() -> verify(null, kind, pinned, actual)).hasMessageContaining("UPDATE_GOLDEN=1");

        verify("1", kind, pinned, actual);

        assertThat(file).hasContent(actual);
        assertThat(printed).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ADVICE | 9 kv restart m0: safe tolerated | 5 kv restart m0: safe tolerated | new approval: kv restart m0 at second 5",
                "ADVICE | 5 kv restart m0: safe tolerated | 9 kv restart m0: safe tolerated |",
                "VERDICTS | 5 kv incident: page | 9 kv incident: page | later or missing page: kv incident at second 5",
                "VERDICTS | 5 kv incident: page | 5 kv incident: warning | later or missing page: kv incident at second 5",
                "MESSAGES | 5 message: Firing (page): a | 9 message: Firing (page): a | later or missing page: it was sent at second 5",
                "CAUSES | 5 kv causes: disk-slow [m0] | 5 kv causes: disk-slow [m1] |",
                "MISSES | '' | health was wrong | new miss: health was wrong"
            })
    void aResultNeedsTheSecondValueWhichPrintsItsRisk(Kind kind, String pinned, String actual, String risk)
            throws IOException {
        assertThatThrownBy(() -> verify("1", kind, pinned, actual)).hasMessageContaining("UPDATE_GOLDEN=results");
        assertThat(file).hasContent(pinned);

        verify("results", kind, pinned, actual);

        assertThat(file).hasContent(actual);
        assertThat(printed).isEqualTo(risk == null ? List.of() : List.of(file + ": " + risk));
    }

    @Test
    void anApprovalThatLastsLongerIsNew() throws IOException {
        String approved = "5 kv restart m0: safe tolerated\n";

        verify("results", Kind.ADVICE, approved + "7 kv restart m0: refused stale\n", approved);

        assertThat(printed).singleElement().asString().endsWith("new approval: kv restart m0 at second 7");
    }

    @Test
    void anUnknownValueAcceptsNothing() {
        assertThatThrownBy(() -> new GoldenFiles("true", printed::add)).hasMessageContaining("must be 1 or results");
    }
}
