package io.quorumwatch.source.scrape;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.ConfigLoader;
import io.quorumwatch.internal.time.Timers;
import io.quorumwatch.internal.time.VirtualVertx;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.source.check.HandshakeTurns;
import io.quorumwatch.source.rpc.CheckpointExchange;
import io.quorumwatch.testing.TestClusters;
import io.quorumwatch.testing.Waiting;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class RefreshVertxTest {

    @AutoClose
    private final VirtualVertx time = new VirtualVertx();

    private final Vertx vertx = time.vertx();

    @Test
    void onlyACallerThatWaitsSkipsTheQueueForHandshakes() throws Exception {
        AtomicInteger connections = new AtomicInteger();
        int port = Waiting.await(vertx.createNetServer()
                        .connectHandler(socket -> connections.incrementAndGet())
                        .listen(0, "127.0.0.1"))
                .actualPort();
        scrape(port, exhaustedTurns());

        vertx.eventBus().send(Addresses.refresh("kv"), null);
        time.run(Duration.ofSeconds(3));
        assertThat(connections).hasValue(0);

        var unused = vertx.eventBus().request(Addresses.refresh("kv"), null);
        time.eventually("the member is checked", () -> assertThat(connections).hasPositiveValue());
    }

    private HandshakeTurns exhaustedTurns() {
        HandshakeTurns turns = new HandshakeTurns(
                time, () -> Duration.ZERO, delay -> Promise.<Void>promise().future());
        boolean granted = true;
        while (granted) {
            granted = turns.take(HandshakeTurns.Purpose.CHECK).granted().isComplete();
        }
        return turns;
    }

    private void scrape(int port, HandshakeTurns turns) throws Exception {
        String yaml = "clusters: [{name: kv, profile: etcd, members: ['https://127.0.0.1:%d']}]".formatted(port);
        ClusterConfig cluster = ConfigLoader.parse(yaml, Path.of("test.yaml"), TestClusters.VOCABULARY)
                .clusters()
                .get(0);
        Waiting.await(vertx.deployVerticle(new ClusterScraper(
                cluster,
                Profiles.load().readerFor(cluster),
                reading -> {},
                (scrape, bytes, took) -> {},
                new IntakePools(ScrapeFixture.SETTINGS),
                new CheckpointExchange(),
                null,
                ScrapeFixture.SETTINGS,
                new ScrapeSchedule(Timers.of(vertx), time, () -> Duration.ZERO, () -> false, turns))));
    }
}
