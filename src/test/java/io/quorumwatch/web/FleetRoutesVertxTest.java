package io.quorumwatch.web;

import static io.quorumwatch.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.cli.CliHarness;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.fleet.FleetView;
import io.quorumwatch.fleet.transport.InMemoryFleet;
import io.quorumwatch.health.ClusterLedger;
import io.quorumwatch.health.ClusterSnapshot;
import io.quorumwatch.health.Committee;
import io.quorumwatch.health.Saying;
import io.quorumwatch.source.logs.LogIntake;
import io.quorumwatch.source.logs.PushRelay;
import io.quorumwatch.state.ServiceTimeline;
import io.quorumwatch.state.member.MemberReadiness;
import io.quorumwatch.state.member.Serving;
import io.quorumwatch.testing.OnLoop;
import io.quorumwatch.testing.Records;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.Eventually;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Agent c responds for a cluster that a and b watch. The network is in memory, and the test sets the fleet view. */
class FleetRoutesVertxTest {

    private static final String CLUSTER = "/api/v1/clusters/acme";
    private static final String ADVICE = CLUSTER + "/safe-to-restart?member=server-2";

    private final InMemoryFleet network = new InMemoryFleet();
    private final Map<String, List<String>> logs = Map.of(
            "a", new CopyOnWriteArrayList<>(), "b", new CopyOnWriteArrayList<>(), "c", new CopyOnWriteArrayList<>());
    private volatile FleetView view = FleetView.initial("c", 2);
    private Path token;
    private JsonObject summary;
    private Site a;
    private Site b;
    private Site c;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        token = Files.writeString(directory.resolve("token"), "secret");
        a = agent("a");
        b = agent("b");
        c = agent("c");
        ClusterLedger ledger = new ClusterLedger(Committee.of(3), Site.START);
        for (int member = 1; member <= 3; member++) {
            ledger.hear(Committee.look(3, member, Site.START).reading());
        }
        ledger.hear(Saying.unknown("no-signal").about("attestation-expiring").verdict(Site.START, Site.START));
        ClusterSnapshot snapshot = ledger.snapshot(Site.START);
        a.clusters.show(new TreeMap<>(Map.of("acme", snapshot)));
        b.clusters.show(a.clusters.all());
        summary = ClusterSummary.of(snapshot, List.of()).toBuffer().toJsonObject();
        watchedBy(watcher("a", false), watcher("b", false));
    }

    @AfterEach
    void stop() throws Exception {
        for (Site site : List.of(a, b, c)) {
            site.close();
        }
    }

    @Test
    void respondsExactlyAsTheOwnerDoes() throws Exception {
        for (String path : List.of(
                "/api/v1/clusters",
                "/api/v1/blind-spots",
                "/health/acme/members/server-2",
                CLUSTER + "?pretty",
                CLUSTER + "/rounds",
                CLUSTER + "/charts",
                CLUSTER + "/components",
                CLUSTER + "/messages",
                ADVICE)) {
            HttpResponse<String> response = c.get(path);
            assertThat(response.statusCode()).as(path).isEqualTo(200);
            assertThat(response.body()).contains("acme").isEqualTo(a.get(path).body());
        }
        assertThat(c.get(ADVICE + "&member=server-1").statusCode()).isEqualTo(400);
        assertThat(c.get("/api/v1/clusters/other").statusCode()).isEqualTo(404);
    }

    @Test
    void onlyTheAgentThatNotifiesSaysWhatWaits() throws Exception {
        JsonObject atStandby =
                c.json("/api/v1/clusters").getJsonArray("clusters").getJsonObject(0);
        assertThat(atStandby.getMap()).containsEntry("notifier", "a").doesNotContainKey("waiting");

        view = new FleetView("a", 2, false, null, view.agents(), view.clusters());
        assertThat(a.json(CLUSTER).getMap()).containsEntry("notifier", "a").containsKey("waiting");
    }

    @Test
    void aDegradedMemberGetsTrafficUnlessTheCallerDropsIt() throws Exception {
        String path = "/health/acme/members/server-2";
        for (Serving.Reason reason : List.of(Serving.Reason.LAGGING, Serving.Reason.UNKNOWN)) {
            MemberReadiness readiness = new MemberReadiness(new Serving(null, Site.START), reason);
            summary.getJsonObject("serving")
                    .put(
                            "server-2",
                            new JsonObject(new Serving(reason, Site.START).toJson())
                                    .put("readiness", readiness.toJson()));
            watchedBy(watcher("a", false));

            assertThat(c.get(path).statusCode()).isEqualTo(200);
            assertThat(c.json(path).getString("degraded")).isEqualTo(reason.word());
            assertThat(c.get(path + "?degraded=drop").statusCode()).isEqualTo(503);
            assertThat(c.get(path + "?degraded=drop&unknown=keep").statusCode())
                    .isEqualTo(reason == Serving.Reason.UNKNOWN ? 200 : 503);
        }
    }

    @Test
    void isNotReadyWhileItJoinsAndThenReportsWhyItIsAlone() throws Exception {
        a.clusters.show(new TreeMap<>());
        assertThat(a.get("/readyz").statusCode()).isEqualTo(200);

        List<FleetView.Agent> alone = view.agents().subList(0, 1);
        view = FleetView.initial("a", 2);
        assertThat(a.get("/readyz").statusCode()).isEqualTo(503);
        assertThat(a.json("/readyz").getJsonArray("missing")).containsExactly("fleet: joining");
        assertThat(a.get("/livez").statusCode()).isEqualTo(200);

        view = new FleetView("a", 2, false, "refused", alone, view.clusters());
        assertThat(a.get("/readyz").statusCode()).isEqualTo(200);
        assertThat(a.json("/readyz").getJsonArray("given_up")).containsExactly("fleet: refused");
    }

    @Test
    void onlyAJoinThatCannotBeEndedFailsLiveness() throws Exception {
        network.leave("b");
        network.makeStuck("a");

        assertThat(c.get("/livez").statusCode()).isEqualTo(200);
        assertThat(a.get("/livez").statusCode()).isEqualTo(503);
        assertThat(a.json("/livez?pretty").getString("status")).isEqualTo("needs_restart");
    }

    @Test
    void fallsBackToAnotherOwnerUnlessItIsCutOff() throws Exception {
        network.leave("a");
        assertThat(c.json(ADVICE).containsKey("safe")).isTrue();

        watchedBy(watcher("a", false), watcher("b", true));
        assertThat(c.get(ADVICE).statusCode()).isEqualTo(503);
        assertThat(b.get(ADVICE).statusCode()).isEqualTo(503);
    }

    @Test
    void discardsAdviceThatArrivesAfterAPause() throws Exception {
        network.join("a").respond(ClusterRequest.TOPIC, (sender, request) -> {
            c.clock.pause(Duration.ofMinutes(1));
            return Future.succeededFuture(ClusterRequest.encodeResponse(Answer.json(200, Map.of("safe", true), false)));
        });

        assertThat(c.get(ADVICE).statusCode()).isEqualTo(503);
    }

    @Test
    void anExpiredClusterIsUnknownAndGetsNoAdvice() throws Exception {
        watchedBy();

        assertThat(cli("status").out()).contains("NOT READY  acme  no agent has current data");
        assertThat(c.get("/health/acme/members/server-2").statusCode()).isEqualTo(503);
        CliHarness.Ended advice = cli("safe-to-restart acme server-2");
        assertThat(advice.code()).isEqualTo(3);
        assertThat(advice.err()).contains("no agent that watches this cluster is available");
    }

    @Test
    void statusNamesTheMembersThatAreNotKnownToServe() {
        assertThat(cli("status").out())
                .contains("    aggregator may not be serving")
                .doesNotContain("server-2 may");
    }

    @Test
    void answersComeFromTheOwnerAndEndWithIt() throws Exception {
        assertThat(c.json(CLUSTER).getJsonArray("answers"))
                .isNotNull()
                .isEqualTo(a.json(CLUSTER).getJsonArray("answers"));
        assertThat(cli("explain acme").out()).startsWith("acme has no open incident.");
        watchedBy();
        assertThat(cli("status acme").out()).contains("No answers: no agent that watches this cluster is available");
    }

    @Test
    void theSummaryKeepsTheTimelineForOlderAgents() throws Exception {
        assertThat(summary.getJsonObject("timeline").getString(Long.toString(Site.START.getEpochSecond())))
                .isEqualTo("SERVING");
        assertThat(SummaryTimeline.decode(summary, Site.START.plusSeconds(9)))
                .last()
                .returns(ServiceTimeline.Kind.SERVING, ServiceTimeline.Period::kind)
                .returns(Site.START.plusSeconds(9), ServiceTimeline.Period::until);
        assertThat(c.get("/api/v1/clusters").body()).doesNotContain("timeline");
    }

    @Test
    void statusShowsFleetProblems() {
        watchedBy(watcher("a", false), watcher("b", true));

        assertThat(cli("status").outLines())
                .contains(
                        "  FLEET  3 of 3 agents live, 2 replicas per cluster, as seen by c",
                        "  FLEET  cut off: b from acme",
                        "  FLEET  agents disagree about: acme",
                        "  FLEET  configuration differs on: b");
    }

    @Test
    void aSingleAgentIsAFleetOfOne() throws Exception {
        try (Site single = Site.open().watching(Concern.LEADER).shows()) {
            single.clusters.show(a.clusters.all());
            JsonObject fleet = single.json("/api/v1/fleet");

            assertThat(fleet.getBoolean("enabled")).isFalse();
            assertThat(fleet.getJsonArray("assignments").getJsonObject(0).getJsonArray("agents"))
                    .containsExactly("watcher-1");
        }
    }

    @Test
    void relaysVerdictsAndDisconnectsTheSubscriberWhenTheOwnerFails() throws Exception {
        List<JsonObject> received = new CopyOnWriteArrayList<>();
        Promise<Void> closed = Promise.promise();
        String address = Addresses.verdict("acme");
        await(OnLoop.ask(
                c.vertx,
                () -> c.webSockets
                        .connect(c.port(), "127.0.0.1", "/eventbus/websocket")
                        .compose(socket -> socket.handler(frame -> received.add(frame.toJsonObject()))
                                .closeHandler(closed::tryComplete)
                                .writeTextMessage(JsonObject.of("type", "register", "address", address)
                                        .encode()))));

        Eventually.passes("a relayed verdict", Waiting.LIMIT, () -> {
            a.vertx.eventBus().publish(address, Saying.firing(Severity.PAGE).verdict(Site.START, Site.START));
            assertThat(received).isNotEmpty();
        });
        assertThat(received.get(0).getJsonObject("body").getString("state")).isEqualTo("firing");
        network.leave("a");
        await(closed.future());
    }

    @Test
    void relaysServingStates() throws Exception {
        List<JsonObject> received = new CopyOnWriteArrayList<>();
        String address = Addresses.members("acme");
        JsonObject states = JsonObject.of("kind", "members", "watched", "acme");
        await(OnLoop.ask(
                c.vertx,
                () -> c.webSockets
                        .connect(c.port(), "127.0.0.1", "/eventbus/websocket")
                        .compose(socket -> socket.handler(frame ->
                                        received.add(frame.toJsonObject().getJsonObject("body")))
                                .writeTextMessage(JsonObject.of("type", "register", "address", address)
                                        .encode()))));

        Eventually.passes("relayed serving states", Waiting.LIMIT, () -> {
            a.vertx.eventBus().publish(address, states);
            assertThat(received).contains(states);
        });
    }

    @Test
    void pushedLogsReachEveryOwnerInOrder() throws Exception {
        List<String> lines =
                IntStream.range(0, 20_000).mapToObj(i -> "línea " + i).toList();

        assertThat(push("secret", String.join("\n", lines)).body()).isEqualTo("{\"accepted\":20000,\"dropped\":0}");
        assertThat(logs).isEqualTo(Map.of("a", lines, "b", lines, "c", List.of()));
    }

    @Test
    void aPushNeedsTheTokenAndOneOwner() throws Exception {
        assertThat(push("wrong", "first").statusCode()).isEqualTo(401);
        network.leave("a");
        assertThat(push("secret", "second").statusCode()).isEqualTo(200);
        network.leave("b");
        HttpResponse<String> lost = push("secret", "third");

        assertThat(lost.statusCode()).isEqualTo(503);
        assertThat(lost.body()).contains("\"accepted\":0");
        assertThat(logs.get("b")).containsExactly("second");
    }

    private HttpResponse<String> push(String secret, String lines) throws Exception {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(body)) {
            gzip.write(lines.getBytes(StandardCharsets.UTF_8));
        }
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + c.port() + "/api/v1/logs/acme/server-1"))
                .version(HttpClient.Version.HTTP_1_1)
                .timeout(Waiting.LIMIT)
                .headers("Authorization", "Bearer " + secret, "Content-Encoding", "gzip")
                .POST(HttpRequest.BodyPublishers.ofByteArray(body.toByteArray()))
                .build();
        return HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
    }

    private CliHarness.Ended cli(String command) {
        return CliHarness.ofProgram().run((command + " --url 127.0.0.1:" + c.port()).split(" ", -1));
    }

    private Site agent(String name) throws Exception {
        MemberConfig.LogSource source = Records.logSource("push", Map.of("token-file", token.toString()));
        WatchPlan plan = Committee.named(
                "acme", List.of(new MemberConfig("server-1", "committee", null, MemberConfig.Access.PLAIN, source)));
        FleetSources fleet = new FleetSources(network.join(name), () -> view, () -> Map.of("acme", plan));
        return Site.inFleet(fleet, (cluster, member) -> new CollectedLog(token, logs.get(name)))
                .watching(Concern.LEADER)
                .says(Saying.ok());
    }

    private FleetView.Watcher watcher(String agent, boolean cutOff) {
        return new FleetView.Watcher(
                agent, true, cutOff, cutOff ? HealthStatus.NOT_READY : HealthStatus.READY, summary);
    }

    private void watchedBy(FleetView.Watcher... watchers) {
        List<FleetView.Agent> agents = Stream.of("a", "b", "c")
                .map(name -> new FleetView.Agent(
                        name, "1", Duration.ZERO, false, name.equals("b") ? List.of("notify") : List.of()))
                .toList();
        FleetView.Cluster cluster = new FleetView.Cluster("acme", List.of("a", "b"), "a", List.of(watchers));
        view = new FleetView("c", 2, false, null, agents, new TreeMap<>(Map.of("acme", cluster)));
    }

    private record CollectedLog(Path tokenFile, List<String> lines) implements LogIntake.Log {
        @Override
        public LogIntake.Body begin(boolean gzip) {
            return new PushRelay(batch -> Future.succeededFuture(lines.addAll(batch)))
                    .input("server-1")
                    .begin(gzip);
        }
    }
}
