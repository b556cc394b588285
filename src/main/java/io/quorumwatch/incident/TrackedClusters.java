package io.quorumwatch.incident;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentState;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.Maintenance;
import io.quorumwatch.incident.journal.ClusterMemory;
import io.quorumwatch.incident.journal.Successors;
import io.vertx.core.Future;
import io.vertx.core.eventbus.EventBus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The watched clusters. Carries incidents across reloads, restarts and renames. Confined to the tracker's context. */
final class TrackedClusters {

    private final IncidentBoard board;
    private final Consumer<ClusterMemory> journal;
    private final Consumer<String> onUrgent;
    private final Consumer<Incident> publisher;
    private final Map<String, TrackedCluster> clusters = new HashMap<>();
    private List<Maintenance> windows = List.of();
    private List<ClusterMemory> restored = List.of();

    TrackedClusters(
            IncidentBoard board,
            Consumer<ClusterMemory> journal,
            Consumer<String> onUrgent,
            Consumer<Incident> publisher) {
        this.board = board;
        this.journal = journal;
        this.onUrgent = onUrgent;
        this.publisher = publisher;
    }

    /** Sets the state from which the next {@link #watch} continues. */
    void restore(Collection<ClusterMemory> memories) {
        restored = List.copyOf(memories);
    }

    void useWindows(List<Maintenance> next) {
        if (!windows.equals(next)) {
            windows = List.copyOf(next);
            clusters.values().forEach(cluster -> cluster.lifecycle().useWindows(windows));
        }
    }

    /** Tracks exactly these clusters. Completes when their messages are received. */
    Future<Void> watch(Collection<WatchPlan> plans, EventBus bus, Instant now) {
        List<Future<?>> pending = new ArrayList<>();
        List<ClusterMemory> previous = new ArrayList<>(restored);
        restored = List.of();
        Map<String, TrackedCluster> removed = new HashMap<>(clusters);
        plans.forEach(plan -> removed.remove(plan.watched()));
        removed.forEach((name, cluster) -> {
            clusters.remove(name);
            previous.add(cluster.lifecycle().snapshot(now));
            pending.add(cluster.close());
        });
        List<WatchPlan> added = plans.stream()
                .filter(plan -> !clusters.containsKey(plan.watched()))
                .toList();
        added.forEach(plan -> pending.add(add(plan, bus).subscribed()));
        Map<String, String> successors = Successors.of(previous, added);
        for (ClusterMemory memory : previous) {
            String successor = successors.get(memory.watched());
            TrackedCluster old = removed.get(memory.watched());
            if (old == null && !memory.watched().equals(successor)) {
                journal.accept(memory.emptied());
            }
            Incident change;
            if (successor != null) {
                change = continueIn(Objects.requireNonNull(clusters.get(successor)), memory, now);
            } else if (old != null) {
                change = old.lifecycle().remove(now);
            } else {
                change = memory.open() == null ? null : memory.open().closed(now);
            }
            Optional.ofNullable(change).ifPresent(publisher);
        }
        configure(plans, now);
        return Future.join(pending).mapEmpty();
    }

    private TrackedCluster add(WatchPlan plan, EventBus bus) {
        TrackedCluster cluster = new TrackedCluster(bus, plan, board, journal, () -> onUrgent.accept(plan.watched()));
        cluster.lifecycle().useWindows(windows);
        Optional.ofNullable(board.lastRecovery(plan.watched())).ifPresent(cluster.lifecycle()::restoreRecovery);
        clusters.put(plan.watched(), cluster);
        return cluster;
    }

    /** Returns the open incident, which the present subscribers do not know yet under this name. */
    private static @Nullable Incident continueIn(TrackedCluster cluster, ClusterMemory memory, Instant now) {
        cluster.restore(memory, now);
        Incident open = cluster.lifecycle().open();
        return open == null ? null : open.in(IncidentState.CHANGED);
    }

    private void configure(Collection<WatchPlan> plans, Instant now) {
        Map<@Nullable String, Integer> universes = new HashMap<>();
        plans.forEach(plan -> universes.merge(plan.universe(), 1, Integer::sum));
        for (WatchPlan plan : plans) {
            boolean shared = plan.universe() != null && universes.getOrDefault(plan.universe(), 0) > 1;
            Objects.requireNonNull(clusters.get(plan.watched())).configure(plan, shared, now);
        }
    }

    /** Returns a live view of the clusters by name. */
    Map<String, TrackedCluster> all() {
        return Collections.unmodifiableMap(clusters);
    }
}
