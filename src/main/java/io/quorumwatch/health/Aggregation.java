package io.quorumwatch.health;

import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.verdict.TableChange;
import io.quorumwatch.state.verdict.VerdictUpdate;
import io.quorumwatch.state.verdict.WatcherHeartbeat;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Applies the watchers' updates to the verdict tables and to health. Pure: the {@link HealthAggregator} runs it live, and a replay in virtual time. */
public record Aggregation(ClusterSnapshots clusters, HealthState health) {

    /** Watches exactly these clusters. */
    public void watch(List<WatchPlan> plans, Instant now) {
        clusters.watch(plans, now);
        health.retain(clusters.all().keySet());
        ExpectedCluster.of(plans).forEach(cluster -> health.expect(cluster, now));
    }

    /** Applies the state that follows a reading. */
    public void accept(ClusterState state, Instant now) {
        clusters.accept(state, now);
        health.accept(
                state.plan().watched(), state.service(state.reading().answeredAt()), state.serviceValidity(), now);
    }

    /** Replaces the watcher's previous heartbeat. A cluster that it no longer names ages from that one. */
    public void accept(WatcherHeartbeat heartbeat, Instant now) {
        clusters.accept(heartbeat, now);
        health.accept(heartbeat, now);
    }

    /** Returns null if the update's cluster is not watched. */
    public @Nullable TableChange accept(VerdictUpdate update, Instant now) {
        TableChange change = clusters.accept(update, now);
        if (change != null) {
            health.accept(change);
        }
        return change;
    }
}
