package io.quorumwatch.health;

import io.quorumwatch.bus.RoundFigures;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.verdict.TableChange;
import io.quorumwatch.state.verdict.VerdictTable;
import io.quorumwatch.state.verdict.VerdictUpdate;
import io.quorumwatch.state.verdict.WatcherHeartbeat;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The current state and verdict table of each cluster. The health aggregator writes them, and the API, the metrics and the fleet read them from
 * any thread.
 */
public final class ClusterSnapshots {

    private final SortedMap<String, ClusterSnapshot> snapshots = new ConcurrentSkipListMap<>();
    private final Map<String, RoundHistory> rounds = new HashMap<>();
    private volatile VerdictTable agent = VerdictTable.EMPTY;
    private volatile Heartbeats heartbeats = Heartbeats.NONE;
    private volatile boolean declared;
    private Consumer<String> onChange = name -> {};
    private Consumer<String> onFigures = name -> {};

    /**
     * Each listener gets the name of a cluster whose snapshot was replaced, on the writer's thread. Call before the first write.
     *
     * @param figures gets it instead of {@code change} if the cluster is steady and no verdict has changed
     */
    public void listen(Consumer<String> change, Consumer<String> figures) {
        onChange = change;
        onFigures = figures;
    }

    /** A read-only, live view of all clusters by name. */
    public SortedMap<String, ClusterSnapshot> all() {
        return Collections.unmodifiableSortedMap(snapshots);
    }

    /** The cluster, or null when none of this name is watched. */
    public @Nullable ClusterSnapshot cluster(String name) {
        return snapshots.get(name);
    }

    /** The verdicts on a cluster, or on the agent itself under its reserved name. */
    public VerdictTable verdicts(String name) {
        ClusterSnapshot cluster = snapshots.get(name);
        return cluster != null ? cluster.table() : name.equals(ClusterConfig.AGENT) ? agent : VerdictTable.EMPTY;
    }

    /** Whether the set of watched clusters is known yet. */
    public boolean declared() {
        return declared;
    }

    /** Replaces all snapshots. */
    public void show(SortedMap<String, ClusterSnapshot> next) {
        snapshots.putAll(next);
        snapshots.keySet().retainAll(next.keySet());
        rounds.keySet().retainAll(next.keySet());
        declared = true;
        next.keySet().forEach(onChange);
    }

    /** Keeps exactly these clusters. What is known of those that stay is kept. */
    public void watch(Collection<WatchPlan> plans, Instant now) {
        SortedMap<String, ClusterSnapshot> next = new TreeMap<>();
        for (WatchPlan plan : plans) {
            ClusterSnapshot known = snapshots.get(plan.watched());
            next.put(
                    plan.watched(),
                    known == null
                            ? ClusterSnapshot.initial(plan, emptyTable(plan.watched()), now)
                            : known.with(plan, now));
        }
        show(next);
    }

    private VerdictTable emptyTable(String cluster) {
        return VerdictTable.confirmedBy(concern -> heartbeats.confirmedAt(cluster, concern));
    }

    void accept(WatcherHeartbeat heartbeat, Instant now) {
        for (VerdictUpdate last : heartbeats.droppedBy(heartbeat)) {
            if (verdicts(last.watched()).updatedAt(last.concern()).isBefore(last.at())
                    && !last.at().isAfter(now)) {
                var unused = accept(last, now);
            }
        }
        heartbeats = heartbeats.with(heartbeat);
    }

    public void accept(ClusterState state, Instant now) {
        snapshots.computeIfPresent(state.plan().watched(), (name, known) -> known.with(state, now));
        (state.isSteady(now) ? onFigures : onChange).accept(state.plan().watched());
    }

    /** Applies the update to its cluster's table. Returns null if the cluster is not watched. */
    public @Nullable TableChange accept(VerdictUpdate update, Instant now) {
        ClusterSnapshot known = snapshots.get(update.watched());
        if (known != null) {
            TableChange change = TableChange.applying(update, known.table());
            snapshots.put(update.watched(), known.with(change.after(), roundsAfter(update, known), now));
            (known.state().isSteady(now) && change.transitions().isEmpty() ? onFigures : onChange)
                    .accept(update.watched());
            return change;
        }
        if (!update.watched().equals(ClusterConfig.AGENT)) {
            return null;
        }
        TableChange change = TableChange.applying(update, agent);
        agent = change.after();
        return change;
    }

    private List<RoundPoint> roundsAfter(VerdictUpdate update, ClusterSnapshot known) {
        List<RoundPoint> points = known.rounds();
        for (Verdict verdict : update.verdicts()) {
            RoundFigures figures = RoundFigures.of(verdict.evidence());
            if (figures != null) {
                RoundHistory history = rounds.computeIfAbsent(update.watched(), name -> new RoundHistory());
                history.hear(figures);
                points = history.points();
            }
        }
        return points;
    }
}
