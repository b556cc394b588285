package io.quorumwatch.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.testing.FakeAnswer;
import io.quorumwatch.testing.FakeMember;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Nomad's {@code /v1/agent/self} returns the server's whole configuration, and recordings are meant to be shared. */
@ExtendWith(VertxExtension.class)
class JsonRecordingVertxTest {

    private static final String AGENT_TOKEN = "token-of-the-agent";
    private static final String SERVER_TOKEN = "token-of-the-server";
    private static final String AUTOPILOT = """
            {"Healthy": true, "Servers": [
              {"Name": "m0.global", "Voter": true, "SerfStatus": "alive", "Tags": ["%s"]},
              {"Name": "m1.global", "Voter": true, "SerfStatus": "alive"},
              {"Name": "m2.global", "Voter": true, "SerfStatus": "alive"}]}
            """.formatted(SERVER_TOKEN);

    @TempDir
    private Path directory;

    private final CliHarness cli = CliHarness.ofProgram();

    /** m0 leads and m2 lags. */
    private static String response(String member, String request) {
        return request.contains("autopilot")
                ? AUTOPILOT
                : """
                {"config": {"ACL": {"ReplicationToken": "%s"}, "Consuls": [{"Token": "%s"}]},
                 "member": {"Name": "%s.global"},
                 "stats": {"nomad": {"leader_addr": "m0:4647"},
                           "raft": {"state": "%s", "term": "2", "last_log_index": "10", "commit_index": "%s"}}}
                """.formatted(
                                SERVER_TOKEN,
                                AGENT_TOKEN,
                                member,
                                member.equals("m0") ? "Leader" : "Follower",
                                member.equals("m2") ? "10" : "1000");
    }

    @Test
    void aRecordingHoldsNoTokenAndReplaysLikeTheCompleteResponses(Vertx vertx) throws Exception {
        Files.writeString(directory.resolve("token"), AGENT_TOKEN);
        StringBuilder yaml = new StringBuilder(
                "clusters:\n- name: c\n  profile: nomad\n  poll-every: 200ms\n  bearer-token-file: token\n  members:\n");
        List<FakeMember> servers = new ArrayList<>();
        for (String name : List.of("m0", "m1", "m2")) {
            FakeMember server = FakeMember.start(
                    vertx,
                    (socket, request) ->
                            FakeAnswer.page(response(name, request)).write(socket, request));
            servers.add(server);
            yaml.append("  - {name: %s, metrics: '%s'}\n"
                    .formatted(name, server.metrics().resolve("/v1/agent/self")));
        }
        Path configuration = Files.writeString(directory.resolve("q.yaml"), yaml);
        Path recording = directory.resolve("r");

        assertThat(cli.run("record", "--config", configuration.toString(), "--to", recording.toString(), "--for", "3s")
                        .code())
                .isZero();

        assertThat(servers.get(0).requests()).anyMatch(request -> request.contains(AGENT_TOKEN));
        try (Stream<Path> files = Files.walk(recording)) {
            assertThat(files.filter(Files::isRegularFile))
                    .isNotEmpty()
                    .allSatisfy(file -> assertThat(text(file)).doesNotContain(AGENT_TOKEN, SERVER_TOKEN));
        }
        List<String> verdicts = replay(recording);
        assertThat(verdicts).anyMatch(line -> line.contains("member-lagging") && line.contains("m2"));
        restoreCompleteResponses(recording.resolve("pages.jsonl.gz"));
        assertThat(replay(recording)).isEqualTo(verdicts);
    }

    private List<String> replay(Path recording) {
        return cli.run("replay", "--format", "json", recording.toString()).outLines();
    }

    private static String text(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            InputStream plain = file.toString().endsWith(".gz") ? new GZIPInputStream(in) : in;
            return new String(plain.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static void restoreCompleteResponses(Path pages) throws IOException {
        List<JsonObject> scrapes = text(pages).lines().map(JsonObject::new).toList();
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(pages))) {
            for (JsonObject scrape : scrapes) {
                JsonObject responses = scrape.getJsonObject("responses", JsonObject.of());
                for (String request : responses.fieldNames()) {
                    if (responses.getJsonObject(request).containsKey("json")) {
                        responses
                                .getJsonObject(request)
                                .put("json", new JsonObject(response(scrape.getString("member"), request)));
                    }
                }
                out.write((scrape.encode() + "\n").getBytes(StandardCharsets.UTF_8));
            }
        }
        assertThat(text(pages)).contains(SERVER_TOKEN);
    }
}
