package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("simulation")
class VaultStandbyAuditTest {

    private static final Path RECORDING = Path.of("src/test/resources/recordings/vault/full-disk");

    @Test
    void aStandbyThatCannotAuditDoesNotDelayAnOutagesPage(@TempDir Path directory) throws IOException {
        for (String name : List.of("quorumwatch.yaml", "recording.json")) {
            Files.copy(RECORDING.resolve(name), directory.resolve(name));
        }
        try (InputStream in = new GZIPInputStream(Files.newInputStream(RECORDING.resolve("pages.jsonl.gz")));
                OutputStream out = new GZIPOutputStream(Files.newOutputStream(directory.resolve("pages.jsonl.gz")))) {
            for (String line : new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList()) {
                out.write((withAuditFailures(new JsonObject(line)).encode() + "\n").getBytes(StandardCharsets.UTF_8));
            }
        }

        Replayed run = Replayed.of(directory);

        assertThat(run.fired()).contains("member-not-serving");
        assertThat(run.firstFiring("no-serving-member").at())
                .isBeforeOrEqualTo(
                        Replayed.of(RECORDING).firstFiring("no-serving-member").at());
    }

    private static JsonObject withAuditFailures(JsonObject scrape) {
        String body = scrape.getString("body");
        if (body == null || !scrape.getString("member").equals("m2")) {
            return scrape;
        }
        long requests = scrape.getLong("at") / 100;
        return scrape.put(
                "body",
                body + "vault_audit_log_request_count " + requests + "\nvault_audit_log_request_failure " + requests
                        + "\n");
    }
}
