package io.quorumwatch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.Situation;
import io.quorumwatch.cli.CliHarness;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.EventBusAddress;
import io.quorumwatch.internal.time.VirtualVertx;
import io.quorumwatch.subscriber.ClusterMembers;
import io.quorumwatch.subscriber.ClusterReport;
import io.quorumwatch.subscriber.ClusterSubscription;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.Eventually;
import io.quorumwatch.testing.process.HttpProbe;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An embedded agent in virtual time, with members on the event bus. They are mocks; {@code src/it/host} has a real Raft library. */
@Execution(ExecutionMode.CONCURRENT)
class EventBusMembersVertxTest {

    private static final List<String> NAMES = List.of("n1", "n2", "n3");

    @AutoClose
    private final VirtualVertx time = new VirtualVertx();

    private final Vertx vertx = time.vertx();
    private final Map<String, Supplier<Object>> replies = new ConcurrentHashMap<>();
    private final Map<String, MessageConsumer<?>> consumers = new HashMap<>();
    private final List<ClusterReport> reports = new CopyOnWriteArrayList<>();
    private final AtomicInteger scrapes = new AtomicInteger();
    private volatile ClusterMembers members;
    private Agent agent;
    private HttpProbe http;

    private static JsonObject reply(String leader, String self, String... peers) {
        return JsonObject.of(
                "role",
                self.equals(leader) ? "leader" : "follower",
                "term",
                2,
                "leader",
                leader,
                "peers",
                JsonArray.of((Object[]) peers),
                "commit_index",
                7,
                "applied_index",
                7,
                "pending_proposals",
                0,
                "started_at",
                1);
    }

    private static JsonObject healthy(String self) {
        return self.equals("n1") ? reply("n1", self, "n2", "n3") : reply("n1", self, "n1");
    }

    private static JsonObject cluster() {
        return JsonObject.of(
                "name",
                "orders",
                "profile",
                "raft",
                "poll-every",
                "500ms",
                "members",
                new JsonArray(NAMES.stream()
                        .map(name -> "eventbus:orders.raft." + name)
                        .toList()));
    }

    private void start(JsonObject cluster, Function<String, Object> reply) throws Exception {
        for (String name : NAMES) {
            replies.put(name, () -> reply.apply(name));
            consumers.put(name, vertx.eventBus().consumer("orders.raft." + name, request -> {
                scrapes.incrementAndGet();
                Optional.ofNullable(replies.get(name).get()).ifPresent(request::reply);
            }));
        }
        agent = VirtualHost.deploy(
                time,
                vertx,
                new AgentOptions().setListen("127.0.0.1:0").addCluster(cluster).load(),
                null);
        http = new HttpProbe(URI.create("http://" + agent.listen()));
        ClusterSubscription.openWithMembers(vertx, "orders", (report, current) -> {
            members = current;
            reports.add(report);
        });
    }

    private void startHealthy() throws Exception {
        start(cluster(), EventBusMembersVertxTest::healthy);
        await(() -> {
            assertThat(last().service()).isEqualTo(Impact.Service.SERVING);
            assertThat(members.states().values()).hasSize(3).containsOnly(ClusterMembers.State.SERVING);
        });
    }

    private ClusterReport last() {
        assertThat(reports).isNotEmpty();
        return reports.get(reports.size() - 1);
    }

    private void await(Eventually.Assertions assertions) {
        time.eventually("the expected state", assertions);
    }

    private String restartAdvice(String member) {
        return time.get(http.base().resolve("/api/v1/clusters/orders/safe-to-restart?member=" + member));
    }

    private void awaitScrapes(int more) {
        int until = scrapes.get() + more;
        await(() -> assertThat(scrapes).hasValueGreaterThan(until));
    }

    @Test
    void anIdleGroupIsSilentAndASubscriberFollowsItsLeader() throws Exception {
        startHealthy();
        awaitScrapes(60);
        assertThat(reports).allMatch(report -> report.incident() == null);
        assertThat(members.leader()).isEqualTo("n1");
        assertThat(http.get("/api/v1/blind-spots").body()).doesNotContain("orders");
        await(() -> assertThat(restartAdvice("n3")).contains("\"safe\":true"));

        NAMES.forEach(name -> replies.put(
                name,
                () -> (name.equals("n2") ? reply("n2", name, "n1", "n3") : reply("n2", name, "n2")).put("term", 3)));

        await(() -> assertThat(members.leader()).isEqualTo("n2"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"n1", "n2", "n2 n3", "n1 n2 n3"})
    void anUndeployedAdapterIsNoOutageAndApprovesNoRestart(String undeployed) throws Exception {
        startHealthy();
        List<String> names = List.of(undeployed.split(" ", -1));
        for (String name : names) {
            Waiting.await(consumers.get(name).unregister());
        }

        await(() -> {
            assertThat(last().incident()).isNotNull();
            assertThat(members.states().get(names.get(0))).isEqualTo(ClusterMembers.State.UNKNOWN);
        });
        if (names.size() < NAMES.size()) {
            awaitScrapes(20 * (NAMES.size() - names.size()));
            await(() -> assertThat(last().service()).isEqualTo(Impact.Service.SERVING));
        }

        assertThat(reports).noneMatch(report -> report.service() == Impact.Service.NOT_SERVING);
        assertThat(restartAdvice("n3")).contains("\"safe\":false");
        assertThat(restartAdvice(names.get(0))).doesNotContain("already-down");
        assertNoAdviceAboutHosts();
    }

    @Test
    void aSilentMemberIsDownOnceItsPeersHaveLostItToo() throws Exception {
        startHealthy();
        replies.put("n3", () -> null);
        await(() -> assertThat(members.states().get("n3")).isEqualTo(ClusterMembers.State.UNKNOWN));

        replies.put("n1", () -> reply("n1", "n1", "n2"));

        await(() -> {
            assertThat(members.reason("n3")).isEqualTo("down");
            assertThat(last().incident()).isNotNull();
        });
        assertNoAdviceAboutHosts();
    }

    @Test
    void aBriefWaitForACommitIsNoOutage() throws Exception {
        start(
                cluster(),
                name -> healthy(name)
                        .put("pending_proposals", 2)
                        .put("commit_index", scrapes.get() / 12)
                        .put("applied_index", scrapes.get() / 12));
        awaitScrapes(48);

        await(() -> assertThat(last().service()).isEqualTo(Impact.Service.SERVING));
        assertThat(reports).allMatch(report -> report.incident() == null);
    }

    @Test
    void aCutOffLeaderIsNotReady() throws Exception {
        startHealthy();

        replies.put("n1", () -> reply("n1", "n1"));
        replies.put("n2", () -> reply("n2", "n2", "n3").put("term", 3));
        replies.put("n3", () -> reply("n2", "n3", "n2").put("term", 3));

        await(() -> {
            assertThat(last().incident()).isNotNull();
            assertThat(http.get("/health/orders/members/n1").status()).isEqualTo(503);
            assertThat(http.get("/health/orders/members/n2").status()).isEqualTo(200);
            assertThat(http.get("/health/orders").status()).isEqualTo(200);
        });
        assertNoAdviceAboutHosts();
    }

    @Test
    void rolesAloneProveNoServiceAndEachMissingFieldIsABlindSpot() throws Exception {
        start(cluster(), name -> JsonObject.of("role", name.equals("n1") ? "LEADER" : "FOLLOWER"));

        await(() -> {
            assertThat(last().reason()).isEqualTo("cannot-see");
            assertThat(http.get("/api/v1/blind-spots").body())
                    .contains(
                            "`term`", "`leader`", "`peers`", "`commit_index`", "`applied_index`", "`pending_proposals`")
                    .doesNotContain("finalized_rounds");
        });
        assertThat(reports).allMatch(report -> report.service() == Impact.Service.UNKNOWN);
        assertThat(http.get("/health/orders/members/n1").status()).isEqualTo(503);
    }

    @Test
    void namesWhatIsWrongWithAReply() throws Exception {
        Map<String, Object> wrong = Map.of("n1", healthy("n1").put("term", "two"), "n2", "x".repeat(300_000), "n3", 7);
        start(cluster(), wrong::get);

        await(() -> assertThat(http.get("/api/v1/clusters/orders").body())
                .contains(
                        "field term must be a whole number", "the reply is larger than", "the reply is no JsonObject"));
        await(() -> assertThat(last().incident()).isNotNull());
        awaitScrapes(12);
        assertThat(http.get("/health/agent").body()).doesNotContain("Exception", "internal-error");
        assertThat(last().incident().summary()).doesNotContain("URL");

        assertNoAdviceAboutHosts();
    }

    @Test
    void checkAcceptsTheFileOfAnEmbeddedAgent(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(
                directory.resolve("agent.yaml"),
                JsonObject.of("clusters", JsonArray.of(cluster())).encode());

        CliHarness.Ended check = CliHarness.ofProgram().run("check", file.toString());

        assertThat(check.code()).as(check.err()).isZero();
        assertThat(check.out()).contains("eventbus:orders.raft.n1");
    }

    @Test
    void aRoundThatIsOverdueIsAnOutage() throws Exception {
        AtomicInteger stalledAt = new AtomicInteger(Integer.MAX_VALUE);
        start(
                cluster().put("parameters", JsonObject.of("round-period", "1s")),
                name -> healthy(name)
                        .put("finalized_rounds", Math.min(scrapes.get(), stalledAt.get()) / 3)
                        .put("commit_index", scrapes.get())
                        .put("applied_index", scrapes.get()));
        await(() -> assertThat(http.get("/health/orders").status()).isEqualTo(200));

        stalledAt.set(scrapes.get());

        await(() -> assertThat(last())
                .extracting(ClusterReport::service, ClusterReport::reason)
                .containsExactly(Impact.Service.NOT_SERVING, "round-stall"));
        stalledAt.set(Integer.MAX_VALUE);
        await(() -> assertThat(last().service()).isEqualTo(Impact.Service.SERVING));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{\"write-check\": true} | write-check: applies only to members with a URL",
                "{\"members\": [{\"metrics\": \"eventbus:a\", \"bearer_token\": \"t\"}]} | applies only to members with a URL",
                "{\"members\": [\"eventbus://a b\"]} | such as eventbus:orders.raft.n1",
                "{\"profile\": \"etcd\"} | the profile etcd needs HTTP"
            })
    void refusesWhatNeedsHttp(String settings, String error) {
        Agent refused = new Agent(new AgentOptions().addCluster(cluster().mergeIn(new JsonObject(settings))));

        assertThatThrownBy(() -> time.await(vertx.deployVerticle(refused))).hasMessageContaining(error);
    }

    @Test
    void aFleetAndAStandaloneAgentRefuseSuchMembers() throws Exception {
        AgentConfig config = new AgentOptions().addCluster(cluster()).load();
        assertThatThrownBy(() -> EventBusAddress.refuseStandalone(config, Path.of("a.yaml")))
                .hasMessageContaining("a standalone agent cannot reach");

        JsonObject fleet = JsonObject.of(
                "fleet",
                JsonObject.of(
                        "listen",
                        "127.0.0.1:5701",
                        "peers",
                        JsonArray.of("127.0.0.1:5701"),
                        "insecure-plaintext",
                        true));
        Agent refused = new Agent(new AgentOptions(fleet).addCluster(cluster()));
        assertThatThrownBy(() -> time.await(vertx.deployVerticle(refused)))
                .hasMessageContaining("agents of a fleet cannot reach");
    }

    private void assertNoAdviceAboutHosts() {
        for (Incident incident : reports.stream()
                .map(ClusterReport::incident)
                .filter(Objects::nonNull)
                .toList()) {

            assertThat(Stream.concat(
                            Stream.of(incident.summary()),
                            Situation.of(incident).stream().map(Situation::next)))
                    .allSatisfy(text -> assertThat(text)
                            .doesNotContainPattern("(?i)\\b(ports?|hosts?|firewall|ping|curl|inspect|DNS)\\b"));
        }
    }
}
