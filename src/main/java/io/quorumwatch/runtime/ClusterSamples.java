package io.quorumwatch.runtime;

import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.fleet.FleetView;
import io.quorumwatch.health.ClusterSnapshot;
import io.quorumwatch.health.ClusterSnapshots;
import io.quorumwatch.history.ClusterRecords;
import io.quorumwatch.history.ClusterSample;
import io.quorumwatch.incident.IncidentBoard;
import io.quorumwatch.incident.journal.ClusterMemory;
import io.quorumwatch.incident.journal.Successors;
import io.quorumwatch.maintenance.MaintenanceSchedule;
import io.quorumwatch.state.ServiceTimeline;
import io.quorumwatch.state.ServiceTimeline.Period;
import io.quorumwatch.web.FleetSources;
import io.quorumwatch.web.SummaryTimeline;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Gathers what belongs in the clusters' records, and makes a record follow its cluster's rename. One thread at a time. */
final class ClusterSamples {

    private final ClusterRecords records;
    private final ClusterSnapshots local;
    private final IncidentBoard incidents;
    private final Supplier<MaintenanceSchedule> maintenance;
    private final @Nullable FleetSources fleet;
    private Map<String, WatchPlan> configured = Map.of();

    ClusterSamples(
            ClusterRecords records,
            ClusterSnapshots local,
            IncidentBoard incidents,
            Supplier<MaintenanceSchedule> maintenance,
            @Nullable FleetSources fleet) {
        this.records = records;
        this.local = local;
        this.incidents = incidents;
        this.maintenance = maintenance;
        this.fleet = fleet;
    }

    /** By cluster name. It leaves out the clusters whose watchers send their own observations. */
    Map<String, ClusterSample> at(Instant now) {
        configure(plans());
        Map<String, ClusterSample> samples = new HashMap<>();
        for (String name : configured.keySet()) {
            ClusterSample sample = sample(name, now);
            if (sample != null) {
                samples.put(name, sample);
            }
        }
        return samples;
    }

    private Map<String, WatchPlan> plans() {
        Map<String, WatchPlan> plans =
                new HashMap<>(fleet == null ? Map.of() : fleet.plans().get());
        if (plans.isEmpty()) {
            local.all()
                    .forEach((name, cluster) -> plans.put(name, cluster.state().plan()));
        }
        return plans;
    }

    private void configure(Map<String, WatchPlan> plans) {
        if (plans.equals(configured) && !records.awaitsConfiguration()) {
            return;
        }
        boolean restored = plans.equals(configured);
        configured = plans;
        Map<String, Set<String>> addresses = new HashMap<>();
        plans.forEach((name, plan) -> addresses.put(
                name, ClusterMemory.of(plan, Instant.MIN, null, List.of()).addresses()));
        List<ClusterMemory> earlier = records.addresses().entrySet().stream()
                // After a late restore, a renamed cluster already has a short record under its new name.
                .filter(each -> !(restored && plans.containsKey(each.getKey())))
                .map(each -> new ClusterMemory(each.getKey(), each.getValue(), Instant.MIN, null, List.of()))
                .toList();
        records.configure(addresses, Successors.of(earlier, plans.values()));
    }

    private @Nullable ClusterSample sample(String name, Instant now) {
        ClusterSnapshot own = local.cluster(name);
        if (own == null) {
            return null;
        }
        FleetView.Watcher other = shownPeer(name);
        ServiceTimeline timeline = own.state().timeline();
        boolean disputed = timeline.isDown() && other != null && serves(other, now) && hasFreshScrapes(name, other);
        return new ClusterSample(timeline.proven(), own.state(), disputed, isPlanned(name, now), incidents.open(name));
    }

    /** The agent whose health is shown, unless it is this one. Among agents that see as much, that is the most pessimistic. */
    private FleetView.@Nullable Watcher shownPeer(String name) {
        if (fleet == null) {
            return null;
        }
        List<FleetView.Watcher> watchers = fleet.watchers(name);
        return watchers.isEmpty()
                        || watchers.get(0).agent().equals(fleet.transport().self())
                ? null
                : watchers.get(0);
    }

    private static boolean serves(FleetView.Watcher watcher, Instant now) {
        List<Period> periods = SummaryTimeline.decode(watcher.summary(), now);
        return !periods.isEmpty() && periods.get(periods.size() - 1).kind() == ServiceTimeline.Kind.SERVING;
    }

    /**
     * A summary's last period has no end, however old the scrapes behind it are. Health does expire with them, and this agent counts as cut
     * off only by scrapes that began after its own had failed.
     */
    private boolean hasFreshScrapes(String name, FleetView.Watcher peer) {
        FleetSources sources = Objects.requireNonNull(fleet);
        return peer.status().healthy()
                || sources.watchers(name).stream()
                        .anyMatch(own -> own.cutOff()
                                && own.agent().equals(sources.transport().self()));
    }

    private boolean isPlanned(String name, Instant now) {
        return maintenance
                .get()
                .open(name, now)
                .anyMatch(window -> window.scope().outage() && window.scope().hasBegun(now));
    }
}
