package io.quorumwatch.runtime;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.fleet.FleetCoordinator;
import io.quorumwatch.fleet.FleetHealth;
import io.quorumwatch.fleet.FleetView;
import io.quorumwatch.fleet.LocalMonitor;
import io.quorumwatch.fleet.Observation;
import io.quorumwatch.fleet.SharedConfig;
import io.quorumwatch.fleet.transport.FleetTransport;
import io.quorumwatch.incident.journal.ClusterMemory;
import io.quorumwatch.incident.journal.Successors;
import io.quorumwatch.incident.summary.IncidentSummary;
import io.quorumwatch.internal.Version;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.OnContext;
import io.quorumwatch.metrics.FleetCollector;
import io.quorumwatch.source.discovery.MemberDiscovery;
import io.quorumwatch.web.FleetSources;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Connects an agent to its fleet, which selects the clusters that it watches. Used on the agent's context unless noted. */
final class FleetAssembly {

    private final FleetTransport transport;
    private final int replicas;
    private final Outputs outputs;
    private final ActiveConfig active;
    private final MemberDiscovery discovery;
    private final ClusterObserver observer;
    private final FleetCoordinator coordinator;

    /** The plans of all configured clusters, without discovered members. */
    private final WatchPlans plans;

    private final Map<String, WatchPlan> notifiedPlans = new HashMap<>();
    private volatile Map<String, WatchPlan> configuredPlans = Map.of();
    private AgentConfig config;

    /** What the other agents were last told. During a reload it is ahead of {@link #config}. */
    private AgentConfig announced;

    private Set<String> assigned;
    private Future<Void> applied = Future.succeededFuture();
    private @Nullable Context context;

    FleetAssembly(
            FleetTransport transport,
            WatchPlans plans,
            Outputs outputs,
            Sources sources,
            ActiveConfig active,
            MemberDiscovery discovery,
            AgentClock clock) {
        this.transport = transport;
        this.outputs = outputs;
        this.active = active;
        this.discovery = discovery;
        config = active.requested();
        transport.allow(config.agent().fleetAllow());
        announced = config;
        replicas = Objects.requireNonNull(config.fleet()).replicas();
        assigned = config.clusters().stream().map(ClusterConfig::name).collect(Collectors.toSet());
        this.plans = plans;
        observer = new ClusterObserver(outputs, outputs.localHealth(), sources.checkpoints());
        coordinator =
                new FleetCoordinator(transport, replicas, Version.TEXT, new Monitor(), sources.checkpoints(), clock);
        outputs.clusterSnapshots().listen(coordinator::onLocalChange, coordinator::onLocalFigures);
        outputs.localIncidents().listen(coordinator::onLocalChange);
        outputs.health()
                .useOverlay(new FleetHealth(
                        coordinator, () -> outputs.board().picture().open(), observer.localHealth(), clock));
        outputs.maintenance().useDisputes(coordinator::hasNamesakes);
        outputs.notifier().useGate(new FleetGate(coordinator));
        outputs.metrics().include(new FleetCollector(this::metrics));
    }

    /** Returns what the HTTP server needs to respond for the whole fleet. */
    FleetSources sources() {
        return new FleetSources(transport, this::view, () -> configuredPlans);
    }

    private FleetView view() {
        return coordinator.view();
    }

    /** Starts joining in the background. The agent must already watch all clusters, which it does until it has joined. */
    Future<Void> start(Context agentContext, Deployments parts) {
        context = agentContext;
        SharedConfig shared = share(config);
        coordinator.resume(shared, restoredClusters());
        coordinator.expect(Objects.requireNonNull(config.fleet()).size());
        boolean tls = Objects.requireNonNull(config.fleet()).tls() != null;
        Consumer<Buffer> rosters = message -> transport.publish("rosters", message);
        transport.subscribe("rosters", (sender, message) -> discovery.receive(message, tls));
        // Each side of a new connection both offers and asks, because the other may not be listening yet.
        transport.subscribe("rosters-wanted", (sender, empty) -> discovery.share(rosters));
        transport.onMembership(agents -> {
            discovery.share(rosters);
            transport.publish("rosters-wanted", Buffer.buffer());
        });
        return parts.startInOrder(List.of(coordinator, transport));
    }

    /** Returns the journal's clusters under their present names. */
    private List<ClusterMemory> restoredClusters() {
        Collection<ClusterMemory> journal = outputs.remembered().clusters();
        Map<String, String> successors = Successors.of(journal, configuredPlans.values());
        List<ClusterMemory> restored = new ArrayList<>();
        for (ClusterMemory memory : journal) {
            ClusterMemory renamed = memory.renamed(successors.getOrDefault(memory.watched(), memory.watched()));
            if (!renamed.watched().equals(memory.watched())) {
                outputs.journal().keep(memory.emptied());
                outputs.journal().keep(renamed);
            }
            restored.add(renamed);
        }
        return restored;
    }

    /** Applies a configuration to the assigned clusters. New clusters start once they are assigned. */
    Future<Void> reload(AgentConfig next) {
        List<ClusterMemory> before = configuredPlans.values().stream()
                .map(plan -> ClusterMemory.of(plan, Instant.MIN, null, List.of()))
                .toList();
        transport.allow(next.agent().fleetAllow());
        SharedConfig shared = share(next);
        Map<String, String> renames = new HashMap<>(Successors.of(before, configuredPlans.values()));
        renames.entrySet().removeIf(each -> each.getKey().equals(each.getValue()));
        return coordinator.configure(shared, renames).compose(configured -> {
            config = next;
            return apply(List.of());
        });
    }

    /** Shares a change of the registered watchers with the notifier and the other agents. */
    Future<Void> replan() {
        return coordinator.configure(share(announced), Map.of());
    }

    /** See {@link FleetCoordinator#handOver}. */
    Future<Void> handOver() {
        return coordinator.handOver();
    }

    private SharedConfig share(AgentConfig next) {
        announced = next;
        List<WatchPlan> configured = plans.of(next.clusters());
        configuredPlans = configured.stream().collect(Collectors.toUnmodifiableMap(WatchPlan::watched, plan -> plan));
        // While other agents still watch a removed cluster, its alerts must keep their labels.
        notifiedPlans.keySet().retainAll(view().clusters().keySet());
        notifiedPlans.putAll(configuredPlans);
        outputs.notifier().watch(notifiedPlans.values());
        outputs.maintenance().useFleetClusters(next.clusters());
        return SharedConfig.of(next, replicas, configured);
    }

    private Future<Void> apply(List<ClusterMemory> seeds) {
        AgentConfig selected = config.withClusters(config.clusters().stream()
                .filter(cluster -> assigned.contains(cluster.name()))
                .toList());
        applied = applied.transform(previous -> {
            active.request(selected);
            return discovery.watch(selected).compose(found -> active.apply(found, seeds));
        });
        return applied;
    }

    private FleetCollector.Snapshot metrics() {
        FleetView view = view();
        Map<String, Integer> watchers = new HashMap<>();
        Map<String, Boolean> ready = new HashMap<>();
        Set<String> cutOff = new HashSet<>();
        outputs.clusterSnapshots().all().keySet().forEach(name -> ready.put(name, false));
        view.clusters().forEach((name, cluster) -> {
            watchers.put(name, cluster.watchers().size());
            cluster.watchers().stream()
                    .filter(watcher -> watcher.agent().equals(view.self()))
                    .forEach(own -> {
                        ready.put(name, own.ready() && !view.joining());
                        if (own.cutOff()) {
                            cutOff.add(name);
                        }
                    });
        });
        int mismatches = (int) view.agents().stream()
                .filter(agent -> !agent.configDifferences().isEmpty())
                .count();
        boolean joined = !view.joining() && (view.agents().size() > 1 || view.problem() == null);
        return new FleetCollector.Snapshot(view.agents().size(), joined, mismatches, watchers, ready, cutOff);
    }

    private final class Monitor implements LocalMonitor {

        @Override
        public @Nullable Observation observe(String cluster) {
            return observer.observe(cluster);
        }

        @Override
        public boolean awaitsClusters() {
            return outputs.awaited().isWaiting();
        }

        @Override
        public Instant reportedAt() {
            return observer.localHealth().report().generatedAt();
        }

        @Override
        public Future<Void> watch(Set<String> clusters, List<ClusterMemory> seeds) {
            return OnContext.run(Objects.requireNonNull(context), () -> {
                assigned = clusters;
                return apply(seeds).andThen(done -> {
                    outputs.localIncidents().retain(clusters);
                    // The meters of a cluster that has just arrived missed the opening of its incident.
                    outputs.metrics()
                            .feed(ledger -> outputs.board().picture().open().forEach(ledger::incident));
                });
            });
        }

        @Override
        public void publish(Incident shared) {
            Incident incident = new IncidentSummary(shared, configuredPlans.get(shared.watched()))
                    .attached(outputs.barrier().forCluster(shared.watched()));
            outputs.board().show(incident);
            Objects.requireNonNull(context).owner().eventBus().publish(Addresses.INCIDENT, incident);
        }

        @Override
        public void persist(ClusterMemory memory) {
            // The addresses identify the cluster if it has another name after a restart.
            WatchPlan plan = configuredPlans.get(memory.watched());
            outputs.journal()
                    .keep(plan == null ? memory : ClusterMemory.of(plan, memory.at(), null, memory.standing()));
        }
    }
}
