package io.quorumwatch.runtime;

import io.quorumwatch.catalogue.Catalogue;
import io.quorumwatch.catalogue.CatalogueEntry;
import io.quorumwatch.catalogue.ConditionSpec;
import io.quorumwatch.catalogue.JudgedConditions;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.metrics.MeteredCluster;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.profile.definition.Profile;
import io.quorumwatch.watcher.registered.WatcherRegistry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The plans of all clusters. An unchanged cluster keeps its plan, so that its rules keep their state. */
final class WatchPlans {

    private final Profiles profiles;
    private final WatcherRegistry registry;
    private final Map<String, Planned> known = new HashMap<>();

    /** Clusters with the same profile and watchers share a catalogue, and so its parsed runbook. */
    private final Map<Extension, Catalogue> catalogues = new HashMap<>();

    private record Extension(Catalogue profile, List<CatalogueEntry> registered) {}

    private final boolean hasApi;

    WatchPlans(Profiles profiles, WatcherRegistry registry) {
        this(profiles, registry, true);
    }

    WatchPlans(Profiles profiles, WatcherRegistry registry, boolean hasApi) {
        this.hasApi = hasApi;
        this.profiles = profiles;
        this.registry = registry;
    }

    /** The plans of exactly these clusters, in their order. */
    List<WatchPlan> of(List<ClusterConfig> clusters) {
        known.keySet().retainAll(clusters.stream().map(ClusterConfig::name).collect(Collectors.toSet()));
        List<WatchPlan> plans = new ArrayList<>();
        for (ClusterConfig cluster : clusters) {
            plans.add(known.compute(cluster.name(), (name, before) -> planned(cluster, before))
                    .plan());
        }
        catalogues.values().retainAll(plans.stream().map(WatchPlan::catalogue).collect(Collectors.toSet()));
        return plans;
    }

    private Planned planned(ClusterConfig cluster, @Nullable Planned before) {
        List<CatalogueEntry> registered = registry.conditions(cluster.name());
        return before != null
                        && Objects.equals(before.cluster(), cluster)
                        && before.registered().equals(registered)
                ? before
                : new Planned(cluster, registered, plan(cluster, registered));
    }

    /** Looked up by name, because the first hash code of a configuration record would delay the start by 50 ms. */
    private record Planned(ClusterConfig cluster, List<CatalogueEntry> registered, WatchPlan plan) {}

    private WatchPlan plan(ClusterConfig cluster, List<CatalogueEntry> registered) {
        Profile profile = profiles.profile(cluster);
        Catalogue catalogue = registered.isEmpty()
                ? profile.catalogue()
                : catalogues.computeIfAbsent(
                        new Extension(profile.catalogue(), registered),
                        key -> key.profile().with(registered));
        WatchPlan plan = WatchPlan.of(cluster, profile.voters(), catalogue.thresholds());
        return hasApi ? plan : plan.withoutApi();
    }

    /** What the metrics must know of each cluster, and of the agent itself. */
    List<MeteredCluster> forMetrics(List<WatchPlan> plans) {
        Map<String, Set<ConditionSpec>> enabled = JudgedConditions.enabled(plans);
        List<MeteredCluster> watched = new ArrayList<>();
        for (WatchPlan plan : plans) {
            ClusterConfig cluster = plan.cluster();
            Set<String> electoralRoles = profiles.profile(cluster).electoralRoles();
            Set<String> keys = keys(enabled.getOrDefault(cluster.name(), Set.of()));
            watched.add(MeteredCluster.of(cluster, electoralRoles, keys));
        }
        WatchPlan agent = WatchPlan.ofAgent();
        Set<String> ofAgent = keys(JudgedConditions.enabled(List.of(agent)).getOrDefault(agent.watched(), Set.of()));
        watched.add(new MeteredCluster(agent.watched(), Set.of(), Set.of(), agent.staleAfter(), ofAgent));
        return watched;
    }

    private static Set<String> keys(Set<ConditionSpec> conditions) {
        return conditions.stream().map(ConditionSpec::key).collect(Collectors.toUnmodifiableSet());
    }
}
