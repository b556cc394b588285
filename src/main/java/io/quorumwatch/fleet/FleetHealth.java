package io.quorumwatch.fleet;

import io.quorumwatch.bus.ChunkedMap;
import io.quorumwatch.bus.ComponentHealth;
import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.health.Aggregate;
import io.quorumwatch.health.HealthOverlay;
import io.quorumwatch.health.HealthSnapshot;
import io.quorumwatch.health.HealthState;
import io.quorumwatch.internal.time.AgentClock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Extends the local health report to the whole fleet, and revises only the clusters that have changed. Used on the health aggregator's context. */
public final class FleetHealth implements HealthOverlay {

    private static final String COMPONENT = ClusterConfig.AGENT + "/fleet";
    private static final int MAX_LISTED = 20;

    private final FleetCoordinator coordinator;
    private final Supplier<List<Incident>> incidents;
    private final HealthSnapshot local;
    private final AgentClock clock;
    private final SharedMap<Line> lines = new SharedMap<>();
    private final Set<String> impaired = new TreeSet<>();
    private SortedMap<String, ClusterStatus> clusters = Collections.emptySortedMap();
    private Set<String> heard = Set.of();
    private HealthReport previous;
    private long edition;

    /**
     * Where a component comes from.
     *
     * @param health null for one of the agent's own report
     * @param agent the agent whose heartbeats confirm it; null for one that the fleet itself derives
     */
    private record Line(
            String name,
            @Nullable ComponentHealth health,
            @Nullable String agent) {
        ComponentHealth stored(HealthReport own) {
            return health == null ? Objects.requireNonNull(own.components().get(name)) : health;
        }

        ComponentHealth current(HealthReport own, Map<String, Instant> heardAt) {
            if (health == null) {
                return stored(own);
            }
            Instant judgedAt = agent == null ? own.generatedAt() : Objects.requireNonNull(heardAt.get(agent));
            return new ComponentHealth(
                    name,
                    health.status(),
                    health.reason(),
                    health.since(),
                    judgedAt,
                    health.critical(),
                    health.details());
        }
    }

    /**
     * Creates the overlay.
     *
     * @param incidents the fleet's open incidents
     * @param local receives the unmodified report
     */
    public FleetHealth(
            FleetCoordinator coordinator, Supplier<List<Incident>> incidents, HealthSnapshot local, AgentClock clock) {
        this.coordinator = coordinator;
        this.incidents = incidents;
        this.local = local;
        this.clock = clock;
        previous = local.report();
    }

    @Override
    public HealthReport apply(HealthReport own) {
        Set<String> changed = new HashSet<>(Aggregate.changedClusters(local.report(), own));
        local.show(own);
        changed.forEach(coordinator::onLocalChange);
        FleetSnapshot fleet = coordinator.snapshot();
        Instant now = own.generatedAt();
        Map<String, Instant> heardAt = new HashMap<>();
        if (!fleet.isExpired(clock.nanos())) {
            fleet.view().agents().forEach(agent -> heardAt.put(agent.name(), now.minus(agent.age())));
            heardAt.remove(fleet.view().self());
        }
        changed.addAll(advance(fleet.clusters(), heardAt.keySet()));
        changed.remove(ClusterConfig.AGENT);
        changed.forEach(name -> replace(name, linesOf(clusters.get(name), own), own));
        List<Line> agent = new ArrayList<>(ownLines(ClusterConfig.AGENT, own));
        agent.add(new Line(COMPONENT, fleetComponent(fleet, now), null));
        replace(ClusterConfig.AGENT, agent, own);
        SortedMap<String, ComponentHealth> components = lines.snapshot().view(line -> line.current(own, heardAt));
        Map<String, Object> details = new HashMap<>(own.details());
        details.keySet().removeAll(Set.of("reason", "incidents"));
        List<Incident> open = incidents.get();
        if (!open.isEmpty()) {
            details.put(
                    "incidents",
                    open.stream()
                            .sorted(Comparator.comparing(Incident::watched))
                            .map(HealthState::summaryOf)
                            .toList());
        }
        HealthReport merged = fleet.clusters().isEmpty()
                ? own
                : Aggregate.of(
                        components,
                        impaired.stream().map(name -> components.get(name)).toList(),
                        now,
                        details);
        if (!Aggregate.changedComponents(previous, merged).isEmpty()) {
            edition++;
        }
        previous = merged;
        return merged;
    }

    @Override
    public long edition() {
        return edition;
    }

    /** Takes the fleet's latest state, and returns the clusters that may differ from the previous one. */
    private Collection<String> advance(SortedMap<String, ClusterStatus> next, Set<String> agents) {
        Collection<String> changed = agents.equals(heard) ? ChunkedMap.replacedKeys(clusters, next) : null;
        if (changed == null) {
            changed = new HashSet<>(clusters.keySet());
            changed.addAll(next.keySet());
        }
        clusters = next;
        heard = agents;
        return changed;
    }

    private List<Line> linesOf(@Nullable ClusterStatus cluster, HealthReport own) {
        if (cluster == null) {
            return List.of();
        }
        HealthReport remote = cluster.health();
        String agent = remote == null ? null : cluster.view().watchers().get(0).agent();
        if (remote != null && heard.contains(agent)) {
            return remote.components().values().stream()
                    .map(each -> new Line(each.name(), each, agent))
                    .toList();
        }
        List<Line> watched = ownLines(cluster.view().name(), own);
        if (!watched.isEmpty()) {
            return watched;
        }
        ComponentHealth unwatched = component(
                cluster.view().name() + "/" + Concern.WATCHER.word(),
                HealthStatus.NOT_READY,
                UnknownReason.STALE.word(),
                cluster.critical(),
                Map.of("why", "unwatched"),
                own.generatedAt());
        return List.of(new Line(unwatched.name(), unwatched, null));
    }

    private static List<Line> ownLines(String cluster, HealthReport own) {
        return Aggregate.partOf(own, cluster).keySet().stream()
                .map(name -> new Line(name, null, null))
                .toList();
    }

    private void replace(String cluster, List<Line> next, HealthReport own) {
        // '0' is the character after '/'.
        Set<String> gone = new HashSet<>(
                lines.entries().subMap(cluster + "/", cluster + "0").keySet());
        gone.forEach(impaired::remove);
        for (Line line : next) {
            gone.remove(line.name());
            lines.put(line.name(), line);
            if (line.stored(own).status() != HealthStatus.READY) {
                impaired.add(line.name());
            }
        }
        gone.forEach(lines::remove);
    }

    private ComponentHealth fleetComponent(FleetSnapshot fleet, Instant now) {
        FleetView view = fleet.view();
        List<String> cutOff = fleet.disputed().stream()
                .map(ClusterStatus::view)
                .flatMap(cluster -> cluster.watchers().stream()
                        .filter(FleetView.Watcher::cutOff)
                        .map(watcher -> watcher.agent() + " from " + cluster.name()))
                .limit(MAX_LISTED)
                .toList();
        List<String> differing = view.agents().stream()
                .filter(agent -> !agent.configDifferences().isEmpty())
                .map(FleetView.Agent::name)
                .toList();
        Map<String, Object> details =
                new HashMap<>(Map.of("agents", view.agents().size()));
        String reason = null;
        if (!differing.isEmpty()) {
            reason = "config-differs";
            details.put("config_differs", differing);
        }
        if (view.problem() != null) {
            reason = "fleet-incomplete";
            details.put("error", view.problem());
        }
        if (!cutOff.isEmpty()) {
            reason = "cut-off";
            details.put("cut_off", cutOff);
        }
        if (view.joining()) {
            reason = "joining";
        }
        return component(
                COMPONENT, reason == null ? HealthStatus.READY : HealthStatus.AFFECTED, reason, true, details, now);
    }

    private ComponentHealth component(
            String name,
            HealthStatus status,
            @Nullable String reason,
            boolean critical,
            Map<String, Object> details,
            Instant now) {
        ComponentHealth before = previous.components().get(name);
        Instant since = before != null && Objects.equals(before.reason(), reason) ? before.since() : now;
        return new ComponentHealth(name, status, reason, since, now, critical, details);
    }
}
