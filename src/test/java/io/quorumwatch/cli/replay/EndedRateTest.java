package io.quorumwatch.cli.replay;

import static io.quorumwatch.cli.replay.Replayed.END;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Proposals fail on one member of a recorded, healthy etcd, and stop failing at second 100. */
@Tag("simulation")
class EndedRateTest {

    @ParameterizedTest
    @CsvSource({"10000, has recovered", "100, no success was seen on m1"})
    void itHasRecoveredOnlyIfCommitsContinue(long commitsUntil, String expected, @TempDir Path directory)
            throws IOException {
        EditedRecording recording = new EditedRecording("etcd/healthy").freeze(10, 500);
        Replayed run = recording
                .configure(text ->
                        text.replaceFirst("(?m)^( *)profile: .*$", "$0\n$1thresholds: {proposals-failing: 10s}"))
                .edit(scrape -> {
                    long second = (long) recording.secondOf(scrape);
                    long failed = scrape.getString("member").equals("m1") ? 10 * Math.min(100, second) : 0;
                    scrape.put(
                            "body",
                            scrape.getString("body")
                                    .replaceAll(
                                            "(?m)^(etcd_server_proposals_(committed|applied)_total|etcd_debugging_mvcc_current_revision) .*$",
                                            "$1 " + (1000 + 5 * Math.min(commitsUntil, second)))
                                    .replaceAll("(?m)^(etcd_server_proposals_failed_total) .*$", "$1 " + failed));
                })
                .replay(directory);

        assertThat(run.incidentAt(END).summary()).contains(expected);
    }
}
