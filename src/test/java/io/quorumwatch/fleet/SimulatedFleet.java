package io.quorumwatch.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentState;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.fleet.transport.FleetTransport;
import io.quorumwatch.fleet.transport.InMemoryFleet;
import io.quorumwatch.health.Aggregate;
import io.quorumwatch.health.HealthSnapshot;
import io.quorumwatch.incident.journal.ClusterMemory;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.VirtualTime;
import io.quorumwatch.source.rpc.CheckpointExchange;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Real coordinators on an in-memory network and a virtual clock, with modelled watchers and one receiver. The agents' wall clocks differ. */
final class SimulatedFleet {

    static final String KV = "kv";

    final VirtualTime time = new VirtualTime();
    final InMemoryFleet network = new InMemoryFleet();
    final Map<String, Node> nodes = new TreeMap<>();
    final Set<String> faults = new HashSet<>();
    final List<Incident> received = new ArrayList<>();
    Duration responseTime = Duration.ZERO;
    private final int replicas;

    SimulatedFleet(int replicas) {
        this.replicas = replicas;
        List.of("a", "b", "c").forEach(name -> start(name, List.of()));
        run(5);
    }

    static SharedConfig config(String fingerprint, String... clusters) {
        return new SharedConfig(
                Map.of(),
                Stream.of(clusters)
                        .collect(Collectors.toMap(
                                name -> name, name -> new ClusterSpec(name, Set.of(), true, fingerprint, Set.of()))));
    }

    /** The configuration of {@link #KV} at these servers. */
    static SharedConfig atServers(String... servers) {
        return new SharedConfig(
                Map.of(), Map.of(KV, new ClusterSpec(KV, Set.of(), true, String.join(" ", servers), Set.of(servers))));
    }

    void start(String name, List<ClusterMemory> journal) {
        nodes.put(name, new Node(name, journal));
    }

    void kill(Node node) {
        nodes.remove(node.name);
        network.leave(node.name);
    }

    void run(int seconds) {
        for (long i = Duration.ofSeconds(seconds).dividedBy(FleetCoordinator.INTERVAL); i > 0; i--) {
            time.advance(FleetCoordinator.INTERVAL);
            nodes.values().stream().filter(node -> !node.frozen).forEach(Node::tick);
        }
    }

    /** Returns the agent at this position in the ranking of {@link #KV}. */
    Node ranked(int rank) {
        return nodes.values().stream()
                .sorted(Comparator.comparingLong(node -> Assignment.hash(KV + "\n" + node.name)))
                .toList()
                .get(rank);
    }

    List<Node> watching() {
        return nodes.values().stream()
                .filter(node -> !node.frozen && node.watchers.containsKey(KV))
                .toList();
    }

    List<IncidentState> notifications() {
        return received.stream().map(Incident::state).toList();
    }

    final class Node implements LocalMonitor, AgentClock {

        final String name;
        final FleetTransport transport;
        final FleetCoordinator coordinator;
        final Set<String> ownFaults = new HashSet<>();
        final List<Incident> published = new ArrayList<>();
        final CheckpointExchange checkpoints = new CheckpointExchange();
        boolean reachesReceiver = true;
        boolean checkpointed;
        boolean marksRecovery;
        boolean awaitsClusters;
        int observations;
        private boolean frozen;
        private @Nullable Observation stalled;
        private final ObservedChanges changes = new ObservedChanges();
        private final HealthSnapshot local = new HealthSnapshot(time.wall());
        private final FleetHealth overlay;
        private final Map<String, ModelWatcher> watchers = new HashMap<>();
        private final Deque<Incident> outbox = new ArrayDeque<>();
        private List<Verdict> persisted = List.of();

        Node(String name, List<ClusterMemory> journal) {
            this(name, journal, config("", KV));
        }

        Node(String name, List<ClusterMemory> journal, SharedConfig configured) {
            this.name = name;
            transport = network.join(name);
            coordinator = new FleetCoordinator(transport, replicas, "test", this, checkpoints, this);
            overlay = new FleetHealth(coordinator, List::of, local, this);
            watchers.put(
                    KV,
                    new ModelWatcher(
                            journal.isEmpty()
                                    ? new ClusterMemory(KV, Set.of(), wall(), null, List.of())
                                    : journal.get(0),
                            wall()));
            coordinator.resume(configured, journal);
            coordinator.listen();
        }

        void freeze() {
            frozen = true;
            network.freeze(name);
        }

        void awaitsSilentMember(boolean waits) {
            network.setConnecting(name, waits);
        }

        /** Stops only the health aggregator, so that its last result stays. */
        void stallAggregator() {
            stalled = scrape(KV);
        }

        void resumeAggregator() {
            stalled = null;
        }

        @Override
        public Instant reportedAt() {
            return stalled == null ? wall() : stalled.health().generatedAt();
        }

        @Override
        public boolean awaitsClusters() {
            return awaitsClusters;
        }

        void thaw() {
            frozen = false;
            network.thaw(name);
        }

        @Nullable
        Incident open() {
            Incident last = published.isEmpty() ? null : published.get(published.size() - 1);
            return last == null || last.resolved() ? null : last;
        }

        @Nullable
        String openId() {
            Incident open = open();
            return open == null ? null : open.id();
        }

        List<ClusterMemory> journal() {
            return List.of(new ClusterMemory(KV, Set.of(), wall(), open(), persisted));
        }

        /** The health that this agent derives from the other agents alone. */
        HealthReport health() {
            return overlay.apply(new HealthSnapshot(wall()).report());
        }

        /** The report that is revised at every tick must equal one that is derived from nothing. */
        private void checkHealth() {
            HealthSnapshot empty = new HealthSnapshot(wall());
            HealthReport expected = new FleetHealth(coordinator, List::of, empty, this).apply(empty.report());
            HealthReport revised = health();
            assertThat(Aggregate.changedComponents(expected, revised)).isEmpty();
            assertThat(revised.causes()).isEqualTo(expected.causes());
        }

        private Long waitingSinceNanos;
        private Long sentNanos;

        private void tick() {
            deliver();
            watchers.keySet().forEach(cluster -> changes.report(coordinator, cluster, scrape(cluster)));
            coordinator.tick();
            checkHealth();
        }

        private void deliver() {
            while (coordinator.mayNotify() && !outbox.isEmpty()) {
                Incident change = outbox.element();
                Deliveries deliveries = coordinator.deliveries(change.watched());
                if (sentNanos == null && deliveries != null && !deliveries.isDelivered("hook", change.at())) {
                    waitingSinceNanos = waitingSinceNanos == null ? nanos() : waitingSinceNanos;
                    if (nanos() - waitingSinceNanos < deliveries.standbyDelay().toNanos()
                            || deliveries.awaitsReceipts()
                            || !reachesReceiver) {
                        return;
                    }
                    received.add(change);
                    sentNanos = nanos();
                }
                if (sentNanos != null) {
                    if (nanos() - sentNanos < responseTime.toNanos()) {
                        return;
                    }
                    sentNanos = null;
                    deliveries.delivered("hook", change.at());
                }
                waitingSinceNanos = null;
                outbox.remove();
            }
        }

        @Override
        public @Nullable Observation observe(String cluster) {
            observations++;
            return scrape(cluster);
        }

        private @Nullable Observation scrape(String cluster) {
            if (stalled != null) {
                return stalled;
            }
            Set<String> visible = new HashSet<>(faults);
            visible.addAll(ownFaults);
            ModelWatcher watcher = watchers.get(cluster);
            if (watcher == null) {
                return null;
            }
            watcher.marksRecovery = marksRecovery;
            return watcher.scrape(visible, checkpointed, wall());
        }

        @Override
        public Future<Void> watch(Set<String> clusters, List<ClusterMemory> seeds) {
            watchers.keySet().retainAll(clusters);
            seeds.forEach(seed -> watchers.put(seed.watched(), new ModelWatcher(seed, wall())));
            return Future.succeededFuture();
        }

        @Override
        public void publish(Incident incident) {
            published.add(incident);
            outbox.add(incident);
        }

        @Override
        public void persist(ClusterMemory memory) {
            persisted = memory.standing();
        }

        @Override
        public Instant wall() {
            return time.wall().plusMillis(1111L * name.charAt(0));
        }

        @Override
        public long nanos() {
            return time.nanos();
        }

        @Override
        public String toString() {
            return name;
        }
    }
}
