package io.quorumwatch.runtime;

import static io.quorumwatch.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.fleet.transport.InMemoryFleet;
import io.quorumwatch.history.ClusterRecords;
import io.quorumwatch.history.SampledCluster;
import io.quorumwatch.internal.time.SystemClock;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.Eventually;
import io.vertx.core.Vertx;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RecordExchangeVertxTest {

    private final Vertx vertx = Vertx.vertx();
    private final InMemoryFleet network = new InMemoryFleet();

    @AfterEach
    void close() throws Exception {
        await(vertx.close());
    }

    @Test
    void anAgentWithAnEmptyDiskGetsTheHistoryBesideOneThatSharesNone() throws Exception {
        SampledCluster acme = new SampledCluster(new ClusterRecords(), Instant.parse("2026-05-01T12:00:00Z"));
        acme.fails(26);
        acme.serves(1);
        ClusterRecords empty = new ClusterRecords();
        await(vertx.deployVerticle(network.join("older")));

        await(vertx.deployVerticle(new RecordExchange(acme.records, network.join("watcher"), new SystemClock())));
        await(vertx.deployVerticle(new RecordExchange(empty, network.join("new"), new SystemClock())));

        Eventually.passes(
                "the same outages",
                Waiting.LIMIT,
                () -> assertThat(empty.view("acme", acme.now).outages())
                        .hasSize(1)
                        .isEqualTo(acme.view().outages()));
    }
}
