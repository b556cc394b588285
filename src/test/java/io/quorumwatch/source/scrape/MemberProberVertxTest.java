package io.quorumwatch.source.scrape;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.client.Endpoint;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.internal.time.OnContext;
import io.quorumwatch.internal.time.SkippingTime;
import io.quorumwatch.internal.time.SystemClock;
import io.quorumwatch.internal.time.Timers;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.source.check.HandshakeTurns;
import io.quorumwatch.source.check.Runner;
import io.quorumwatch.source.scrape.probe.ProbePlan;
import io.quorumwatch.testing.FakeAnswer;
import io.quorumwatch.testing.FakeMember;
import io.quorumwatch.testing.MockApi;
import io.quorumwatch.testing.TestClusters;
import io.quorumwatch.testing.Waiting;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.junit5.VertxExtension;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@ExtendWith(VertxExtension.class)
class MemberProberVertxTest {

    @Test
    void eachRequestOfAProbeGetsItsOwnDeadline(Vertx vertx) throws Exception {
        MockApi member = new MockApi(vertx);
        ClusterConfig cluster = TestClusters.of("kv", "etcd", Map.of(), "a");
        Duration timeout = Duration.ofMinutes(30);
        List<Integer> requestsAtEachDeadline = new CopyOnWriteArrayList<>();
        Timers timers = (millis, task) -> {
            if (millis > timeout.toMillis() / 2) {
                requestsAtEachDeadline.add(member.requests().size());
            }
            return Timers.of(vertx).after(millis, task);
        };
        Probe probe = new Probe(
                ScrapeFixture.connector(vertx, Waiting.LIMIT),
                Endpoint.of(URI.create(member.url() + "/metrics"), MemberConfig.Access.PLAIN),
                Profiles.load().readerFor(cluster).probes(),
                HttpMethod.HEAD);

        var unused = Waiting.await(
                Runner.once(vertx, new Runner.Settings(timers, new SystemClock(), timeout, () -> false), probe::run));

        assertThat(requestsAtEachDeadline).startsWith(0, 1, 2, 3, 4);
    }

    @ParameterizedTest
    @CsvSource({"false, 0", "true, 3"})
    void onlyALaggingAgentRetriesAHandshakeBeforeItCounts(boolean lagging, int ignored, Vertx vertx) throws Exception {
        int port = vertx.createNetServer()
                .connectHandler(socket -> {})
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
        Probe probe = new Probe(
                ScrapeFixture.connector(vertx, Duration.ofMillis(500)),
                Endpoint.of(URI.create("https://127.0.0.1:" + port + "/"), MemberConfig.Access.PLAIN),
                ProbePlan.CONNECTION_ONLY,
                HttpMethod.GET);
        MemberProber prober = new MemberProber(
                probe,
                Duration.ofHours(1),
                new Runner.Settings(
                        Timers.of(vertx),
                        new SystemClock(),
                        Waiting.LIMIT,
                        () -> false,
                        () -> lagging ? System.nanoTime() : 0,
                        HandshakeTurns.UNLIMITED),
                new PeerCertificates((url, onChain) -> Future.failedFuture("no peers"), List::of, Duration.ofHours(1)),
                new ProbeTurns(),
                () -> {});
        Context context = vertx.getOrCreateContext();

        for (int attempt = 0; attempt <= ignored; attempt++) {
            assertThat(prober.latest()).isNull();
            Waiting.await(OnContext.run(context, prober::probeSoon));
        }

        assertThat(prober.latest().connection().cause().kind()).isEqualTo(RequestFailure.Kind.TIMEOUT);
    }

    @Test
    void anOverloadedAgentReplacesAnOldSuccessWithTheTimeout(Vertx vertx) throws Exception {
        SkippingTime time = new SkippingTime(vertx);
        FakeMember member = FakeMember.start(vertx, FakeAnswer.page(""));
        Probe probe = new Probe(
                ScrapeFixture.connector(vertx, Waiting.LIMIT),
                Endpoint.of(member.metrics(), MemberConfig.Access.PLAIN),
                ProbePlan.CONNECTION_ONLY,
                HttpMethod.GET);
        MemberProber prober = new MemberProber(
                probe,
                Duration.ofHours(1),
                new Runner.Settings(time, time, Waiting.LIMIT, () -> true),
                new PeerCertificates((url, onChain) -> Future.failedFuture("no peers"), List::of, Duration.ofHours(1)),
                new ProbeTurns(),
                () -> {});
        Context context = vertx.getOrCreateContext();

        Waiting.await(OnContext.run(context, prober::probeSoon));
        assertThat(prober.latest().connection().failure()).isNull();

        member.answers((socket, request) -> time.skipWaits());
        Waiting.await(OnContext.run(context, prober::probeSoon));
        assertThat(prober.latest().connection().failure()).isEqualTo(ScrapeFailure.TIMEOUT);
    }
}
