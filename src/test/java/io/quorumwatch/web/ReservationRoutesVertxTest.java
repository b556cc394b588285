package io.quorumwatch.web;

import static io.quorumwatch.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.BusCodec;
import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.cli.CliHarness;
import io.quorumwatch.config.ConfigLoader;
import io.quorumwatch.fleet.FleetView;
import io.quorumwatch.fleet.transport.FleetTransport;
import io.quorumwatch.fleet.transport.InMemoryFleet;
import io.quorumwatch.health.ClusterLedger;
import io.quorumwatch.health.ClusterSnapshot;
import io.quorumwatch.health.Committee;
import io.quorumwatch.health.Reading;
import io.quorumwatch.health.SetClock;
import io.quorumwatch.internal.disk.StateDirectories;
import io.quorumwatch.maintenance.MaintenanceManager;
import io.quorumwatch.maintenance.ManualSync;
import io.quorumwatch.maintenance.Reservations;
import io.quorumwatch.restart.Reservation;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ClusterStateTracker;
import io.quorumwatch.state.channel.Approval;
import io.quorumwatch.state.channel.LocalChannel;
import io.quorumwatch.testing.TestClusters;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.Eventually;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The command line against agents a, b and c on a network in memory. The test sets the cluster's snapshot and its owner. */
class ReservationRoutesVertxTest {

    private static final List<String> AGENTS = List.of("a", "b", "c");

    private final InMemoryFleet network = new InMemoryFleet(Waiting.LIMIT);
    private final ClusterLedger ledger = new ClusterLedger(Committee.of(3), Site.START);
    private final SetClock clock = new SetClock(Site.START);
    private final Map<String, Site> sites = new ConcurrentHashMap<>();
    private final Map<String, MaintenanceManager> managers = new HashMap<>();
    private final Map<String, String> names = new HashMap<>();
    private volatile String owner = "a";
    private volatile ClusterSnapshot snapshot;

    @TempDir
    private Path directory;

    @BeforeEach
    void startAgents() throws Exception {
        Files.writeString(directory.resolve("token"), "secret");
        for (int member = 1; member <= 3; member++) {
            scrape(Committee.look(3, member, Site.START).with(Signal.START_TIME, 1000));
        }
        for (String agent : AGENTS) {
            start(agent);
        }
    }

    @AfterEach
    void stopAgents() throws Exception {
        for (Site site : sites.values()) {
            site.close();
        }
    }

    @Test
    void everyAgentShowsAReservationAndApprovesNoMemberBesideIt() throws Exception {
        assertThat(shownAdvice("b", "server-2").getBoolean("safe")).isTrue();
        assertThat(reserve("c", "server-2", "alice").code()).isZero();

        JsonObject expected = JsonObject.of(
                "cluster", "acme", "member", "server-2", "holder", "alice", "until", "2026-05-01T12:05:00Z");
        for (String agent : AGENTS) {
            Site site = sites.get(agent);
            for (JsonObject json : List.of(
                    site.json("/api/v1/clusters").getJsonArray("clusters").getJsonObject(0),
                    site.json("/api/v1/clusters/acme"),
                    site.json("/api/v1/maintenance"))) {
                assertThat(json.getJsonArray("reservations")).hasSize(1);
                assertThat(json.getJsonArray("reservations").getJsonObject(0).getMap())
                        .containsAllEntriesOf(expected.getMap());
            }
            for (String member : List.of("server-1", "server-2", "server-3")) {
                assertThat(shownAdvice(agent, member).getMap())
                        .containsEntry("safe", false)
                        .containsEntry("reason", "reserved");
            }
        }
        String url = "--url=127.0.0.1:" + sites.get("a").port();
        assertThat(CliHarness.ofProgram().run("status", url).out())
                .contains("RESERVED  acme  alice has reserved the restart of server-2 until 2026-05-01T12:05:00Z");
        assertThat(CliHarness.ofProgram().run("status", "--format=json", url).out())
                .contains("\"holder\":\"alice\"");
    }

    private JsonObject shownAdvice(String agent, String member) throws Exception {
        return sites.get(agent)
                .json("/api/v1/clusters/acme?advice")
                .getJsonObject("advice")
                .getJsonObject(member);
    }

    @Test
    void refusesOthersAcrossAHandoverAndRestartsUntilTheMemberHasRestartedAndServes() throws Exception {
        assertThat(reserve("c", "server-2", "alice").out())
                .contains("is safe", "Reserved by alice until 2026-05-01T12:05:00Z.");
        assertThat(reserve("b", "server-2", "alice").code())
                .as("the holder's retry")
                .isZero();
        assertThat(reserve("b", "server-2", "bob").code()).isOne();
        for (String agent : AGENTS) {
            sites.get(agent).close();
        }
        owner = "b";
        for (String agent : AGENTS) {
            start(agent);
        }

        assertThat(List.of(cli("a", "server-3"), reserve("c", "server-3", "bob")))
                .allSatisfy(
                        refused -> assertThat(refused.out())
                                .contains(
                                        "NOT safe to restart (reserved). alice has reserved the restart of server-2 until 2026-05-01T12:05:00Z"));

        scrape(Committee.look(3, 2, Site.START).with(Signal.START_TIME, 2000).with(Signal.IN_GROUP, 0));
        assertThat(cli("a", "server-3").out()).contains("(reserved)");
        scrape(Committee.look(3, 2, Site.START).with(Signal.START_TIME, 2000));
        assertThat(reserve("c", "server-3", "bob").code()).isZero();
    }

    @Test
    void oneThatLastsUntilItsReleaseOutlivesRestartsOfTheMemberAndTheAgent() throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(
                        "http://127.0.0.1:" + sites.get("c").port() + "/api/v1/clusters/acme/reservations/server-2"))
                .headers("Authorization", "Bearer secret", "Content-Type", "application/json")
                .POST(BodyPublishers.ofString("{\"for\": \"5m\", \"holder\": \"alice\", \"until_release\": true}"))
                .build();
        assertThat(HttpClient.newHttpClient()
                        .send(request, BodyHandlers.discarding())
                        .statusCode())
                .isEqualTo(201);
        sites.get("a").close();
        start("a");
        scrape(Committee.look(3, 2, Site.START).with(Signal.START_TIME, 2000));

        assertThat(reserve("b", "server-3", "bob").out()).contains("(reserved)", "or until it is released");
        assertThat(write("b", "server-2", "--release", "--holder=alice").code()).isZero();
        assertThat(reserve("b", "server-3", "bob").code()).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDamagedFileRefusesRestartsForFiveMinutesOrUntilItsCopyIsDeleted(boolean deleted) throws Exception {
        assertThat(reserve("a", "server-2", "alice").code()).isZero();
        stopAgents();
        for (String agent : AGENTS) {
            Files.writeString(directory.resolve(agent).resolve("reservations.jsonl"), "");
            start(agent);
        }
        Reservations reservations = managers.get("a").reservations();

        CliHarness.Ended refused = reserve("b", "server-3", "bob");
        assertThat(refused.code()).isOne();
        assertThat(refused.out()).contains("(reserved)", "was damaged", "This ends at 2026-05-01T12:05:00Z");
        if (deleted) {
            Files.delete(Path.of(refused.out().strip().replaceFirst(".* deleting (.*)\\.$", "$1")));
            Eventually.passes(
                    "an approval",
                    Waiting.LIMIT,
                    () -> assertThat(cli("b", "server-3").code()).isZero());
        } else {
            assertThat(reservations.recentLoss(Site.START.plusSeconds(299))).isPresent();
            assertThat(reservations.recentLoss(Site.START.plusSeconds(300))).isEmpty();
        }
    }

    @Test
    void theRulesOfEveryAgentLearnOfAReservation() throws Exception {
        var vertx = sites.get("b").vertx;
        ClusterStateTracker tracker = new ClusterStateTracker(clock);
        BusCodec.registerAll(vertx.eventBus());
        await(vertx.deployVerticle(tracker));
        await(tracker.watch(List.of(Committee.of(3)), Map.of()));
        Promise<ClusterState> state = Promise.promise();
        await(LocalChannel.states("acme")
                .subscribe(vertx.eventBus(), round -> state.tryComplete(round.latest()))
                .completion());

        assertThat(reserve("a", "server-2", "alice").code()).isZero();
        vertx.eventBus()
                .publish(
                        Addresses.reading("acme"),
                        Committee.look(3, 1, Site.START).reading());

        assertThat(await(state.future()).approvals())
                .containsExactly(new Approval("acme", "server-2", Site.START, Site.START.plusSeconds(300)));
    }

    @Test
    void approvesExactlyOneOfSimultaneousRequestsToDifferentAgents() {
        List<CompletableFuture<CliHarness.Ended>> requests = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            String agent = AGENTS.get(i);
            String member = "server-" + (i + 1);
            requests.add(CompletableFuture.supplyAsync(
                    () -> reserve(agent, member, agent), task -> new Thread(task).start()));
        }
        assertThat(requests.stream().map(request -> request.join().code())).containsExactlyInAnyOrder(0, 1, 1);
    }

    @Test
    void neverGrantsTwoEvenIfEveryAgentDecidesWhileTheFleetSplits() throws Exception {
        Random random = new Random(44);
        int grantedInAll = 0;
        for (int round = 0; round < 30; round++) {
            network.heal();
            List<Future<Boolean>> claims = new ArrayList<>();
            for (String agent : AGENTS) {
                if (random.nextBoolean()) {
                    network.split(Set.of(AGENTS.get(random.nextInt(3))));
                }
                Reservation claim = new Reservation(
                        "cluster-" + round, "m-" + agent, agent, Site.START, Site.START.plusSeconds(60), null);
                claims.add(managers.get(agent)
                        .reservations()
                        .reserve(claim, false)
                        .map(claim::equals)
                        .otherwise(false));
                if (random.nextBoolean()) {
                    var unused = await(Future.join(claims));
                }
            }
            var unused = await(Future.join(claims));
            int granted = (int) claims.stream().filter(Future::result).count();
            assertThat(granted).as("round %d", round).isLessThanOrEqualTo(1);
            grantedInAll += granted;
        }
        assertThat(grantedInAll).isPositive();
    }

    @Test
    void endsWhenItExpiresOrIsReleased() {
        assertThat(reserve("a", "server-2", "alice").code()).isZero();
        assertThat(managers.get("b").reservations().active("acme", Site.START.plusSeconds(299)))
                .isPresent();
        assertThat(managers.get("b").reservations().active("acme", Site.START.plusSeconds(301)))
                .isEmpty();

        assertThat(write("c", "server-2", "--release", "--holder=alice").outLines())
                .containsExactly("Released the reservation of server-2.");
        assertThat(write("c", "server-2", "--release").outLines()).containsExactly("server-2 has no reservation.");
        assertThat(cli("a", "server-3").code()).isZero();
    }

    @Test
    void twoCallersWithOneUserNameAndProcessIdAreDifferentHolders() {
        assertThat(write("a", "server-2", "--reserve=5m").code()).isZero();

        assertThat(write("a", "server-2", "--reserve=5m").code()).isOne();
    }

    @Test
    void onlyTheHolderReleasesUnlessItIsForced() {
        assertThat(reserve("a", "server-2", "job a&b").code()).isZero();
        assertThat(List.of(write("c", "server-2", "--release", "--holder=job-b"), write("c", "server-2", "--release")))
                .allSatisfy(refused -> {
                    assertThat(refused.code()).isOne();
                    assertThat(refused.err()).contains("held by job a&b", "--force");
                });
        assertThat(reserve("a", "server-3", "job-c").code()).isOne();

        assertThat(write("c", "server-2", "--release", "--holder=job a&b").code())
                .isZero();
        assertThat(reserve("a", "server-3", "job-c").code()).isZero();
        assertThat(write("c", "server-3", "--release", "--force").code()).isZero();
        assertNothingReserved();
    }

    @Test
    void followsARenameThroughAReloadAndThroughARestart() throws Exception {
        assertThat(reserve("a", "server-2", "alice").code()).isZero();

        configure("a", "store", 0);
        sites.get("b").close();
        names.put("b", "store");
        start("b");

        for (String agent : List.of("a", "b")) {
            Reservation rival =
                    new Reservation("store", "server-3", "bob", Site.START, Site.START.plusSeconds(60), null);
            assertThat(await(managers.get(agent).reservations().reserve(rival, false))
                            .holder())
                    .isEqualTo("alice");
        }
        assertThat(await(managers.get("a").reservations().release("store", "server-2", "alice"))
                        .any())
                .isTrue();
        assertThat(managers.get("c").reservations().active("acme", Site.START)).isEmpty();
    }

    @Test
    void theMajorityDoesNotShrinkWithDns() {
        network.split(Set.of("a"));
        network.resolveOnly(Set.of("a"));

        assertThat(reserve("a", "server-2", "alice").err()).contains("only 1 of 3 agents", "fleet.size");
    }

    @Test
    void theMajorityIsThatOfTheConfiguredSize() throws Exception {
        configure("a", "acme", 7);

        assertThat(reserve("a", "server-2", "alice").err()).contains("only 3 of 7 agents");
    }

    @Test
    void everyAgentListsASilencedRestartAlsoAfterItsOwnRestart() throws Exception {
        assertThat(reserve("c", "server-2", "alice").code()).isZero();
        assertThat(managers.get("a").schedule().windows()).isEmpty();

        assertThat(write("c", "server-2", "--reserve=5m", "--holder=alice", "--silence")
                        .code())
                .isZero();
        sites.get("b").close();
        start("b");

        for (String agent : AGENTS) {
            assertThat(CliHarness.ofProgram()
                            .run(
                                    "maintenance",
                                    "list",
                                    "--url=127.0.0.1:" + sites.get(agent).port())
                            .out())
                    .contains("acme (server-2)  active until 2026-05-01T12:05:00Z  by alice  \"planned restart\"");
        }
        assertThat(write("c", "server-2", "--silence").code()).isEqualTo(2);
    }

    @Test
    void anAgentWithOtherServersNeitherSilencesNorEndsAReservationButRefuses() throws Exception {
        // The periodic work of the other agents would end the reservation for the whole fleet.
        for (MaintenanceManager manager : managers.values()) {
            await(ManualSync.stopTimer(manager));
        }
        MaintenanceManager otherSite = managers.get("b");
        otherSite.useDisputes("acme"::equals);
        await(otherSite.configure(ConfigLoader.parse(
                "clusters: [{name: acme, profile: etcd, members: [{name: server-2, metrics: 'http://other:2379'}]}]",
                directory.resolve("agent.yaml"),
                TestClusters.VOCABULARY)));
        assertThat(write("a", "server-2", "--reserve=5m", "--holder=alice", "--silence")
                        .code())
                .isZero();
        assertThat(managers.get("c").schedule().windows()).hasSize(1);
        assertThat(otherSite.schedule().windows()).isEmpty();

        scrape(Committee.look(3, 2, Site.START).with(Signal.START_TIME, 2000));

        assertThat(managers.get("c").reservations().active("acme", Site.START)).isEmpty();
        assertThat(otherSite.reservations().active("acme", Site.START)).isPresent();
    }

    @Test
    void reservesNothingIfTheRestartIsUnsafe() {
        scrape(Committee.look(3, 3, Site.START).with(Signal.IN_GROUP, 0));
        assertThat(reserve("c", "server-2", "alice").code()).isOne();
        assertNothingReserved();
    }

    @Test
    void aDeadMemberMayBeStartedDespiteAReservation() {
        assertThat(reserve("a", "server-2", "alice").code()).isZero();
        scrape(Committee.look(3, 1, Site.START).linked("server-3", false));
        scrape(Committee.look(3, 2, Site.START).linked("server-3", false));
        ledger.hear(Reading.of("server-3").at(Site.START).failed(ScrapeFailure.REFUSED));
        show();
        assertThat(cli("a", "server-3").out())
                .contains("is safe to restart (already-down)")
                .doesNotContain("Reserved");
    }

    @Test
    void reservesNothingInAMinorityOrBesideAnAgentThatDoesNotKnowReservations() {
        assertThat(cli("a", "server-2").out()).contains("is safe").doesNotContain("cannot tell whether another");
        network.split(Set.of("a"));
        CliHarness.Ended alone = reserve("a", "server-2", "alice");
        assertThat(alone.code()).isEqualTo(3);
        assertThat(alone.err()).contains("not reserved: only 1 of 3 agents are connected");
        assertThat(cli("a", "server-2").out()).contains("cannot tell whether another restart is reserved");

        network.heal();
        FleetTransport unused = network.join("older");
        CliHarness.Ended mixed = reserve("b", "server-2", "alice");
        assertThat(mixed.code()).isEqualTo(3);
        assertThat(mixed.err()).contains("not reserved: agent older did not confirm it");
        assertNothingReserved();
    }

    @Test
    void reservesNothingThatCannotBePersisted() throws Exception {
        Files.createDirectories(directory.resolve("a/reservations.jsonl.new/obstacle"));
        CliHarness.Ended failed = reserve("a", "server-2", "alice");
        assertThat(failed.code()).isEqualTo(3);
        assertThat(failed.err()).contains("not reserved: cannot update");
        assertNothingReserved();
    }

    @Test
    void rejectsBadInputAndTokens() throws Exception {
        assertThat(reserve("c", "server-9", "alice").err()).contains("unknown member");
        assertThat(reserve("c", "server-2", " ").err()).contains("\"holder\"");
        for (String length : List.of("5", "0s", "2d", "soon")) {
            assertThat(write("c", "server-2", "--reserve", length).err()).contains("a duration from 10s to 24h");
        }
        assertThat(write("c", "server-2", "--release", "--reserve=5m").code()).isEqualTo(2);
        Path wrong = Files.writeString(directory.resolve("wrong"), "guess");
        CliHarness.Ended denied = cli("c", "server-2", "--reserve=5m", "--wait=1h", "--token-file=" + wrong);
        assertThat(denied.code()).isEqualTo(2);
        assertThat(denied.err()).contains("invalid token");
        assertThat(sites.get("a")
                        .get("/api/v1/clusters/acme/reservations/server-2")
                        .statusCode())
                .isBetween(404, 405);
        assertNothingReserved();
    }

    private void assertNothingReserved() {
        assertThat(managers.get(owner).reservations().active("acme", Site.START))
                .isEmpty();
    }

    private void scrape(Reading reading) {
        ledger.hear(reading.reading());
        show();
    }

    private void show() {
        snapshot = ledger.snapshot(Site.START);
        sites.values().forEach(site -> site.clusters.show(new TreeMap<>(Map.of("acme", snapshot))));
    }

    private void start(String agent) throws Exception {
        FleetTransport transport = network.join(agent);
        MaintenanceManager manager = new MaintenanceManager(
                StateDirectories.of(directory.resolve(agent)),
                transport,
                cluster -> snapshot.state(),
                schedule -> Future.succeededFuture(),
                clock.steady());
        Site site = Site.inVirtualTime(
                new FleetSources(transport, () -> view(agent), () -> Map.of("acme", Committee.of(3))), manager);
        await(site.vertx.deployVerticle(manager));
        managers.put(agent, manager);
        configure(agent, names.getOrDefault(agent, "acme"), 0);
        sites.put(agent, site);
        show();
    }

    private void configure(String agent, String cluster, int fleetSize) throws Exception {
        names.put(agent, cluster);
        String yaml =
                "http: {write-token-file: token}\nclusters: [{name: %s, profile: etcd, members: [{name: server-2, metrics: 'http://m2:2379'}]}]\n"
                                .formatted(cluster)
                        + (fleetSize == 0
                                ? ""
                                : "fleet: {listen: localhost, peers: localhost, size: " + fleetSize + "}");
        await(managers.get(agent)
                .configure(ConfigLoader.parse(yaml, directory.resolve("agent.yaml"), TestClusters.VOCABULARY)));
    }

    private FleetView view(String self) {
        FleetView.Watcher watcher = new FleetView.Watcher(owner, true, false, HealthStatus.READY, new JsonObject());
        FleetView.Cluster cluster = new FleetView.Cluster("acme", List.of(owner), owner, List.of(watcher));
        return new FleetView(self, 1, false, null, List.of(), new TreeMap<>(Map.of("acme", cluster)));
    }

    private CliHarness.Ended reserve(String agent, String member, String holder) {
        return write(agent, member, "--reserve=5m", "--holder=" + holder);
    }

    private CliHarness.Ended write(String agent, String member, String... options) {
        return cli(
                agent,
                member,
                Stream.concat(Stream.of(options), Stream.of("--token-file=" + directory.resolve("token")))
                        .toArray(String[]::new));
    }

    private CliHarness.Ended cli(String agent, String member, String... options) {
        Stream<String> command = Stream.of(
                "safe-to-restart",
                "acme",
                member,
                "--url=127.0.0.1:" + sites.get(agent).port());
        return CliHarness.ofProgram()
                .run(Stream.concat(command, Stream.of(options)).toArray(String[]::new));
    }
}
