package io.quorumwatch.fleet;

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
import io.quorumwatch.time.AgentClock;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Extends the local health report to the whole fleet. Used on the health aggregator's context. */
public final class FleetHealth implements HealthOverlay {

    private static final String COMPONENT = ClusterConfig.AGENT + "/fleet";
    private static final int MAX_LISTED = 20;

    private final FleetCoordinator coordinator;
    private final Supplier<List<Incident>> incidents;
    private final HealthSnapshot local;
    private final AgentClock clock;
    private HealthReport previous;
    private long edition;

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
        local.show(own);
        FleetSnapshot fleet = coordinator.snapshot();
        Instant now = own.generatedAt();
        SortedMap<String, ComponentHealth> components = new TreeMap<>(Aggregate.partOf(own, ClusterConfig.AGENT));
        components.put(COMPONENT, fleetComponent(fleet.view(), now));
        Map<String, Instant> heardAt = new HashMap<>();
        if (!fleet.isExpired(clock.nanos())) {
            fleet.view().agents().forEach(agent -> heardAt.put(agent.name(), now.minus(agent.age())));
            heardAt.remove(fleet.view().self());
        }
        for (ClusterStatus cluster : fleet.clusters()) {
            components(cluster, own, heardAt).forEach(component -> components.put(component.name(), component));
        }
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
        HealthReport merged = fleet.clusters().isEmpty() ? own : Aggregate.of(components, now, details);
        if (!sameStatuses(previous, merged)) {
            edition++;
        }
        previous = merged;
        return merged;
    }

    @Override
    public long edition() {
        return edition;
    }

    private Collection<ComponentHealth> components(
            ClusterStatus cluster, HealthReport own, Map<String, Instant> heardAt) {
        HealthReport remote = cluster.health();
        Instant heard = remote == null
                ? null
                : heardAt.get(cluster.view().watchers().get(0).agent());
        if (remote != null && heard != null) {
            // Each heartbeat confirms that the statuses still apply.
            return remote.components().values().stream()
                    .map(each -> new ComponentHealth(
                            each.name(),
                            each.status(),
                            each.reason(),
                            each.since(),
                            heard,
                            each.critical(),
                            each.details()))
                    .toList();
        }
        String name = cluster.view().name();
        Collection<ComponentHealth> watched = Aggregate.partOf(own, name).values();
        return watched.isEmpty()
                ? List.of(component(
                        name + "/" + Concern.WATCHER.word(),
                        HealthStatus.NOT_READY,
                        UnknownReason.STALE.word(),
                        cluster.critical(),
                        Map.of("why", "unwatched"),
                        own.generatedAt()))
                : watched;
    }

    private ComponentHealth fleetComponent(FleetView view, Instant now) {
        List<String> cutOff = view.clusters().values().stream()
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

    /** Whether two reports differ at most in times and figures. */
    static boolean sameStatuses(HealthReport one, HealthReport other) {
        Iterator<ComponentHealth> others = other.components().values().iterator();
        return one.components().size() == other.components().size()
                && one.components().values().stream().allMatch(each -> sameStatus(each, others.next()));
    }

    private static boolean sameStatus(ComponentHealth one, ComponentHealth other) {
        return one.name().equals(other.name())
                && one.status() == other.status()
                && one.critical() == other.critical()
                && Objects.equals(one.reason(), other.reason())
                && Objects.equals(one.details().get("severity"), other.details().get("severity"));
    }
}
