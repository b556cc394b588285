package io.quorumwatch.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.cli.CliHarness;
import io.quorumwatch.restart.Reservation;
import io.quorumwatch.web.HostFleet.Reply;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The hosts db-1 to db-3 each run a member of kv, which agent a owns, and of orders, which b owns. */
class HostRoutesVertxTest {

    private static final String[] WRITE = {"Authorization", "Bearer write-secret"};
    private static final String[] RESERVE = {"Authorization", "Bearer reserve-secret"};
    private static final Duration SECOND = Duration.ofSeconds(1);

    @TempDir
    private Path directory;

    private HostFleet fleet;

    @BeforeEach
    void watchTwoClusters() throws Exception {
        fleet = new HostFleet(directory, "a", "b", "c");
        fleet.watch("kv", "db-1", "db-2", "db-3");
        fleet.watch("orders", "db-1", "db-2", "db-3");
    }

    @AfterEach
    void stop() throws Exception {
        fleet.close();
    }

    @Test
    void listsTheHostsOfTheWholeFleet() throws Exception {
        assertThat(reserve("db-1", "ann").status()).isEqualTo(201);

        JsonArray hosts = get("hosts").body().getJsonArray("hosts");

        assertThat(hosts).hasSize(3);
        assertThat(hosts.getJsonObject(0)).isEqualTo(get("hosts/db-1").body());
        assertThat(hosts.getJsonObject(0).getJsonObject("reservation").getMap())
                .containsEntry("holder", "ann")
                .containsEntry("state", "held");
        assertThat(hosts.getJsonObject(0)
                        .getJsonArray("members")
                        .getJsonObject(1)
                        .getMap())
                .containsEntry("cluster", "orders")
                .containsEntry("leads", true)
                .containsEntry("serving", true);
        assertThat(hosts.getJsonObject(1).getValue("reservation")).isNull();
    }

    @Test
    void aRefusalFailsTheRequestShowsOnlyWhatRefusesAndReservesNothing() throws Exception {
        assertThat(advice("db-2").status()).isEqualTo(200);
        fleet.stopMember("orders", 3);

        for (Reply refused : List.of(advice("db-2"), reserve("db-2", "ann"))) {
            assertThat(refused.status()).isEqualTo(409);
            assertThat(refused.message())
                    .contains("db-2 is NOT safe", "orders: server-2 is NOT safe")
                    .doesNotContain("kv");
            assertThat(refused.body().getJsonArray("members")).hasSize(1);
        }
        assertThat(reservedClusters()).isEmpty();
        assertThat(get("clusters/orders/safe-to-restart?member=server-2").status())
                .isEqualTo(200);
    }

    @Test
    void aReservationOutlastsRestartsOfMembersAndAgents() throws Exception {
        assertThat(reserve("db-2", "ann").status()).isEqualTo(201);
        fleet.startMember("kv", 2);
        fleet.startMember("orders", 2);
        fleet.sync();
        fleet.restartAgents();

        assertThat(reserve("db-3", "ann").message()).contains("ann has reserved the host db-2 until");
        assertThat(reserve("db-2", "bob").status()).isEqualTo(409);
        assertThat(get("clusters/kv/safe-to-restart?member=server-3").body().getString("reason"))
                .isEqualTo("reserved");
        assertThat(advice("db-2").message()).contains("is safe", "Reserved by ann ");
        assertThat(fleet.send("c", "DELETE", "clusters/kv/reservations/server-2?holder=ann", "", WRITE)
                        .status())
                .isEqualTo(409);

        fleet.pass(Duration.ofHours(1));
        assertThat(reservedClusters()).isEmpty();
    }

    @Test
    void aReleasedMemberStaysReservedUntilALaterScrapeShowsItServing() throws Exception {
        assertThat(reserve("db-2", "ann").status()).isEqualTo(201);

        assertThat(release("db-2", "holder=ann").body().getBoolean("released")).isTrue();
        fleet.sync();
        assertThat(reservedClusters()).containsExactly("kv", "orders");

        fleet.stopMember("kv", 2);
        fleet.sync();
        assertThat(reservedClusters()).as("orders needed no restart").containsExactly("kv");
        assertThat(advice("db-3").message()).contains("ann has released the host db-2, but server-2 stays reserved");

        fleet.pass(Duration.ofHours(1).minusSeconds(1));
        assertThat(reservedClusters())
                .as("the release does not move the expiry")
                .isEmpty();
    }

    @Test
    void anotherHolderMayRepairAReleasedMemberThatStaysDown() throws Exception {
        assertThat(reserve("db-2", "ann").status()).isEqualTo(201);
        fleet.stopMember("kv", 2);
        assertThat(release("db-2", "holder=ann").status()).isEqualTo(200);
        fleet.sync();
        String member = "clusters/kv/reservations/server-2";

        assertThat(fleet.send("c", "POST", member, "{\"for\": \"5m\", \"holder\": \"bob\"}", WRITE)
                        .status())
                .isEqualTo(201);
        assertThat(fleet.send("c", "DELETE", member + "?holder=bob", "", WRITE).status())
                .isEqualTo(200);
        assertThat(advice("db-3").message()).contains("ann has released the host db-2");

        assertThat(reserve("db-2", "resumed").status()).isEqualTo(201);
        assertThat(reserve("db-2", "ann").status()).isEqualTo(409);
        assertThat(reserve("db-3", "resumed").message()).contains("resumed has reserved the host db-2");
    }

    @Test
    void releasingNeedsTheHolderOrForceAndSucceedsIfNothingIsHeld() throws Exception {
        for (String host : List.of("db-2", "unknown")) {
            Reply nothing = release(host, "holder=ann");
            assertThat(nothing.status()).isEqualTo(200);
            assertThat(nothing.body().getBoolean("released")).isFalse();
        }
        assertThat(reservedClusters()).isEmpty();

        assertThat(reserve("db-2", "ann").status()).isEqualTo(201);
        assertThat(release("db-3", "holder=ann").body().getBoolean("released")).isFalse();
        assertThat(release("db-2", "holder=bob").status()).isEqualTo(409);
        assertThat(release("db-2", "").status()).isEqualTo(400);
        assertThat(reservedClusters()).hasSize(2);

        assertThat(release("db-2", "force=true").status()).isEqualTo(200);
        assertThat(reservedClusters()).isEmpty();
    }

    @Test
    void reservingAgainChecksAgainAndRenewingApprovesNothing() throws Exception {
        assertThat(renew("db-2", "ann").status()).isEqualTo(409);
        assertThat(reserve("db-2", "ann").status()).isEqualTo(201);
        assertThat(reserve("db-2", "ann").status()).isEqualTo(201);
        fleet.stopMember("kv", 3);

        assertThat(reserve("db-2", "ann").status()).isEqualTo(409);
        assertThat(renew("db-2", "bob").status()).isEqualTo(409);
        Reply renewed = renew("db-2", "ann");
        assertThat(renewed.status()).isEqualTo(200);
        assertThat(renewed.body().containsKey("safe")).isFalse();

        fleet.pass(Duration.ofMinutes(90));
        assertThat(reservedClusters()).containsExactly("kv", "orders");
        assertThat(release("db-2", "holder=ann").status()).isEqualTo(200);
        assertThat(renew("db-2", "ann").status()).isEqualTo(409);
    }

    @Test
    void eachAbsenceIsSilencedForFifteenMinutes() throws Exception {
        assertThat(reserve("db-2", "ann").status()).isEqualTo(201);
        fleet.pass(Duration.ofMinutes(20));
        fleet.stopMember("kv", 2);
        fleet.pass(Duration.ofSeconds(10));
        fleet.pass(Duration.ofMinutes(14));
        assertThat(isSilenced("a", "kv")).isTrue();

        fleet.pass(Duration.ofMinutes(2));
        assertThat(isSilenced("a", "kv")).isFalse();
        assertThat(isSilenced("b", "orders")).isTrue();
    }

    @Test
    void aClusterThatCannotBeRuledOutRefusesTheHostIfItCannotSpareAMember() throws Exception {
        fleet.watch("far", "10.9.0.1", "10.9.0.2", "10.9.0.3");
        fleet.watch("declared", "x-1", "x-2", "x-3");
        fleet.stopMember("declared", 3);
        assertThat(advice("db-2").message())
                .contains("is safe", "far: may have a member")
                .doesNotContain("declared");

        fleet.stopMember("far", 3);
        Reply refused = advice("db-2");
        assertThat(refused.status()).isEqualTo(409);
        assertThat(refused.message())
                .contains("far: may have a member on this host, and cannot spare it", "`host`", "--clusters");
        assertThat(get("hosts/db-2/safe-to-restart?clusters=kv,orders").status())
                .isEqualTo(200);
        assertThat(get("hosts/db-2/safe-to-restart?clusters=kv,declared").status())
                .isEqualTo(409);
        assertThat(get("hosts/db-2/safe-to-restart?alias=10.9.0.3").message())
                .contains("far: server-3 is safe to restart (already-down)");
    }

    @Test
    void aClusterThatCannotBeRuledOutIsReservedWithoutSilence() throws Exception {
        fleet.watch("far", "10.9.0.1", "10.9.0.2", "10.9.0.3");
        assertThat(reserve("db-2", "ann").status()).isEqualTo(201);
        assertThat(reserve("db-2", "ann").status()).isEqualTo(201);

        assertThat(isSilenced("c", "far")).isFalse();
        assertThat(get("clusters/far/safe-to-restart?member=server-1").body().getString("reason"))
                .isEqualTo("reserved");
        assertThat(fleet.send("a", "POST", "hosts/other/reservation?clusters=far", "{'for':'1h','holder':'ann'}", WRITE)
                        .status())
                .isEqualTo(409);

        assertThat(release("db-2", "holder=ann").status()).isEqualTo(200);
        fleet.pass(SECOND);
        fleet.sync();
        assertThat(reservedClusters()).isEmpty();
    }

    @Test
    void theApprovalOfAStoreSaysToMoveADependentsLeaderFirst() throws Exception {
        fleet.watch("secrets", "db-1", "db-2", "db-3");
        fleet.dependsOn("secrets", "kv");
        String warning =
                "The leader of secrets (server-1) is on the same host, and depends on kv. Move that leader first.";

        assertThat(get("clusters/kv/safe-to-restart?member=server-1").message()).contains(warning);
        assertThat(fleet.send("b", "GET", "hosts/db-1/safe-to-restart", "").message())
                .containsOnlyOnce(warning);
        assertThat(get("clusters/kv/safe-to-restart?member=server-2").message()).doesNotContain("secrets");
        assertThat(get("clusters/orders/safe-to-restart?member=server-1").message())
                .doesNotContain("secrets");
    }

    @Test
    void unknownMembersGiveNoAdvice() throws Exception {
        fleet.setJoining(true);
        assertThat(advice("db-2").status()).isEqualTo(503);
        assertThat(release("db-2", "holder=ann").status()).isEqualTo(503);
        fleet.setJoining(false);

        fleet.watch("empty");
        assertThat(advice("db-2").status()).isEqualTo(503);
        assertThat(get("hosts/db-2/safe-to-restart?clusters=kv,orders").status())
                .isEqualTo(200);

        fleet.network.split(Set.of("b"));
        assertThat(get("hosts/db-2/safe-to-restart?clusters=kv,orders").message())
                .contains("no agent gave advice for orders");
    }

    @Test
    void aStartingAgentTellsWritersToRetry() throws Exception {
        try (Site starting = Site.open()) {
            for (String path : List.of("hosts/db-1/reservation?holder=ann", "maintenance/90a1ef3bbaa5")) {
                var response = starting.ask("DELETE", "/api/v1/" + path, Map.of(WRITE[0], WRITE[1]));
                assertThat(response.statusCode()).isEqualTo(503);
                assertThat(response.body()).contains("the agent is starting");
            }
        }
    }

    @Test
    void rejectsBadInput() throws Exception {
        fleet.watch("twice", "x-1", "x-1", "x-2");

        assertThat(advice("x-1").body().getString("reason")).isEqualTo("several-members");
        assertThat(advice("db-9").status()).isEqualTo(404);
        assertThat(get("hosts/db-9").status()).isEqualTo(404);
        assertThat(get("hosts/db-1/safe-to-restart?clusters=typo").status()).isEqualTo(404);
        assertThat(get("hosts/db-1/safe-to-restart?clusters=").status()).isEqualTo(400);
        assertThat(advice("db%201").status()).isEqualTo(400);
        assertThat(fleet.send("c", "POST", "hosts/db-1/reservation", "{'for':'1h'}", WRITE)
                        .status())
                .isEqualTo(400);
        assertThat(reservedClusters()).isEmpty();
    }

    @Test
    void loopbackMeansSomethingOnlyOnTheAgentsMachine() throws Exception {
        fleet.watch("local", "127.0.0.1", "10.9.0.2", "10.9.0.3");
        String path = "hosts/localhost/safe-to-restart";

        assertThat(fleet.send("c", "GET", path, "").message()).contains("local: server-1 is safe");
        assertThat(fleet.send("c", "GET", path, "", "X-Forwarded-For", "203.0.113.9")
                        .status())
                .isEqualTo(400);
        assertThat(fleet.send("a", "GET", path, "").status())
                .as("another agent's loopback")
                .isEqualTo(404);
    }

    @Test
    void twoAgentsThatEachCallTheirHostLocalhostDoNotShareItsReservation() throws Exception {
        String claim = "{'for':'1h','holder':'reboot'}";
        String path = "hosts/localhost/reservation";
        assertThat(fleet.send("a", "POST", path + "?alias=db-1", claim, WRITE).status())
                .isEqualTo(201);

        assertThat(fleet.send("b", "GET", "hosts/localhost/safe-to-restart?alias=db-2", "")
                        .status())
                .isEqualTo(409);
        assertThat(fleet.send("b", "DELETE", path + "?alias=db-2&holder=reboot", "", WRITE)
                        .body()
                        .getBoolean("released"))
                .isFalse();
        assertThat(fleet.send("a", "DELETE", path + "?holder=reboot", "", WRITE)
                        .body()
                        .getBoolean("released"))
                .isTrue();
    }

    @Test
    void theReserveTokenOnlyReservesAndReleasesByHolder() throws Exception {
        String claim = "{'for':'1h','holder':'ann','silence':true}";
        assertThat(fleet.send("c", "POST", "hosts/db-2/reservation", claim).status())
                .isEqualTo(401);
        assertThat(fleet.send("c", "POST", "hosts/db-2/reservation", claim, "Authorization", "Bearer guess")
                        .status())
                .isEqualTo(401);
        assertThat(fleet.send("c", "POST", "hosts/db-2/reservation", claim, RESERVE)
                        .status())
                .isEqualTo(201);
        assertThat(fleet.send("c", "POST", "clusters/kv/reservations/server-2", claim, RESERVE)
                        .status())
                .isEqualTo(201);

        assertThat(fleet.send("c", "POST", "maintenance", "{'all_clusters':true,'for':'1h'}", RESERVE)
                        .status())
                .isEqualTo(401);
        assertThat(fleet.send("c", "DELETE", "hosts/db-2/reservation?force=true", "", RESERVE)
                        .status())
                .isEqualTo(403);
        assertThat(fleet.send("c", "DELETE", "hosts/db-2/reservation?force=true&holder=bob", "", RESERVE)
                        .status())
                .isEqualTo(400);
        assertThat(fleet.send("c", "DELETE", "clusters/kv/reservations/server-2", "", RESERVE)
                        .status())
                .isEqualTo(403);
        assertThat(fleet.send("c", "DELETE", "hosts/db-2/reservation?holder=ann", "", RESERVE)
                        .status())
                .isEqualTo(200);
    }

    @Test
    void aHostMayHaveMoreClustersThanTheFleetAllowsRequests() throws Exception {
        for (int i = 0; i < 110; i++) {
            fleet.watch("c" + i, "db-1", "db-2", "db-3");
        }
        assertThat(reserve("db-2", "ann").body().getJsonArray("members")).hasSize(112);
        assertThat(reservedClusters()).hasSize(112);
    }

    @Test
    void anOwnerThatKnowsNoBatchesIsAskedForEachMember() throws Exception {
        fleet.forgetBatches("a");

        assertThat(reserve("db-2", "ann").status()).isEqualTo(201);
        assertThat(reservedClusters()).containsExactly("kv", "orders");
    }

    @Test
    void racingCallersNeverShareACluster() throws Exception {
        fleet.watch("bridge", "db-3", "x-1", "x-2");
        fleet.watch("other", "x-1", "x-2", "x-3");
        List<String> hosts = List.of("db-1", "db-2", "db-3", "x-1", "x-2", "x-3");
        List<Callable<Reply>> callers = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            String agent = List.of("a", "b", "c").get(i / 2 % 3);
            String path = "hosts/" + hosts.get(i % hosts.size()) + "/reservation";
            String claim = "{'for':'1h','holder':'job-" + i + "'}";
            callers.add(() -> fleet.send(agent, "POST", path, claim, WRITE));
        }
        ExecutorService threads = Executors.newFixedThreadPool(callers.size());
        List<String> approved = new ArrayList<>();
        try {
            for (var result : threads.invokeAll(callers)) {
                Reply reply = result.get();
                assertThat(reply.status()).isIn(201, 409, 503);
                if (reply.status() == 201) {
                    reply.body()
                            .getJsonArray("members")
                            .forEach(each -> approved.add(((JsonObject) each).getString("cluster")));
                }
            }
        } finally {
            threads.shutdown();
        }

        assertThat(approved).doesNotHaveDuplicates();
        assertThat(reservedClusters()).containsAll(approved);
    }

    @Test
    void theCommandReservesAndReleases() {
        assertThat(cli("--host=db-2", "--reserve=5m", "--holder=ann").outLines())
                .startsWith("db-2 is safe to restart.")
                .endsWith("Reserved by ann until 2026-05-01T12:05:00Z, or until it is released.");
        assertThat(cli("--host=db-3", "--reserve=5m").code()).isOne();
        assertThat(cli("--host=db-2", "--release").code()).isOne();
        assertThat(cli("--host=db-2", "--release", "--holder=ann").code()).isZero();
    }

    private CliHarness.Ended cli(String... options) {
        Stream<String> command = Stream.of(
                "safe-to-restart",
                "--url=127.0.0.1:" + fleet.port("c"),
                "--token-file=" + directory.resolve("reserve"));
        return CliHarness.ofProgram()
                .run(Stream.concat(command, Stream.of(options)).toArray(String[]::new));
    }

    private boolean isSilenced(String agent, String cluster) throws Exception {
        fleet.sync();
        return fleet.managers
                .get(agent)
                .schedule()
                .open(cluster, fleet.now())
                .findAny()
                .isPresent();
    }

    private List<String> reservedClusters() {
        return fleet.managers.get("c").reservations().active(fleet.now()).stream()
                .map(Reservation::cluster)
                .sorted()
                .toList();
    }

    private Reply get(String path) throws Exception {
        return fleet.send("c", "GET", path, "");
    }

    private Reply advice(String host) throws Exception {
        return get("hosts/" + host + "/safe-to-restart");
    }

    private Reply reserve(String host, String holder) throws Exception {
        return fleet.send(
                "c",
                "POST",
                "hosts/" + host + "/reservation",
                "{'for':'1h','silence':true,'holder':'" + holder + "'}",
                WRITE);
    }

    private Reply renew(String host, String holder) throws Exception {
        return fleet.send(
                "b", "POST", "hosts/" + host + "/reservation/renew", "{'for':'2h','holder':'" + holder + "'}", WRITE);
    }

    private Reply release(String host, String query) throws Exception {
        return fleet.send("a", "DELETE", "hosts/" + host + "/reservation?" + query, "", WRITE);
    }
}
