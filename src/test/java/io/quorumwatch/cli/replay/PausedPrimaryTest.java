package io.quorumwatch.cli.replay;

import static io.quorumwatch.cli.replay.Replayed.END;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.restart.RestartAdvice.Reason;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** In a window, the cluster is paused at second 23, and Patroni is stopped on every node from 26 to 102. pg-1 is the primary. */
@Tag("simulation")
class PausedPrimaryTest {

    private static final String NAME = "patroni/paused-upgrade";

    @TempDir
    Path directory;

    @Test
    void inAWindowTheConnectionCheckKeepsHealthAndHoldsThePage() {
        Replayed run = Replayed.of("recordings/" + NAME);

        assertThat(run.healthBetween(10, END)).doesNotContain(HealthStatus.NOT_READY);
        assertThat(run.incidents()).noneMatch(incident -> incident.severity().pages());
        assertThat(run.adviceAt(60, "pg-1").reason()).isEqualTo(Reason.MAY_BE_RUNNING);
        assertThat(run.adviceAt(60, "pg-2").reason()).isEqualTo(Reason.MAY_BE_RUNNING);
    }

    @Test
    void withoutAWindowTheConnectionCheckProvesNothing() throws IOException {
        assertPages(withoutWindow().replay(directory));
    }

    @Test
    void aWindowForAReplicaIsNotEnough() throws IOException {
        assertPages(new EditedRecording(NAME)
                .configure(text -> text.replace("clusters: [orders],", "clusters: [orders], members: [pg-2],"))
                .replay(directory));
    }

    @Test
    void theWriteCheckNeedsNoWindow() throws IOException {
        Replayed run = withoutWindow()
                .configure(PausedPrimaryTest::withWriteCheck)
                .edit(onPrimary(checks ->
                        checks.put("write", checks.getJsonObject("connect").copy())))
                .replay(directory);

        assertThat(run.healthBetween(10, END)).doesNotContain(HealthStatus.NOT_READY);
        assertThat(run.incidentAt(60).summary()).startsWith("orders is serving");
        assertThat(run.incidents())
                .isNotEmpty()
                .noneMatch(incident -> incident.severity().pages());
    }

    @Test
    void aFailingWriteCheckPagesInAWindow() throws IOException {
        EditedRecording recording = new EditedRecording(NAME);
        assertPages(recording
                .configure(PausedPrimaryTest::withWriteCheck)
                .edit(scrape -> onPrimary(checks -> {
                            JsonObject write = checks.getJsonObject("connect").copy();
                            if (recording.secondOf(scrape) > 30) {
                                write.put("outcome", "failed").put("error", "No space left on device");
                            }
                            checks.put("write", write);
                        })
                        .accept(scrape))
                .replay(directory));
    }

    @Test
    void aClusterThatWasNotPausedPagesInAWindow() throws IOException {
        assertPages(new EditedRecording(NAME)
                .edit(scrape -> {
                    if (scrape.containsKey("responses")) {
                        scrape.getJsonObject("responses")
                                .getJsonObject("status")
                                .getJsonObject("json")
                                .remove("pause");
                    }
                })
                .replay(directory));
    }

    @Test
    void aLongUpgradeStaysQuiet() throws IOException {
        Replayed run = new EditedRecording(NAME)
                .configure(text -> text.replace("T13:10:05Z", "T14:00:00Z"))
                .freeze(60, 900)
                .edit(scrape -> onPrimary(
                                checks -> checks.getJsonObject("connect").put("at", scrape.getLong("at")))
                        .accept(scrape))
                .replay(directory);

        assertThat(run.healthBetween(10, END)).doesNotContain(HealthStatus.NOT_READY);
        assertThat(run.incidents()).noneMatch(incident -> incident.severity().pages());
    }

    private static String withWriteCheck(String configuration) {
        return configuration.replace("  critical: true\n", "  write-check: {every: 10s}\n");
    }

    private static EditedRecording withoutWindow() throws IOException {
        return new EditedRecording(NAME).configure(text -> text.replaceFirst("(?m)^maintenance:.*$", ""));
    }

    private static Consumer<JsonObject> onPrimary(Consumer<JsonObject> change) {
        return scrape -> {
            if (scrape.getString("member").equals("pg-1") && scrape.containsKey("checks")) {
                change.accept(scrape.getJsonObject("checks"));
            }
        };
    }

    private static void assertPages(Replayed run) {
        assertThat(run.healthAt(60)).isEqualTo(HealthStatus.NOT_READY);
        assertThat(run.incidentAt(60).severity().pages()).isTrue();
    }
}
