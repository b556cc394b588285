package io.quorumwatch.cli.replay;

import static io.quorumwatch.cli.replay.Replayed.END;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.HealthStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The audit volume is full at second 40 of a real recording. What follows is modelled. */
@Tag("simulation")
class VaultAuditEndTest {

    private static final Pattern REQUESTS = Pattern.compile("(?m)^(vault_audit_log_request_count\\S*) (\\d+)");

    @TempDir
    Path directory;

    @Test
    void clientsThatPauseEndTheAlertWithoutARecovery() throws IOException {
        Replayed run =
                new EditedRecording("vault/full-audit-volume").freeze(40, 160).replay(directory);

        assertThat(run.incidentAt(END).summary())
                .contains("this alert has ended, but no success was seen on m0")
                .doesNotContain("has recovered");
        assertThat(run.healthAt(END)).isEqualTo(HealthStatus.READY);
    }

    /** m0 steps down at second 12 of another recording, and keeps committing. A standby audits nothing. */
    @Test
    void aStepDownRepairsNoAuditDevice() throws IOException {
        EditedRecording recording = new EditedRecording("vault/leader-transfer");
        Replayed run = recording
                .configure(text -> text.replace("thresholds: {}", "thresholds: {audit-device-failing: 2s}"))
                .edit(scrape -> {
                    if (scrape.getString("member").equals("m0")) {
                        long failures = 1 + (long) Math.min(10, recording.secondOf(scrape));
                        scrape.put(
                                "body",
                                scrape.getString("body").replaceAll("(?m)^vault_audit_sink_failure.*\\n", "")
                                        + "vault_audit_sink_failure " + failures + "\n");
                    }
                })
                .replay(directory);

        assertThat(run.incidentAt(END).summary()).contains("this alert has ended, but no success was seen on m0");
    }

    @Test
    void oneAuditedRequestIsARecovery() throws IOException {
        EditedRecording recording = new EditedRecording("vault/full-audit-volume").freeze(40, 160);
        EditedRecording audited = recording.edit(scrape -> {
            if (recording.secondOf(scrape) > 45) {
                scrape.put(
                        "body",
                        REQUESTS.matcher(scrape.getString("body"))
                                .replaceAll(line -> line.group(1) + " " + (Long.parseLong(line.group(2)) + 1)));
            }
        });

        assertThat(audited.replay(directory).incidentAt(END).summary()).contains("has recovered");
    }
}
