package io.quorumwatch.profile.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.MemberStatus;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.Parameters;
import io.quorumwatch.internal.time.SystemClock;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.source.exposition.Page;
import io.quorumwatch.source.scrape.ClusterChecks;
import io.quorumwatch.source.scrape.ScrapeSettings;
import io.quorumwatch.source.scrape.probe.ProbeResult;
import io.quorumwatch.source.scrape.reader.Look;
import io.quorumwatch.source.scrape.reader.LookReader;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.FreePorts;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.junit5.VertxExtension;
import java.net.URI;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Probes of a mock gRPC server without TLS. */
@ExtendWith(VertxExtension.class)
class GrpcProbeVertxTest {

    private static final String ONLY_HEADER = "00000000020a00";

    private final Map<String, Function<HttpServerResponse, Future<Void>>> methods = new ConcurrentHashMap<>();
    private HttpServer server;
    private MemberConfig member;
    private LookReader reader;
    private ClusterChecks checks;

    @BeforeEach
    void start(Vertx vertx) throws Exception {
        server = vertx.createHttpServer()
                .requestHandler(request -> {
                    var unused = methods.getOrDefault(request.path().replaceFirst(".*/", ""), result(ONLY_HEADER))
                            .apply(request.response());
                })
                .listen(FreePorts.takeStable(1).get(0), "127.0.0.1")
                .await(Waiting.SECONDS, TimeUnit.SECONDS);
        member = new MemberConfig(
                "a",
                "member",
                URI.create("http://127.0.0.1:" + server.actualPort() + "/metrics"),
                MemberConfig.Access.PLAIN,
                null);
        Parameters parameters = new Parameters(Map.of(Parameters.GRPC_PORT, (long) server.actualPort()));
        ClusterConfig cluster = new ClusterConfig(
                "kv", "etcd", Waiting.LIMIT, Waiting.LIMIT, false, parameters, Map.of(), List.of(member), null);
        reader = Profiles.load().readerFor(cluster);
        checks = new ClusterChecks(
                vertx, cluster, reader, ScrapeSettings.forVersion("test"), new SystemClock(), () -> true);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            7  | etcdserver: permission denied  | true
            14 | etcdserver: no leader          | false
            15 | etcdserver: corrupt cluster    | false
            16 | etcdserver: invalid auth token |
            14 | no healthy upstream            |
            12 | unknown service                |
            """)
    void onlyEtcdsOwnErrorFailsTheRead(String code, String message, Boolean healthy) throws Exception {
        methods.put("Range", error(code, message));

        assertThat(status().healthy()).isEqualTo(healthy);
    }

    @Test
    void anAlarmIsUnhealthyAlthoughReadsPass() throws Exception {
        assertThat(status().healthy()).isTrue();
        methods.put("Alarm", result("00000000060a0012021001"));

        assertThat(status().healthy()).isFalse();
    }

    @Test
    void aPassingReadDoesNotRuleOutAnAlarm() throws Exception {
        methods.put("Status", error("7", "etcdserver: permission denied"));
        methods.put("Alarm", error("7", "etcdserver: permission denied"));

        assertThat(status().alarms()).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "01000000020a00", "00000000090a00", "00000000020a05"})
    void aMalformedResponseIsABlindSpot(String body) throws Exception {
        methods.put("MemberList", result(body));

        assertThat(status().probesUnavailable()).contains(ScrapeFailure.BAD_BODY.word());
    }

    @Test
    void anOversizedResponseIsABlindSpot() throws Exception {
        methods.put("MemberList", result("00".repeat(100_000)));

        assertThat(status().probesUnavailable()).contains(ScrapeFailure.TOO_LARGE.word());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aClosedPortIsAFailureOnlyIfItHasWorked(boolean hasWorked) throws Exception {
        if (hasWorked) {
            assertThat(status().connectionFailed()).isFalse();
        }
        server.close().await(Waiting.SECONDS, TimeUnit.SECONDS);

        MemberStatus status = status();

        assertThat(status.connectionFailed()).isEqualTo(hasWorked);
        assertThat(String.valueOf(status.probesUnavailable()).contains("grpc-port"))
                .isEqualTo(!hasWorked);
        assertThat(status.healthy()).isNull();
    }

    private MemberStatus status() throws Exception {
        ProbeResult probe = checks.probeOnce(member).await(Waiting.SECONDS, TimeUnit.SECONDS);
        return reader.read(
                        new Look("kv", member, Instant.EPOCH, Instant.EPOCH, null, Page.EMPTY, false).withProbe(probe))
                .status();
    }

    private static Function<HttpServerResponse, Future<Void>> result(String hex) {
        return response -> response.putTrailer("grpc-status", "0")
                .end(Buffer.buffer(HexFormat.of().parseHex(hex)));
    }

    private static Function<HttpServerResponse, Future<Void>> error(String code, String message) {
        return response -> response.putHeader("grpc-status", code)
                .putHeader("grpc-message", message)
                .end();
    }
}
