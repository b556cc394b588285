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
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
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
        serve(vertx, system, text -> text);
    }

    /** Adds a cluster at a port of its own, with edited responses. */
    private void serve(Vertx vertx, String system, UnaryOperator<String> edit) throws Exception {
        int first = members.size();
        members.add(new MockApi(vertx));
        int port = members.get(first).port();
        members.add(new MockApi(vertx, "127.0.0.2", port));
        members.add(new MockApi(vertx, "127.0.0.3", port));
        // Patroni lists the URL of each member's API.
        JsonObject responses =
                new JsonObject(edit.apply(Files.readString(Path.of("src/test/resources/systems", system + ".json")))
                        .replace(":8008/", ":" + port + "/"));
        for (int i = 0; i < 3; i++) {
            MockApi member = members.get(first + i);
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

    private List<ClusterConfig> clusters(Ended init) throws Exception {
        return ConfigLoader.parse(init.out(), directory.resolve("agent.yaml"), TestClusters.VOCABULARY)
                .clusters();
    }

    private static List<String> addresses(ClusterConfig cluster) {
        return cluster.members().stream()
                .map(each -> each.metrics().getAuthority())
                .toList();
    }

    private String[] addresses(int from, int to) {
        return members.subList(from, to).stream().map(MockApi::address).toArray(String[]::new);
    }

    private Ended checkVault(String parameters, int... given) throws Exception {
        List<String> urls = IntStream.of(given)
                .mapToObj(i -> "'" + members.get(i).address() + "'")
                .toList();
        Path config = Files.writeString(
                directory.resolve("agent.yaml"),
                "clusters: [{name: v, profile: vault, poll-every: 1m, scrape-timeout: 30s, parameters: {%s}, members: %s}]"
                        .formatted(parameters, urls));
        return CliHarness.ofProgram().run("check", "--live", config.toString());
    }

    /** With Consul as its storage, Vault has no Raft metrics or indexes. */
    private static String onConsul(String responses) {
        return responses
                .replaceAll("vault_(raft|autopilot)_", "other_")
                .replace("process_start_time_seconds", "vault_consul_get_count 5\\nprocess_start_time_seconds")
                .replace("raft_applied_index", "other_index");
    }

    /** Both clusters of a row have the same member names. The edit is all that tells them apart. */
    @ParameterizedTest
    @CsvSource({
        "patroni, '\"lab\"', '\"billing\"', lab, billing",
        "patroni, a standby cluster, has the same scope and id, lab, lab-2",
        "consul, :8300, :9300, consul, consul-2",
        "nomad, :4647, :5647, nomad, nomad-2",
        "zookeeper, :2888, :2889, zookeeper, zookeeper-2"
    })
    void oneAddressOfEachClusterGivesBoth(
            String system, String text, String replacement, String first, String second, Vertx vertx) throws Exception {
        serve(vertx, system);
        serve(vertx, system, responses -> responses.replace(text, replacement));

        List<ClusterConfig> clusters =
                clusters(init(members.get(0).address(), members.get(4).address()));

        assertThat(clusters).extracting(ClusterConfig::name).containsExactly(first, second);
        assertThat(addresses(clusters.get(0))).containsExactly(addresses(0, 3));
        assertThat(addresses(clusters.get(1))).containsExactly(addresses(3, 6));
    }

    @Test
    void vaultClustersAreToldApartWithoutATokenAndASealedNodeIsReported(Vertx vertx) throws Exception {
        serve(vertx, "vault");
        serve(vertx, "vault", responses -> responses.replace("d0564d41", "00000000"));
        members.get(5).put("/v1/sys/health", 503, "{\"sealed\": true, \"standby\": true, \"version\": \"2.0.1\"}");

        Ended ended = init(addresses(0, 6));

        assertThat(clusters(ended))
                .extracting(InitSystemsVertxTest::addresses)
                .containsExactly(List.of(addresses(0, 3)), List.of(addresses(3, 6)));
        assertThat(ended.err()).contains(members.get(5).address() + " does not show its cluster");
    }

    @Test
    void aStoreOnTheSameHostsIsOnlyAComment(Vertx vertx) throws Exception {
        serve(vertx, "vault", InitSystemsVertxTest::onConsul);
        serve(vertx, "consul");
        serve(vertx, "patroni");

        Ended ended = init(addresses(0, 7));

        assertThat(clusters(ended))
                .hasSize(3)
                .allSatisfy(cluster -> assertThat(cluster.parameters().values()).doesNotContainKeys("dcs", "storage"));
        assertThat(ended.out())
                .contains(
                        "profile: vault\n    # parameters: {storage: NAME}",
                        "profile: consul\n    members:",
                        "profile: patroni\n    # parameters: {dcs: NAME}");
        Ended edited =
                new Ended(0, ended.out().replace("    # param", "    param").replace(": NAME}", ": consul}"), "");
        assertThat(clusters(edited).get(2).parameters().values()).containsEntry("dcs", "consul");
    }

    @Test
    void theActiveNodeOfVaultOnConsulIsNotTakenForTheWholeCluster(Vertx vertx) throws Exception {
        serve(vertx, "vault", InitSystemsVertxTest::onConsul);

        assertThat(init(members.get(0).address()).err())
                .contains("has only 1 member")
                .doesNotContain("--bearer-token-file");
        assertThat(checkVault("", 0).out()).contains("warning: v.members: the configuration has only 1 member");
        assertThat(checkVault("committee-size: 1", 0).out()).doesNotContain("v.members");
        assertThat(checkVault("", 0, 1, 2).out()).doesNotContain("v.members");
    }

    @Test
    void membersThatCommitteeSizeAccountsForAreNotMissed(Vertx vertx) throws Exception {
        serve(vertx, "vault");

        assertThat(checkVault("committee-size: 3", 0).out()).doesNotContain("v.members");
        assertThat(checkVault("committee-size: 2", 0).out()).contains("at least 2 more members");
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
