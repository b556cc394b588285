package io.quorumwatch.source.scrape;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.ConfigLoader;
import io.quorumwatch.internal.time.VirtualVertx;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.testing.CustomProfiles;
import io.quorumwatch.testing.TestClusters;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The patroni profile against a mock node, whose /config and /cluster need the DCS. */
class ChangeLimitVertxTest {

    private static final String CONFIG = "/config";
    private static final String CLUSTER = "/cluster";
    private static final Duration LOOP_WAIT = Duration.ofSeconds(10);
    private static final Duration MINUTE = Duration.ofMinutes(1);

    /** What becomes of a request that needs the DCS. */
    enum Dcs {
        RESPONDS,
        HANGS,
        CLOSES,
        PROXY_ERROR
    }

    @AutoClose
    private final VirtualVertx time = new VirtualVertx();

    private final Vertx vertx = time.vertx();
    private final Map<String, List<Duration>> received = new ConcurrentHashMap<>();
    private final List<MemberReading> readings = new CopyOnWriteArrayList<>();
    private volatile Dcs dcs = Dcs.RESPONDS;
    private volatile boolean loopRuns = true;
    private volatile boolean reportsLastSeen = true;
    private volatile int healthStatus = 200;
    private volatile boolean strict;
    private volatile long lastSeen;
    private volatile int timeline = 1;

    @Test
    void aHealthyNodeIsAskedOncePerChangeAndItsNodeListIsAtMostAMinuteOld() throws Exception {
        start();
        time.run(Duration.ofMinutes(5));

        assertThat(gaps(CONFIG)).hasSizeGreaterThanOrEqualTo(29).allMatch(gap -> gap >= 4.5 && gap <= 11);
        assertThat(gaps(CLUSTER)).hasSize(5).allMatch(gap -> gap >= 54 && gap <= 60);
        assertThat(readings).allMatch(reading -> reading.signals().has(Signal.CONFIRMATIONS_NEEDED));
    }

    @ParameterizedTest
    @EnumSource(names = {"HANGS", "CLOSES", "PROXY_ERROR"})
    void withoutTheDcsOnlyTheOtherRequestsContinueAndTheLastResultsStay(Dcs fault) throws Exception {
        start();
        time.run(Duration.ofSeconds(18));
        dcs = fault;
        received.clear();
        time.run(Duration.ofMinutes(2));

        assertThat(received).doesNotContainKeys(CONFIG, CLUSTER);
        assertThat(gaps("/health")).hasSizeGreaterThan(100).allMatch(gap -> gap <= 1.1);
        assertThat(gaps("/leader")).isNotEmpty().allMatch(gap -> gap <= 2.1);
        assertThat(gaps("/liveness")).isNotEmpty().allMatch(gap -> gap <= 10.1);
        assertThat(latest().signals().has(Signal.CONFIRMATIONS_NEEDED)).isTrue();
        assertThat(latest().signals().get("advertised-port")).isEqualTo(1);

        dcs = Dcs.RESPONDS;
        time.run(LOOP_WAIT);
        assertThat(received).containsKeys(CONFIG, CLUSTER);
    }

    @ParameterizedTest
    @EnumSource(names = {"HANGS", "CLOSES", "PROXY_ERROR"})
    void anUnansweredRequestIsRepeatedNeitherAfterAFailedScrapeNorForRestartAdvice(Dcs fault) throws Exception {
        dcs = fault;
        start();
        time.run(MINUTE);
        failScrapes();
        refresh();
        time.run(MINUTE);

        assertThat(requests(CONFIG)).hasSize(1);
        assertThat(requests(CLUSTER)).hasSize(1);

        dcs = Dcs.RESPONDS;
        time.run(LOOP_WAIT.plusSeconds(2));
        assertThat(latest().signals().has(Signal.CONFIRMATIONS_NEEDED)).isTrue();
        assertThat(latest().signals().get("advertised-port")).isEqualTo(1);
    }

    @Test
    void theHistoryIsReadOnlyAfterTheTimelineHasRisenAndWhileTheDcsResponds() throws Exception {
        start();
        time.run(MINUTE);
        failScrapes();
        refresh();
        assertThat(requests("/history")).isEmpty();

        dcs = Dcs.HANGS;
        time.run(LOOP_WAIT);
        timeline = 2;
        time.run(MINUTE);
        assertThat(requests("/history")).isEmpty();

        dcs = Dcs.RESPONDS;
        time.run(MINUTE.multipliedBy(2));
        assertThat(requests("/history")).hasSize(4);
    }

    @Test
    void aFailedScrapeIsFollowedByOneRequestWithoutAChange() throws Exception {
        start();
        time.run(Duration.ofSeconds(18));
        loopRuns = false;
        received.clear();
        failScrapes();

        assertThat(requests(CONFIG)).hasSize(1);
        assertThat(requests(CLUSTER)).hasSize(1);
        assertThat(latest().signals().has(Signal.CONFIRMATIONS_NEEDED)).isTrue();
    }

    @Test
    void restartAdviceGetsTheSettingsThatItsOwnScrapeShowsToHaveChanged() throws Exception {
        start();
        time.run(Duration.ofMillis(12_500));
        strict = true;
        lastSeen = time.wall().getEpochSecond();
        refresh();

        assertThat(latest().signals().get(Signal.CONFIRMATIONS_NEEDED)).isEqualTo(1);
    }

    @Test
    void onlyACallerThatWaitsUsesAnOldChangeAndOnlyOnce() throws Exception {
        start();
        time.run(Duration.ofSeconds(18));
        dcs = Dcs.HANGS;
        received.clear();

        vertx.eventBus().send(Addresses.refresh("db"), null);
        time.run(LOOP_WAIT);
        assertThat(requests(CLUSTER)).isEmpty();

        for (int calls = 0; calls < 3; calls++) {
            refresh();
            time.run(MINUTE);
        }
        assertThat(requests(CLUSTER)).hasSize(1);
        assertThat(requests(CONFIG)).isEmpty();
    }

    @Test
    void withoutTheFieldOnlyTheIntervalApplies() throws Exception {
        reportsLastSeen = false;
        start();
        time.run(MINUTE);

        assertThat(gaps(CONFIG)).hasSizeGreaterThan(10).allMatch(gap -> gap >= 4.5 && gap <= 5.1);
    }

    @ParameterizedTest
    @CsvSource({"'', self, once-per-change without every", "'every: 5s, ', other, a request without every"})
    void theLimitIsForABackgroundRequestAndReadsOneOfEveryScrape(String every, String request, String error) {
        String profile = """
                pages: {format: none}
                requests:
                  self: {path: /self}
                  other: {path: /other, %sonce-per-change: {request: %s, field: /at, within: 5s}}
                signals: {leads: [{request: self, field: /leads}]}
                """.formatted(every, request);

        assertThatThrownBy(() -> CustomProfiles.with(profile)).hasMessageContaining(error);
    }

    private void start() throws Exception {
        int port = time.await(
                        vertx.createHttpServer().requestHandler(this::serve).listen(0, "127.0.0.1"))
                .actualPort();
        long unused = vertx.setPeriodic(LOOP_WAIT.toMillis(), timer -> {
            if (loopRuns && dcs == Dcs.RESPONDS) {
                lastSeen = time.wall().getEpochSecond();
            }
        });
        // The PostgreSQL check connects to the mock too.
        String yaml =
                "clusters: [{name: db, profile: patroni, parameters: {postgres-port: %1$d}, members: ['http://127.0.0.1:%1$d']}]"
                        .formatted(port);
        List<ClusterConfig> clusters = ConfigLoader.parse(yaml, Path.of("test.yaml"), TestClusters.VOCABULARY)
                .clusters();
        MemberScraper scraper = new MemberScraper(
                Profiles.load()::readerFor, readings::add, (scrape, bytes, took) -> {}, ScrapeFixture.SETTINGS, time);
        time.await(vertx.deployVerticle(scraper));
        time.await(scraper.apply(clusters));
    }

    private void serve(HttpServerRequest request) {
        String path = request.path();
        received.computeIfAbsent(path, any -> new CopyOnWriteArrayList<>()).add(Duration.ofNanos(time.nanos()));
        boolean needsDcs = path.equals(CONFIG) || path.equals(CLUSTER);
        if (!needsDcs || dcs == Dcs.RESPONDS) {
            respond(request, path.equals("/health") ? healthStatus : 200, body(path));
        } else if (dcs == Dcs.PROXY_ERROR) {
            respond(request, 504, "");
        } else if (dcs == Dcs.CLOSES) {
            var unused = request.connection().close();
        }
    }

    private String body(String path) {
        if (path.equals(CLUSTER)) {
            lastSeen = time.wall().getEpochSecond();
            return "{'members': [{'name': 'a', 'port': 1}]}";
        }
        return path.equals(CONFIG)
                ? "{'synchronous_mode': true, 'synchronous_mode_strict': " + strict + "}"
                : "{'state': 'running', 'patroni': {'name': 'a'}, 'timeline': " + timeline
                        + (reportsLastSeen ? ", 'dcs_last_seen': " + lastSeen : "") + "}";
    }

    /** Like Patroni, it keeps no connection open. */
    private static void respond(HttpServerRequest request, int status, String body) {
        var unused = request.response()
                .setStatusCode(status)
                .putHeader("Connection", "close")
                .end(body.replace('\'', '"'));
    }

    private void failScrapes() {
        healthStatus = 500;
        time.run(Duration.ofSeconds(5));
        assertThat(latest().failure()).isNotNull();
        healthStatus = 200;
        time.run(Duration.ofSeconds(3));
    }

    private void refresh() {
        time.await(vertx.eventBus().request(Addresses.refresh("db"), null));
    }

    private MemberReading latest() {
        return readings.get(readings.size() - 1);
    }

    private List<Duration> requests(String path) {
        return received.getOrDefault(path, List.of());
    }

    /** The seconds between the requests. */
    private List<Double> gaps(String path) {
        List<Duration> times = requests(path);
        return IntStream.range(1, times.size())
                .mapToObj(index -> times.get(index).minus(times.get(index - 1)).toMillis() / 1000.0)
                .toList();
    }
}
