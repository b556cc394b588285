package io.quorumwatch.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorumwatch.Agent;
import io.quorumwatch.Agents;
import io.quorumwatch.cli.demo.SimulatedMembers;
import io.quorumwatch.cli.demo.simulation.CommitteeOptions;
import io.quorumwatch.cli.demo.simulation.SimulatedCommittee;
import io.quorumwatch.config.server.WebConfig;
import io.quorumwatch.internal.time.VirtualVertx;
import io.quorumwatch.metrics.VertxMetrics;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.runtime.AgentRuntime;
import io.quorumwatch.testing.MockApi;
import io.quorumwatch.testing.chain.FakeChain;
import io.quorumwatch.testing.chain.FakeNode;
import io.quorumwatch.testing.chain.FakeProvider;
import io.quorumwatch.testing.process.HttpProbe;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The smallest healthy deployment of each profile, through the HTTP routes, whose restart advice needs new scrapes. The files in
 * {@code smallest} are the responses of real single servers. The committees, zksync and the chains are modelled.
 */
class SmallestDeploymentsVertxTest {

    private static final List<String> RECORDED =
            List.of("etcd", "vault", "consul", "nomad", "zookeeper", "patroni", "netsy");

    private static final List<JsonObject> CLUSTERS = new ArrayList<>();

    private static VirtualVertx time;
    private static Vertx vertx;
    private static FakeProvider provider;
    private static SimulatedMembers committee;
    private static HttpProbe http;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        time = new VirtualVertx();
        vertx = time.vertx();
        provider = new FakeProvider(vertx, time);
        for (String profile : RECORDED) {
            add(profile, profile, member("m0", serveRecorded(profile)));
        }
        addCommittees();
        add("raft", "raft", member("m0", serveRaftReply()));
        add("zksync", "zksync", member("m0", serveExternalNode()));
        add("zksync-pair", "zksync", member("m0", serveExternalNode()), member("m1", serveExternalNode()));
        add(
                "interop",
                "interop",
                member(
                        "m0",
                        provider.serve(
                                new FakeNode(new FakeChain(10, time.wall().minusSeconds(60))))));

        JsonObject config = JsonObject.of(
                "agent", JsonObject.of("journal-directory", "none"),
                "http", JsonObject.of("listen", "127.0.0.1:0"),
                "clusters", CLUSTERS);
        Agent agent = new Agent(new AgentRuntime(
                        Agents.loadConfig(Files.writeString(directory.resolve("agent.yaml"), config.encode())),
                        VertxMetrics.newRegistry(),
                        Profiles.load(),
                        time,
                        WebConfig.OPEN,
                        List.of())
                .interceptBus());
        time.await(vertx.deployVerticle(agent));
        http = new HttpProbe(URI.create("http://" + agent.listen()));
    }

    @AfterAll
    static void stop() throws Exception {
        time.await(committee.stop());
        time.close();
    }

    private static void add(String name, String profile, JsonObject... members) {
        CLUSTERS.add(JsonObject.of("name", name, "profile", profile, "members", List.of(members)));
    }

    private static JsonObject member(String name, String url) {
        return JsonObject.of("name", name, "metrics", url);
    }

    private static String serveRecorded(String profile) throws Exception {
        MockApi server = new MockApi(vertx);
        JsonNode responses = new ObjectMapper()
                .readTree(Path.of("src/test/resources/smallest", profile + ".json")
                        .toFile());
        for (Map.Entry<String, JsonNode> response : responses.properties()) {
            server.put(
                    response.getKey(),
                    response.getValue().path("status").asInt(),
                    response.getValue().path("body").asText());
        }
        return server.url();
    }

    private static String serveRaftReply() throws Exception {
        MockApi server = new MockApi(vertx);
        server.put(
                "/raft",
                200,
                JsonObject.of("role", "leader", "term", 1, "leader", "m0", "peers", List.of(), "commit_index", 4)
                        .encode());
        return server.url();
    }

    private static String serveExternalNode() throws Exception {
        return provider.serve(
                new JsonObject(Files.readString(Path.of("src/test/resources/pages/zksync-external-node.json"))));
    }

    private static void addCommittees() throws Exception {
        SimulatedCommittee model = new SimulatedCommittee(
                CommitteeOptions.demo().withMembers(1), time.wall().minusSeconds(60), event -> {});
        committee = new SimulatedMembers(vertx, model, time);
        time.await(committee.start());
        String server = "http://127.0.0.1:" + committee.ports().get("server-1");
        String aggregator = "http://127.0.0.1:" + committee.ports().get("aggregator");
        add("mosaik", "mosaik", member("m0", server));
        add(
                "zipnet",
                "zipnet",
                member("m0", server),
                member("aggregator", aggregator).put("role", "aggregator"));
    }

    @Test
    void everyProfileIsCovered() {
        assertThat(CLUSTERS)
                .extracting(cluster -> cluster.getString("profile"))
                .containsAll(Profiles.load().names());
    }

    @ParameterizedTest
    @CsvSource({
        "etcd, m0, false, m0 is the only member",
        "vault, m0, false, m0 is the only node",
        "consul, m0, false, m0 is the only server",
        "nomad, m0, false, m0 is the only server",
        "zookeeper, m0, false, m0 is the only server",
        "patroni, m0, false, m0 is the only node",
        "netsy, m0, false, m0 is the only node",
        "raft, m0, false, m0 is the only member",
        "mosaik, m0, false, m0 is the only member",
        "zipnet, m0, false, m0 is the only voter",
        "zipnet, aggregator, true, causes an outage",
        "zksync, m0, true, causes an outage",
        "zksync-pair, m0, true, m0 does not vote",
        "zksync-pair, m1, true, m1 does not vote",
        "interop, m0, true, m0 does not vote"
    })
    void isHealthyAndGetsTrueRestartAdvice(String cluster, String member, boolean safe, String explanation) {
        time.eventually("the advice is final", () -> {
            assertThat(http.get("/health/" + cluster).json().path("status").asText())
                    .isEqualTo("ready");
            JsonNode advice = HttpProbe.parse(
                    time.get(http.base().resolve("/api/v1/clusters/" + cluster + "/safe-to-restart?member=" + member)));
            assertThat(advice.path("message").asText()).contains(explanation);
            assertThat(advice.path("safe").asBoolean()).isEqualTo(safe);
            JsonNode shown =
                    http.get("/api/v1/clusters/" + cluster + "?advice").json().at("/advice/" + member);
            for (String field : List.of("safe", "reason", "warnings")) {
                assertThat(shown.path(field)).as(field).isEqualTo(advice.path(field));
            }
        });

        assertThat(http.get("/api/v1/clusters/" + cluster).json().path("answers"))
                .isNotEmpty()
                .noneMatch(answer -> answer.path("state").asText().equals("no"));
        assertThat(http.get("/api/v1/incidents").json().path("incidents"))
                .noneMatch(incident -> incident.path("watched").asText().equals(cluster));
    }
}
