package io.quorumwatch.source.scrape;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.ConfigLoader;
import io.quorumwatch.internal.time.Timers;
import io.quorumwatch.internal.time.VirtualVertx;
import io.quorumwatch.measure.EtcdGateway;
import io.quorumwatch.measure.EtcdPage;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.source.check.HandshakeTurns;
import io.quorumwatch.source.rpc.CheckpointExchange;
import io.quorumwatch.testing.Seeds;
import io.quorumwatch.testing.TestClusters;
import io.quorumwatch.testing.Waiting;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three mock etcd members at 10 s, on real sockets and in virtual time. */
@Tag("slow")
class ProbeTurnsVertxTest {

    private static final String MEMBERS = "/v3/cluster/member/list";
    private static final String ALARMS = "/v3/maintenance/alarm";
    private static final String STATUS = "/v3/maintenance/status";
    private static final String HEALTH = "/health";
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    /** The interval, the head start and the time of two probes. */
    private static final Duration ROUND = INTERVAL.plusMillis(750);

    private record Sent(int member, String path, Instant at) {}

    private final VirtualVertx time = new VirtualVertx();
    private final Vertx vertx = time.vertx();
    private final List<Sent> sent = new CopyOnWriteArrayList<>();
    private final Map<String, MemberReading> readings = new ConcurrentHashMap<>();
    private volatile Predicate<Sent> hangs = request -> false;
    private volatile Predicate<Sent> fails = request -> false;
    private volatile int listed = 3;
    private volatile boolean alarm;

    @BeforeEach
    void watchACluster() throws Exception {
        EtcdPage page = EtcdPage.of(Files.readString(Path.of("src/test/resources/pages/etcd-member.prom")));
        List<String> members = new ArrayList<>();
        for (int place : List.of(0, 1, 2)) {
            int port = Waiting.await(vertx.createHttpServer()
                            .requestHandler(request -> respond(request, page, place))
                            .listen(0, "127.0.0.1"))
                    .actualPort();
            members.add("{name: member-%d, metrics: '127.0.0.1:%d'}".formatted(place, port));
        }
        ClusterConfig cluster = ConfigLoader.parse(
                        "clusters: [{name: kv, profile: etcd, poll-every: 10s, members: %s}]".formatted(members),
                        Path.of("test.yaml"),
                        TestClusters.VOCABULARY)
                .clusters()
                .get(0);
        Waiting.await(vertx.deployVerticle(new ClusterScraper(
                cluster,
                Profiles.load().readerFor(cluster),
                reading -> readings.put(reading.member(), reading),
                (scrape, bytes, took) -> {},
                new IntakePools(ScrapeFixture.SETTINGS),
                new CheckpointExchange(),
                null,
                ScrapeFixture.SETTINGS,
                new ScrapeSchedule(
                        Timers.of(vertx), time, () -> Duration.ZERO, () -> false, HandshakeTurns.UNLIMITED))));
    }

    @AfterEach
    void close() throws Exception {
        time.close();
    }

    @Test
    void theFirstResultHasTheMemberListAndAnArmedAlarmWithoutARequestThroughRaft() throws Exception {
        alarm = true;
        while (readings.size() < 3) {
            run(VirtualVertx.STEP);
        }

        assertThat(askedBy(ALARMS)).isEmpty();
        assertThat(readings.values()).allSatisfy(reading -> {
            assertThat(reading.status().members()).hasSize(3);
            assertThat(reading.status().alarms()).hasSize(1);
        });
    }

    @Test
    void eachMemberHasItsTurnAndTheOthersReadAfterItsRaftEntry() throws Exception {
        settle();
        runRounds(3);

        assertThat(askedBy(MEMBERS)).containsExactlyInAnyOrder(0, 1, 2).isEqualTo(askedBy(ALARMS));
        assertThat(sent)
                .extracting(Sent::path)
                .filteredOn(path -> path.equals(HEALTH) || path.equals(ALARMS))
                .containsExactly(
                        HEALTH, ALARMS, HEALTH, HEALTH, HEALTH, ALARMS, HEALTH, HEALTH, HEALTH, ALARMS, HEALTH, HEALTH);
        assertThat(readings.values())
                .allSatisfy(reading -> assertThat(reading.status().members()).hasSize(3));
    }

    @Test
    void aChangedListIsReadFromEveryMemberInTheSameRound() throws Exception {
        settle();
        listed = 4;
        runRounds(1);
        assertThat(askedBy(MEMBERS)).containsExactlyInAnyOrder(0, 1, 2);

        runRounds(1);
        assertThat(readings.values())
                .allSatisfy(reading -> assertThat(reading.status().members()).hasSize(4));
    }

    @Test
    void anAlarmIsReadFromEveryMemberInEveryRound() throws Exception {
        settle();
        alarm = true;
        runRounds(2);

        assertThat(askedBy(ALARMS)).containsExactlyInAnyOrder(0, 0, 1, 1, 2, 2);
        assertThat(readings.values())
                .allSatisfy(reading -> assertThat(reading.status().alarms()).hasSize(1));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void aHangingMemberHoldsBackNeitherTheListNorTheOthers(int hanging) throws Exception {
        settle();
        hangs = request -> request.member() == hanging;
        runRounds(1);

        assertThat(askedBy(HEALTH)).hasSize(2);
        assertThat(askedBy(MEMBERS)).isNotEmpty();
    }

    @Test
    void restartAdviceGetsEveryMembersOwnList() throws Exception {
        settle();
        Future<?> refreshed = vertx.eventBus().request(Addresses.refresh("kv"), null);
        run(Duration.ofSeconds(2));

        assertThat(refreshed.succeeded()).isTrue();
        assertThat(askedBy(MEMBERS)).containsExactlyInAnyOrder(0, 1, 2);
        assertThat(askedBy(ALARMS)).containsExactlyInAnyOrder(0, 1, 2);
    }

    @Test
    void noRoundIsMissedAndTheTurnsResumeAfterAnyFault() throws Exception {
        for (int seed = 0; seed < Seeds.count(4); seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            settle();
            for (int fault = 0; fault < 3; fault++) {
                int member = random.nextInt(3);
                fails = request -> request.member() == member && request.path().equals(HEALTH);
                run(Duration.ofMillis(random.nextInt(15_000)));
                if (random.nextBoolean()) {
                    vertx.eventBus().send(Addresses.refresh("kv"), null);
                }
            }
            fails = request -> false;
            run(INTERVAL.multipliedBy(4));

            assertEveryRound(seed, request -> request.path().equals(MEMBERS));
            assertEveryRound(seed, request -> request.path().equals(ALARMS));
            for (int member : List.of(0, 1, 2)) {
                assertEveryRound(seed, request -> request.path().equals(HEALTH) && request.member() == member);
            }
            settle();
            runRounds(3);
            assertThat(askedBy(MEMBERS)).as("seed %d", seed).containsExactlyInAnyOrder(0, 1, 2);
        }
    }

    private void assertEveryRound(int seed, Predicate<Sent> kind) {
        List<Instant> times = sent.stream().filter(kind).map(Sent::at).toList();
        assertThat(IntStream.range(1, times.size()).mapToObj(i -> Duration.between(times.get(i - 1), times.get(i))))
                .as("seed %d", seed)
                .isNotEmpty()
                .allMatch(gap -> gap.compareTo(ROUND) <= 0);
    }

    /** Runs until a second after a round of turns, and forgets the requests so far. */
    private void settle() throws Exception {
        run(INTERVAL.multipliedBy(3));
        sent.clear();
        while (askedBy(MEMBERS).isEmpty()) {
            run(Duration.ofMillis(100));
        }
        run(Duration.ofSeconds(1));
        sent.clear();
    }

    private void runRounds(int rounds) throws Exception {
        run(ROUND.multipliedBy(rounds));
    }

    private void run(Duration duration) throws Exception {
        time.run(duration, () -> {});
    }

    private List<Integer> askedBy(String path) {
        return sent.stream()
                .filter(request -> request.path().equals(path))
                .map(Sent::member)
                .toList();
    }

    private void respond(HttpServerRequest request, EtcdPage page, int place) {
        Sent received = new Sent(place, request.path(), time.wall());
        if (hangs.test(received)) {
            return;
        }
        sent.add(received);
        JsonObject body = JsonObject.of("header", JsonObject.of("cluster_id", "1"));
        if (received.path().equals("/metrics")) {
            var unused = request.response().end(page.teller(0, place).page(time.nanos() / 1_000_000_000));
        } else if (fails.test(received)) {
            var unused = request.response().setStatusCode(503).end("{\"health\":\"false\"}");
        } else if (received.path().equals(MEMBERS)) {
            List<JsonObject> members = IntStream.range(0, listed)
                    .mapToObj(member -> JsonObject.of("ID", Integer.toString(member + 1)))
                    .toList();
            var unused = request.response().end(body.put("members", members).toBuffer());
        } else if (alarm && List.of(STATUS, ALARMS).contains(received.path())) {
            body.put("errors", JsonArray.of("memberID:1 alarm:NOSPACE "))
                    .put("alarms", JsonArray.of(JsonObject.of("memberID", "1", "alarm", "NOSPACE")));
            var unused = request.response().end(body.toBuffer());
        } else {
            new EtcdGateway(0, place).respond(request, 1_000_000);
        }
    }
}
