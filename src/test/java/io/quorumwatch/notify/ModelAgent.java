package io.quorumwatch.notify;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentState;
import io.quorumwatch.bus.Outage;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.fleet.FleetCoordinator;
import io.quorumwatch.fleet.LocalMonitor;
import io.quorumwatch.fleet.ManualCoordinator;
import io.quorumwatch.fleet.Observation;
import io.quorumwatch.incident.journal.ClusterMemory;
import io.quorumwatch.incident.journal.Remembered;
import io.quorumwatch.incident.journal.Untold;
import io.quorumwatch.notify.ModelWatch.Sight;
import io.quorumwatch.notify.agent.DeliveryGate;
import io.quorumwatch.runtime.FleetWiring;
import io.quorumwatch.source.rpc.CheckpointExchange;
import io.vertx.core.Future;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** One agent of a {@link PagingWorld}: modelled evaluations, a real coordinator if it is in a fleet, and a real notifier. */
final class ModelAgent implements LocalMonitor {

    private static final int TICK_MILLIS = 500;

    final SimulatedAgent notifier;

    /** Whether it cannot reach the clusters. */
    boolean blind;

    private final PagingWorld world;
    private final Map<String, WatchPlan> plans = new TreeMap<>();
    private final Map<String, ModelWatch> watches = new TreeMap<>();

    /** Its journal: the latest incident of each cluster. */
    private final Map<String, Incident> journal = new TreeMap<>();

    private final String version;
    private ManualCoordinator fleet;
    private Instant stoppedAt;
    private Instant outagePublishedAt = Instant.MIN;

    /** Creates it with an empty state directory. It reports this version to its fleet. */
    ModelAgent(PagingWorld world, SimulatedAgent notifier, String version) {
        this.world = world;
        this.notifier = notifier;
        this.version = version;
        world.simulation.plans().forEach(plan -> plans.put(plan.watched(), plan));
        notifier.servesLocally = this::serves;
        notifier.scrapesFailedSince = (cluster, time) ->
                watches.containsKey(cluster) && watches.get(cluster).isUnseenAfter(time);
        notifier.scrapedSince = (cluster, time) ->
                watches.containsKey(cluster) && watches.get(cluster).isScrapedAfter(time);
        notifier.confirms = (cluster, condition) ->
                watches.containsKey(cluster) && watches.get(cluster).shows(condition);
        kill();
        loseState();
    }

    void start() {
        List<ClusterMemory> memories = plans.keySet().stream().map(this::memory).toList();
        notifier.gate = DeliveryGate.OPEN;
        if (world.network != null) {
            fleet = new ManualCoordinator(new FleetCoordinator(
                    world.network.join(notifier.name),
                    world.replicas,
                    version,
                    this,
                    new CheckpointExchange(),
                    notifier));
            fleet.start(memories);
            notifier.gate = FleetWiring.gate(fleet.coordinator());
        }
        notifier.start(new Remembered(stoppedAt, memories, List.of(), Untold.NOTHING), false);
        memories.forEach(this::begin);
        if (fleet == null) {
            memories.stream()
                    .flatMap(each -> Stream.ofNullable(each.open()))
                    .forEach(open -> publish(open.in(IncidentState.CHANGED)));
        } else {
            after(world.random.nextInt(TICK_MILLIS), this::coordinate);
        }
        after(world.random.nextInt(1000), this::evaluate);
    }

    private ClusterMemory memory(String cluster) {
        Incident latest = journal.get(cluster);
        return new ClusterMemory(
                cluster, Set.of(), stoppedAt, latest == null || latest.resolved() ? null : latest, List.of());
    }

    void kill() {
        stoppedAt = notifier.wall();
        watches.clear();
        notifier.kill();
        if (world.network != null) {
            world.network.leave(notifier.name);
        }
    }

    /** Whether it was killed before its fleet could have learned of its latest outage. */
    boolean diedWithUnsharedOutage() {
        return stoppedAt.isBefore(outagePublishedAt.plusMillis(2L * TICK_MILLIS));
    }

    void loseState() {
        journal.clear();
        var unused = notifier.loseState();
    }

    void pause(boolean paused) {
        notifier.paused = paused;
        if (world.network != null && paused) {
            world.network.freeze(notifier.name);
        } else if (world.network != null) {
            world.network.thaw(notifier.name);
        }
    }

    /** In a fleet, an agent has the health of the other agents' clusters too. */
    private boolean serves(String cluster) {
        ModelWatch watch = watches.get(cluster);
        return watch == null ? !blind && !world.isDown(cluster) : watch.serves();
    }

    /** As the real agent, it remembers an outage only if the latest incident has it. */
    private void begin(ClusterMemory seed) {
        Incident latest = journal.get(seed.watched());
        Outage earlier = latest == null || !latest.resolved() ? null : latest.outage();
        watches.put(seed.watched(), new ModelWatch(seed, earlier, notifier.wall()));
    }

    private void evaluate() {
        watches.forEach((cluster, watch) -> {
            Incident before = watch.incident();
            Sight sight = blind ? Sight.UNSEEN : world.isDown(cluster) ? Sight.DOWN : Sight.SERVING;
            boolean changed = watch.evaluate(
                    sight,
                    world.hostOf(cluster),
                    world.showsLesserPage(cluster, this),
                    world.showsSecondReason(cluster, this),
                    world.showsWarning(cluster),
                    world.showsRisk(cluster),
                    notifier.wall());

            if (fleet == null) {
                if (!Objects.equals(before, watch.incident())) {
                    publish(watch.incident());
                }
            } else if (changed) {
                fleet.coordinator().onLocalChange(cluster);
            } else {
                fleet.coordinator().onLocalFigures(cluster);
            }
        });
        after(1000, this::evaluate);
    }

    private void coordinate() {
        fleet.tick();
        after(TICK_MILLIS, this::coordinate);
    }

    private void after(long millis, Runnable task) {
        var unused = notifier.after(millis, task);
    }

    @Override
    public Observation observe(String cluster) {
        ModelWatch watch = watches.get(cluster);
        return watch == null ? null : watch.observe(plans.get(cluster), notifier.wall());
    }

    @Override
    public Instant reportedAt() {
        return notifier.wall();
    }

    @Override
    public Future<Void> watch(Set<String> clusters, List<ClusterMemory> seeds) {
        watches.keySet().retainAll(clusters);
        seeds.forEach(this::begin);
        return Future.succeededFuture();
    }

    @Override
    public void publish(Incident incident) {
        Incident before = journal.put(incident.watched(), incident);
        if (Outages.pages(incident) && (before == null || !Outages.pages(before))) {
            outagePublishedAt = notifier.wall();
        }
        notifier.dispatcher().update(incident);
    }

    @Override
    public void persist(ClusterMemory memory) {}

    @Override
    public String toString() {
        return notifier.name;
    }
}
