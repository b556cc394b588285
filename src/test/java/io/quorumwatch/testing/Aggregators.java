package io.quorumwatch.testing;

import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.health.AgentIdentity;
import io.quorumwatch.health.ClusterSnapshots;
import io.quorumwatch.health.HealthAggregator;
import io.quorumwatch.health.HealthSnapshot;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.state.channel.LocalChannel;
import io.quorumwatch.state.verdict.TableChange;
import io.quorumwatch.state.verdict.VerdictTable;
import io.quorumwatch.state.verdict.VerdictUpdate;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;

/** Deploys the health aggregator for tests of the verticles that read its verdict tables. */
public final class Aggregators {

    private Aggregators() {}

    public static void deploy(Vertx vertx, AgentClock clock, ClusterSnapshots clusters, List<WatchPlan> plans)
            throws TimeoutException {
        HealthAggregator aggregator = new HealthAggregator(
                new AgentIdentity("test", "", clock.wall()), new HealthSnapshot(clock.wall()), clusters, clock);
        aggregator.interceptBus();
        Waiting.await(vertx.deployVerticle(aggregator).compose(deployed -> aggregator.watch(plans)));
    }

    /** Publishes a verdict as the aggregator would, and keeps its table in the map. */
    public static void publishChange(Vertx vertx, Map<String, VerdictTable> tables, Verdict verdict) {
        TableChange change = TableChange.applying(
                VerdictUpdate.of(VerdictUpdate.Kind.CHANGES, verdict),
                tables.getOrDefault(verdict.watched(), VerdictTable.EMPTY));
        tables.put(verdict.watched(), change.after());
        LocalChannel.TABLES.publisher(vertx.eventBus()).accept(change);
    }
}
