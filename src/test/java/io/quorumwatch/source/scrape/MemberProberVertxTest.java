package io.quorumwatch.source.scrape;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.testing.FakeAnswer;
import io.quorumwatch.testing.FakeMember;
import io.quorumwatch.testing.MockApi;
import io.quorumwatch.testing.TestClusters;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.Eventually;
import io.quorumwatch.time.SystemClock;
import io.quorumwatch.time.Timers;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class MemberProberVertxTest {

    @Test
    void eachRequestOfAProbeGetsItsOwnDeadline(Vertx vertx) throws Exception {
        MockApi member = new MockApi(vertx);
        ClusterConfig cluster = TestClusters.of("kv", "etcd", Map.of(), "a");
        MemberProber.Settings usual = MemberProber.Settings.of(
                cluster,
                Profiles.load().readerFor(cluster),
                new Connector(vertx, Waiting.LIMIT, ScrapeFixture.SETTINGS),
                vertx,
                List::of);
        Duration timeout = Duration.ofMinutes(30);
        List<Integer> requestsAtEachDeadline = new CopyOnWriteArrayList<>();
        Timers timers = (millis, task) -> {
            if (millis > timeout.toMillis() / 2) {
                requestsAtEachDeadline.add(member.requests().size());
            }
            return Timers.of(vertx).after(millis, task);
        };
        MemberProber.Settings settings = new MemberProber.Settings(
                usual.connector(),
                usual.plan(),
                usual.connectionTest(),
                usual.interval(),
                timeout,
                timers,
                usual.peers());
        Target target = Target.of(URI.create(member.url() + "/metrics"), MemberConfig.Access.PLAIN);

        Future.<Void>future(done -> vertx.runOnContext(
                        ignored -> new MemberProber(settings, target, new SystemClock(), () -> {}, () -> Duration.ZERO)
                                .probeSoon()
                                .onComplete(done)))
                .await(Waiting.SECONDS, TimeUnit.SECONDS);

        assertThat(usual.timeout()).isEqualTo(Duration.ofSeconds(5));
        assertThat(requestsAtEachDeadline).startsWith(0, 1, 2, 3, 4);
    }

    @Test
    void anOverloadedAgentLetsAnOldSuccessExpire(Vertx vertx) throws Exception {
        FakeMember member = FakeMember.start(vertx, FakeAnswer.page(""));
        ClusterConfig cluster = TestClusters.of("kv", "etcd", Map.of(), "a");
        MemberProber.Settings usual = MemberProber.Settings.of(
                cluster,
                Profiles.load().readerFor(cluster),
                new Connector(vertx, Waiting.LIMIT, ScrapeFixture.SETTINGS),
                vertx,
                List::of);
        MemberProber.Settings settings = new MemberProber.Settings(
                usual.connector(),
                usual.plan(),
                usual.connectionTest(),
                Duration.ofMillis(100),
                Duration.ofSeconds(1),
                usual.timers(),
                usual.peers());
        Target target = Target.of(member.metrics(), MemberConfig.Access.PLAIN);
        MemberProber prober = Future.<MemberProber>future(done -> vertx.runOnContext(ignored -> done.complete(
                        new MemberProber(settings, target, new SystemClock(), () -> {}, () -> Duration.ofSeconds(1)))))
                .await(Waiting.SECONDS, TimeUnit.SECONDS);
        Eventually.passes(
                "a probe passes",
                Waiting.LIMIT,
                () -> assertThat(prober.latest()).isNotNull());

        member.answers(FakeAnswer.silence());

        Eventually.passes(
                "it expires", Waiting.LIMIT, () -> assertThat(prober.latest()).isNull());
    }
}
