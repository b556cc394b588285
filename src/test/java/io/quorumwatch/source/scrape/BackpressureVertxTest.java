package io.quorumwatch.source.scrape;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.internal.time.SystemClock;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.source.scrape.reader.Look;
import io.quorumwatch.source.scrape.reader.ScrapeObserver;
import io.quorumwatch.testing.FakeAnswer;
import io.quorumwatch.testing.FakeMember;
import io.quorumwatch.testing.TestClusters;
import io.quorumwatch.testing.Waiting;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class BackpressureVertxTest implements ScrapeObserver {

    private final Semaphore checks = new Semaphore(0);
    private final Semaphore scrapes = new Semaphore(0);
    private volatile Duration backlog = Duration.ofMinutes(1);

    @Override
    public void looked(Look look, long bytes, Duration took) {
        scrapes.release();
    }

    @Override
    public Duration backlog() {
        checks.release();
        return backlog;
    }

    @Test
    void skipsScrapesUntilTheBacklogIsGone(Vertx vertx) throws Exception {
        FakeMember member = FakeMember.start(vertx, FakeAnswer.page("etcd_server_has_leader 1\n"));
        Profiles profiles = Profiles.load();
        MemberScraper scraper = new MemberScraper(
                cluster -> profiles.readerFor(cluster, instance -> false),
                reading -> {},
                this,
                ScrapeFixture.SETTINGS,
                new SystemClock());
        Waiting.await(vertx.deployVerticle(scraper));
        Waiting.await(scraper.apply(List.of(TestClusters.of(
                "kv",
                "etcd",
                Map.of(),
                ScrapeFixture.OFTEN,
                List.of(new MemberConfig("a", "member", member.metrics(), MemberConfig.Access.PLAIN, null))))));

        assertThat(checks.tryAcquire(5, Waiting.SECONDS, TimeUnit.SECONDS)).isTrue();
        assertThat(scrapes.availablePermits()).isZero();

        backlog = Duration.ZERO;
        assertThat(scrapes.tryAcquire(Waiting.SECONDS, TimeUnit.SECONDS)).isTrue();
    }
}
