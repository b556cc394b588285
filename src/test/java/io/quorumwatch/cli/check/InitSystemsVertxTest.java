package io.quorumwatch.cli.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.quorumwatch.cli.CliHarness;
import io.quorumwatch.cli.CliHarness.Ended;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.ConfigLoader;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.testing.MockApi;
import io.quorumwatch.testing.TestClusters;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@code init} against the shortened responses of real three-node clusters, which are served at three loopback addresses. */
@ExtendWith(VertxExtension.class)
@Tag("slow")
class InitSystemsVertxTest {

    private final List<MockApi> members = new ArrayList<>();

    @TempDir
    private Path directory;

    private void serve(Vertx vertx, String system) throws Exception {
        members.add(new MockApi(vertx));
        int port = members.get(0).port();
        members.add(new MockApi(vertx, "127.0.0.2", port));
        members.add(new MockApi(vertx, "127.0.0.3", port));
        // Patroni lists the URL of each member's API.
        JsonObject responses = new JsonObject(Files.readString(Path.of("src/test/resources/systems", system + ".json"))
                .replace(":8008/", ":" + port + "/"));
        for (int i = 0; i < members.size(); i++) {
            MockApi member = members.get(i);
            responses
                    .getJsonArray("members")
                    .getJsonObject(i)
                    .mergeIn(responses.getJsonObject("all"))
                    .forEach(response -> member.put(
                            response.getKey(), 200, response.getValue().toString()));
        }
    }

    private static Ended init(String... arguments) {
        return CliHarness.ofProgram()
                .run(Stream.concat(Stream.of("init"), Stream.of(arguments)).toArray(String[]::new));
    }

    @ParameterizedTest
    @CsvSource({
        "vault, m0, m1, m2",
        "nomad, m0.global, m1.global, m2.global",
        "consul, m0, m1, m2",
        "zookeeper, zookeeper-1, zookeeper-2, zookeeper-3",
        "patroni, m0, m1, m2"
    })
    void anyAddressGivesTheProfileAndAllMembers(String system, String first, String second, String third, Vertx vertx)
            throws Exception {
        serve(vertx, system);
        String token = Files.writeString(directory.resolve("token"), "secret").toString();
        for (MockApi member : members) {
            Ended ended = init(member.address(), "--bearer-token-file", token, "--trust-member-list");

            assertThat(ended.err().lines()).allMatch(line -> line.contains("add to the cluster: write-check"));
            ClusterConfig cluster = ConfigLoader.parse(
                            ended.out(), directory.resolve("agent.yaml"), TestClusters.VOCABULARY)
                    .clusters()
                    .get(0);
            assertThat(cluster.profile()).isEqualTo(system);
            assertThat(cluster.members())
                    .extracting(MemberConfig::name, each -> each.metrics().getAuthority())
                    .containsExactly(
                            tuple(first, members.get(0).address()),
                            tuple(second, members.get(1).address()),
                            tuple(third, members.get(2).address()));
        }
    }

    /** The first member leads and counts its peers. The second only knows that it has a leader. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void oneVaultNodeWithoutATokenIsKnownToBeIncomplete(int given, Vertx vertx) throws Exception {
        serve(vertx, "vault");

        assertThat(init(members.get(given).address()).err())
                .contains("at least " + (2 - given) + " more member", "--bearer-token-file");
        assertThat(members.get(given).requests()).noneMatch(request -> request.contains("/storage/raft/"));
    }

    @Test
    void aSystemThatCanHideFailingWritesGetsACommentButNoWriteCheck(Vertx vertx) throws Exception {
        serve(vertx, "patroni");

        assertThat(init(members.get(0).address()).outLines())
                .filteredOn(line -> line.contains("write-check: "))
                .singleElement()
                .asString()
                .startsWith("# patroni")
                .contains("write-check: {basic-auth:");
    }

    @Test
    void theCommentsForPatroniSayWhatTheWriteCheckNeedsAndHowToNameTheDcs(Vertx vertx) throws Exception {
        serve(vertx, "patroni");

        assertThat(init(members.get(0).address()).outLines())
                .filteredOn(line -> line.startsWith("#"))
                .anyMatch(line -> line.contains("CREATE TABLE quorumwatch"))
                .anyMatch(line -> line.contains("parameters: {dcs: NAME}"));
    }

    @ParameterizedTest
    @CsvSource({"consul, 1", "patroni, 0"})
    void suggestsMemberListInACommentIfTheSystemHasOne(String system, int comments, Vertx vertx) throws Exception {
        serve(vertx, system);

        Ended ended = init(members.stream().map(MockApi::address).toArray(String[]::new));

        assertThat(ended.code()).isZero();
        assertThat(ended.outLines())
                .filteredOn(line -> line.contains("member-list"))
                .hasSize(comments)
                .allMatch(line -> line.startsWith("#") && line.contains("discover: {member-list: {allow: ["));
    }

    @Test
    void allVaultNodesNeedNoToken(Vertx vertx) throws Exception {
        serve(vertx, "vault");

        Ended ended = init(members.stream().map(MockApi::address).toArray(String[]::new));

        assertThat(ended.code()).isZero();
        assertThat(ended.err().lines()).hasSize(1).allMatch(line -> line.contains("add to the cluster: write-check"));
    }

    @ParameterizedTest
    @ValueSource(ints = {307, 400, 403})
    void vaultWithDefaultTelemetryNamesBothSettings(int status, Vertx vertx) throws Exception {
        serve(vertx, "vault");
        members.get(0).put("/v1/sys/metrics", status, "");

        assertThat(init(members.get(0).address()).err()).contains("disable_hostname", "unauthenticated_metrics_access");
    }

    @Test
    void vaultBeforeItsMinimumVersionIsReported(Vertx vertx) throws Exception {
        serve(vertx, "vault");
        members.get(0).put("/v1/sys/health", 200, "{\"sealed\": false, \"standby\": false, \"version\": \"1.18.5\"}");
        Path config = Files.writeString(
                directory.resolve("agent.yaml"),
                "clusters: [{name: v, profile: vault, members: [{name: m0, metrics: '%s'}]}]"
                        .formatted("http://" + members.get(0).address()));

        assertThat(CliHarness.ofProgram()
                        .run("check", "--live", "--config", config.toString())
                        .out())
                .contains("1.18.5 is too old; the vault profile needs 1.19.0");
    }

    @Test
    void aRefusedRequestAsksForCredentials(Vertx vertx) throws Exception {
        MockApi server = new MockApi(vertx);
        server.put("/v1/agent/self", 403, "Permission denied");

        Ended ended = init(server.address());

        assertThat(ended.code()).isOne();
        assertThat(ended.err()).contains("consul or nomad", "--bearer-token-file");
    }
}
