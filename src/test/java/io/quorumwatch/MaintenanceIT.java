package io.quorumwatch;

import static org.assertj.core.api.Assertions.assertThat;

import at.favre.lib.crypto.bcrypt.BCrypt;
import io.quorumwatch.cli.CliHarness;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.server.WebConfig;
import io.quorumwatch.internal.time.VirtualVertx;
import io.quorumwatch.metrics.VertxMetrics;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.runtime.AgentRuntime;
import io.quorumwatch.testing.Waiting;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The maintenance commands and API against a whole agent in virtual time that requires basic authentication. The members are fakes. */
class MaintenanceIT {

    private static final String BODY = "{\"clusters\":[\"kv\"],\"for\":\"1h\"}";
    private static final String BEARER = "Bearer secret";
    private static final String JSON = "application/json";
    private static final String SILENCED = "\"held_back_by\":\"planned-work\"";
    private static final String BASIC =
            "Basic " + Base64.getEncoder().encodeToString("reader:password".getBytes(StandardCharsets.UTF_8));

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @TempDir
    private Path directory;

    @AutoClose
    private final VirtualVertx time = new VirtualVertx();

    private final Vertx vertx = time.vertx();

    private WholeAgent fixture;
    private AgentConfig config;
    private Path token;
    private Agent agent;

    @BeforeEach
    void configure() throws Exception {

        token = Files.writeString(directory.resolve("token"), "secret\r\n");
        fixture = new WholeAgent(time, directory);
        fixture.keepsAJournal();
        String members = IntStream.range(0, 3)
                .mapToObj(i ->
                        "{name: m" + i + ", metrics: '" + fixture.members.get(i).metrics() + "'}")
                .collect(Collectors.joining(", "));
        config = fixture.config(
                "  - {name: kv, profile: etcd, poll-every: 200ms, members: [" + members + "],",
                " thresholds: {member-hung: off, leader-multiple: off}}\n",
                "maintenance: [{members: [m0], until: 2999-01-01T00:00Z}, {until: 2001-01-01T00:00Z}]\n");
        config = config.withHttp(config.http().withWriteTokenFile(token));
        start();
    }

    @AfterEach
    void stop() throws Exception {
        time.await(vertx.undeploy(agent.deploymentID()));
    }

    @Test
    void aWindowSilencesAcrossReloadAndRestartUntilItIsEnded() throws Exception {
        String id = new JsonObject(
                        write("add kv m2 --for 2h --reason disk --format json").out())
                .getString("id");
        time.await(agent.reload(config));
        assertThat(cli("status").out()).contains("MAINTENANCE  " + id + "  kv (m2)  active until");
        stop();
        start();

        fixture.members.get(2).die();
        time.eventually(
                "silence",
                () -> assertThat(get("/metrics"))
                        .contains("quorumwatch_condition_planned{condition=\"member-down\",watched=\"kv\"} 1"));
        assertThat(get("/api/v1/incidents")).contains(SILENCED);

        assertThat(write("end " + id).outLines()).containsExactly("Ended " + id);
        time.eventually(
                "the alert",
                () -> assertThat(get("/metrics"))
                        .contains("quorumwatch_condition_planned{condition=\"member-down\",watched=\"kv\"} 0"));
        assertThat(write("end " + id).code()).isZero();
        assertThat(cli("maintenance list").out()).doesNotContain(id);
    }

    @Test
    void aClustersNameEndsOnlyItsOwnActiveWindows() {
        String first = add("kv m1 --for 2h");
        String second = add("kv m2 --for 2h");
        String whole = add("kv --for 2h");
        String wider = add("--all --for 2h");
        String scheduled = add("kv --for 2h --from " + time.wall().plusSeconds(86_400));

        assertThat(write("end kv m1").outLines()).containsExactly("Ended " + first);
        assertThat(write("end kv").outLines()).containsExactlyInAnyOrder("Ended " + second, "Ended " + whole);
        assertThat(write("end kv").code()).isEqualTo(1);
        assertThat(cli("maintenance list").out()).contains(wider, scheduled, "config-1");
    }

    private String add(String arguments) {
        return new JsonObject(write("add " + arguments + " --format json").out()).getString("id");
    }

    @Test
    void configuredWindowsAreVisibleButCannotBeEnded() throws Exception {
        assertThat(cli("maintenance list").outLines())
                .containsExactly("config-1  all clusters (m0)  active until 2999-01-01T00:00:00Z");
        assertThat(List.of(
                        cli("status").out(),
                        cli("status --format json").out(),
                        get("/api/v1/clusters"),
                        get("/api/v1/clusters/kv")))
                .allSatisfy(output -> assertThat(output).contains("config-1"));
        assertThat(write("end config-1").err()).contains("defined in the configuration file");
        assertThat(write("end 123").err()).contains("not found");
    }

    @Test
    void rejectedWritesChangeNothing() throws Exception {
        assertThat(post(BODY, BASIC, JSON)).isEqualTo(401);
        assertThat(post(BODY, "Bearer wrong", JSON)).isEqualTo(401);
        assertThat(post(BODY, BEARER, "text/plain")).isEqualTo(415);
        assertThat(post(BODY + " ".repeat(5000), BEARER, JSON)).isEqualTo(413);
        for (String malformed : List.of("", "{", "[]", "null")) {
            assertThat(post(malformed, BEARER, JSON)).isEqualTo(400);
        }
        assertThat(send(request("/api/v1/maintenance", BEARER)).statusCode()).isEqualTo(401);
        assertThat(send(request("/api/v1/maintenance/1", BASIC).DELETE()).statusCode())
                .isEqualTo(401);
        assertThat(send(request("/api/v1/maintenance/1", BEARER)
                                .header("Origin", "https://other.example")
                                .DELETE())
                        .statusCode())
                .isEqualTo(403);
        assertThat(write("add kv m9 --for 1h").err()).contains("unknown member \"m9\"; expected one of: m0, m1, m2");
        assertThat(write("add --for 1h").code()).isEqualTo(2);
        time.await(agent.reload(config.withHttp(config.http().withWriteTokenFile(null))));
        assertThat(write("add kv --for 1h").err()).contains("writes are disabled");

        assertThat(cli("maintenance list").outLines()).hasSize(1);
    }

    @Test
    void aDamagedFileIsReported() throws Exception {
        stop();
        Files.writeString(directory.resolve("journal/maintenance.jsonl"), "{");
        start();

        time.eventually(
                "the report",
                () -> assertThat(cli("status", "--components").out())
                        .contains(
                                "agent/maintenance  maintenance windows cannot be stored",
                                "maintenance.jsonl.damaged-"));
        assertThat(post(BODY, BEARER, JSON)).isEqualTo(201);
    }

    private void start() throws Exception {
        WebConfig web =
                new WebConfig(null, Map.of("reader", BCrypt.withDefaults().hashToString(4, "password".toCharArray())));
        agent = new Agent(new AgentRuntime(config, VertxMetrics.newRegistry(), Profiles.load(), time, web, List.of())
                .interceptBus());
        time.await(vertx.deployVerticle(agent));
    }

    private CliHarness.Ended write(String command) {
        return cli("maintenance " + command, "--token-file", token.toString());
    }

    private CliHarness.Ended cli(String command, String... more) {
        String[] words = (command + " --url reader:password@" + agent.listen()).split(" ", -1);
        return CliHarness.ofProgram()
                .run(Stream.concat(Stream.of(words), Stream.of(more)).toArray(String[]::new));
    }

    private String get(String path) throws Exception {
        return send(request(path, BASIC)).body();
    }

    private int post(String body, String authorization, String type) throws Exception {
        return send(request("/api/v1/maintenance", authorization)
                        .header("Content-Type", type)
                        .POST(HttpRequest.BodyPublishers.ofString(body)))
                .statusCode();
    }

    private HttpRequest.Builder request(String path, String authorization) {
        return HttpRequest.newBuilder(URI.create("http://" + agent.listen() + path))
                .timeout(Waiting.LIMIT)
                .header("Authorization", authorization);
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }
}
