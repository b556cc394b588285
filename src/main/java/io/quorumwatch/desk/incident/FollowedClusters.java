package io.quorumwatch.desk.incident;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentState;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.Maintenance;
import io.quorumwatch.desk.journal.ClusterMemory;
import io.vertx.core.Future;
import io.vertx.core.eventbus.EventBus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The clusters that the desk follows at present: who comes, who goes, and what is left of them. Used on the desk's context. */
final class FollowedClusters {

    private final Consumer<String> urgent;
    private final IncidentBoard board;
    private final Consumer<ClusterMemory> journal;
    private final Map<String, FollowedCluster> clusters = new HashMap<>();

    /** The clusters with an open incident. Only these need periodic reviews. */
    private final Set<FollowedCluster> withIncident = new LinkedHashSet<>();

    private List<Maintenance> declared = List.of();

    /** What an agent before this one has left of clusters that are not followed yet. */
    private Map<String, ClusterMemory> before = Map.of();

    /**
     * What has come of a change.
     *
     * @param heard completes when everything that is said from then on is heard
     * @param news what has become of incidents by it
     */
    record Change(Future<Void> heard, List<Incident> news) {}

    /**
     * @param urgent told of a cluster of which a judge says what should be reviewed at once
     * @param journal given what must survive a restart, whenever that has changed
     */
    FollowedClusters(IncidentBoard board, Consumer<String> urgent, Consumer<ClusterMemory> journal) {
        this.urgent = urgent;
        this.board = board;
        this.journal = journal;
    }

    /** What an agent before this one has left is taken up by the clusters that are followed next. */
    void resume(Collection<ClusterMemory> left) {
        before = left.stream().collect(Collectors.toMap(ClusterMemory::watched, Function.identity()));
    }

    /** This work is declared from now on, and no other. */
    void declare(List<Maintenance> maintenance) {
        if (declared.equals(maintenance)) {
            return;
        }
        declared = List.copyOf(maintenance);
        clusters.values().forEach(followed -> followed.ledger().declare(declared));
    }

    /** What one who judges these clusters anew must know to go on from here. */
    List<ClusterMemory> memories(Instant now) {
        return memories(clusters.keySet(), now);
    }

    List<ClusterMemory> memories(Set<String> names, Instant now) {
        return names.stream()
                .map(clusters::get)
                .filter(Objects::nonNull)
                .map(followed -> followed.ledger().memory(now))
                .toList();
    }

    /** Follows exactly these from now on; what is known of those that were followed stays known, however they are judged now. */
    Change follow(Collection<WatchPlan> plans, EventBus bus, Instant now) {
        List<Future<?>> changes = new ArrayList<>();
        List<Incident> news = new ArrayList<>();
        Map<String, WatchPlan> wanted = new HashMap<>();
        plans.forEach(plan -> wanted.put(plan.watched(), plan));
        for (FollowedCluster followed : List.copyOf(clusters.values())) {
            WatchPlan plan = wanted.get(followed.plan().watched());
            if (plan == followed.plan()) {
                continue;
            }
            if (plan != null && plan.isOfSameCluster(followed.plan())) {
                followed.change(plan);
                followed.updateBlindSpots(now);
            } else {
                changes.add(remove(followed, now, news));
            }
        }
        for (WatchPlan plan : plans) {
            if (!clusters.containsKey(plan.watched())) {
                FollowedCluster followed = begin(plan, bus);
                clusters.put(plan.watched(), followed);
                followed.updateBlindSpots(now);
                changes.add(followed.heard());
            }
        }
        news.addAll(resumed(plans, now));
        Map<String, Long> universes = plans.stream()
                .map(WatchPlan::universe)
                .filter(Objects::nonNull)
                .collect(Collectors.groupingBy(Function.identity(), HashMap::new, Collectors.counting()));
        clusters.values()
                .forEach(followed -> followed.retainEnabledConditions(
                        universes.getOrDefault(followed.plan().universe(), 0L) > 1));
        return new Change(Future.join(changes).mapEmpty(), news);
    }

    private Future<?> remove(FollowedCluster followed, Instant now, List<Incident> news) {
        clusters.remove(followed.plan().watched());
        withIncident.remove(followed);
        Incident closed = followed.ledger().close(now);
        if (closed != null) {
            news.add(closed);
        }
        return followed.leave();
    }

    private FollowedCluster begin(WatchPlan plan, EventBus bus) {
        FollowedCluster followed = new FollowedCluster(bus, plan, () -> urgent.accept(plan.watched()), board, journal);
        followed.ledger().declare(declared);
        return followed;
    }

    /** Takes up what was left, and says what has come of it: nobody who listens now has heard of it. */
    private List<Incident> resumed(Collection<WatchPlan> plans, Instant now) {
        List<Incident> news = new ArrayList<>();
        Map<String, ClusterMemory> left = new HashMap<>(before);
        before = Map.of();
        for (WatchPlan plan : plans) {
            ClusterMemory memory = left.get(plan.watched());
            FollowedCluster followed = clusters.get(plan.watched());
            if (memory != null && followed != null && memory.isOf(plan)) {
                left.remove(plan.watched());
                followed.resume(memory, now);
                Incident open = followed.ledger().open();
                if (open != null) {
                    withIncident.add(followed);
                    news.add(open.in(IncidentState.CHANGED));
                }
            }
        }
        for (ClusterMemory memory : left.values()) {
            journal.accept(memory.emptied());
            if (memory.open() != null) {
                news.add(memory.open().closed(now));
            }
        }
        return news;
    }

    /** Reviews one; returns what has become of its incident, and null when that is nothing new, or when it is not followed any more. */
    @Nullable
    Incident review(String cluster, Instant now) {
        FollowedCluster followed = clusters.get(cluster);
        if (followed == null) {
            return null;
        }
        Incident news = followed.review(now);
        if (followed.ledger().open() == null) {
            withIncident.remove(followed);
        } else {
            withIncident.add(followed);
        }
        return news;
    }

    /** Those whose evidence is reviewed in this turn, and may have moved. */
    List<String> dueIn(int turn, Instant now) {
        List<String> due = new ArrayList<>();
        for (FollowedCluster followed : withIncident) {
            if (followed.turn() == turn && followed.ledger().isDue(now)) {
                due.add(followed.plan().watched());
            }
        }
        return due;
    }
}
