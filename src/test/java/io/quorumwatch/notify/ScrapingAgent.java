package io.quorumwatch.notify;

import io.quorumwatch.bus.AgentDoubt;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.cli.replay.EtcdModel;
import io.quorumwatch.cli.replay.ModelEvaluation;
import io.quorumwatch.fleet.FleetCoordinator;
import io.quorumwatch.fleet.LocalMonitor;
import io.quorumwatch.fleet.ManualCoordinator;
import io.quorumwatch.fleet.Observation;
import io.quorumwatch.fleet.ObservedChanges;
import io.quorumwatch.fleet.transport.InMemoryFleet;
import io.quorumwatch.health.Aggregate;
import io.quorumwatch.health.ClusterSnapshot;
import io.quorumwatch.incident.journal.ClusterMemory;
import io.quorumwatch.incident.journal.Remembered;
import io.quorumwatch.incident.journal.Untold;
import io.quorumwatch.internal.time.PauseDetector;
import io.quorumwatch.notify.agent.MonitoringCheck;
import io.quorumwatch.runtime.FleetWiring;
import io.quorumwatch.source.rpc.CheckpointExchange;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One agent from its scrapes to its notifier, alone or in a fleet. All its work is on the queue of a {@link Simulation}. */
final class ScrapingAgent implements LocalMonitor {

    private static final int TICK_MILLIS = 500;

    private final Simulation world;
    private final SimulatedAgent notifier;
    private final WatchPlan plan;
    private final EtcdModel etcd;
    private final @Nullable InMemoryFleet network;
    private final int replicas;
    private final Random random;
    private final ObservedChanges changes = new ObservedChanges();

    private @Nullable ModelEvaluation evaluation;
    private @Nullable ManualCoordinator fleet;
    private PauseDetector pauses;
    private @Nullable Incident open;
    private @Nullable Incident resolved;
    private List<Verdict> persisted = List.of();
    private @Nullable ClusterMemory replicated;
    private Instant stoppedAt;
    private int lagMillis;

    ScrapingAgent(
            Simulation world,
            SimulatedAgent notifier,
            EtcdModel etcd,
            @Nullable InMemoryFleet network,
            int replicas,
            Random random) {
        this.world = world;
        this.notifier = notifier;
        this.etcd = etcd;
        this.network = network;
        this.replicas = replicas;
        this.random = random;
        plan = world.plans().iterator().next();
        stoppedAt = now();
        notifier.confirms = (cluster, condition) ->
                evaluation != null && MonitoringCheck.confirms(evaluation.snapshot(), condition);
        notifier.kill();
        start();
    }

    void start() {
        ClusterMemory journal = ClusterMemory.of(plan, stoppedAt, open, persisted);
        if (network != null) {
            fleet = new ManualCoordinator(new FleetCoordinator(
                    network.join(notifier.name), replicas, "test", this, new CheckpointExchange(), world.time));
            fleet.start(List.of(journal));
            notifier.gate = FleetWiring.gate(fleet.coordinator());
        }
        notifier.start(new Remembered(stoppedAt, List.of(journal), List.of(), Untold.NOTHING), false);
        pauses = new PauseDetector(Duration.ofMillis(TICK_MILLIS));
        evaluate(journal);
        after(random.nextInt(TICK_MILLIS), this::tick);
        after(random.nextInt(1000), this::scrape);
    }

    void kill() {
        stoppedAt = now();
        if (network == null) {
            persisted = evaluation.memory(stoppedAt).standing();
        } else {
            network.leave(notifier.name);
        }
        evaluation = null;
        notifier.kill();
    }

    /** Completes when the agent may stop. */
    Future<Void> handOver() {
        return fleet == null ? Future.succeededFuture() : fleet.handOver();
    }

    void wipeDisk() {
        open = null;
        resolved = null;
        persisted = List.of();
        notifier.wipe();
    }

    void pause() {
        notifier.paused = true;
        Optional.ofNullable(network).ifPresent(peers -> peers.freeze(notifier.name));
    }

    void resume() {
        notifier.paused = false;
        Optional.ofNullable(network).ifPresent(peers -> peers.thaw(notifier.name));
        detectPause();
    }

    /** Delays each round of scrapes by up to this long. */
    void lag(int millis) {
        lagMillis = millis;
    }

    /** Empty unless it runs and watches the cluster. */
    Optional<ModelEvaluation> evaluation() {
        return notifier.paused ? Optional.empty() : Optional.ofNullable(evaluation);
    }

    private void evaluate(ClusterMemory seed) {
        evaluation = new ModelEvaluation(plan, seed, resolved, network == null ? this::publish : local -> {}, now());
    }

    private void tick() {
        detectPause();
        if (fleet != null) {
            changes.report(fleet.coordinator(), plan.watched(), observe(plan.watched()));
            fleet.tick();
        }
        after(TICK_MILLIS, this::tick);
    }

    private void detectPause() {
        AgentDoubt pause = pauses.observe(now(), world.time.nanos());
        if (pause != null && evaluation != null) {
            evaluation.resumeAfter(pause);
        }
    }

    private void scrape() {
        if (lagMillis > 0) {
            evaluation().ifPresent(each -> each.reportLag(now()));
        }
        IntStream.range(0, EtcdModel.MEMBERS)
                .forEach(member -> after(
                        1 + random.nextInt(30),
                        () -> evaluation().ifPresent(each -> each.scrape(etcd, member, now()))));
        after(plan.cluster().pollEvery().toMillis() + random.nextInt(lagMillis + 1), this::scrape);
    }

    private void after(long millis, Runnable task) {
        var unused = notifier.after(millis, task);
    }

    private Instant now() {
        return world.time.wall();
    }

    @Override
    public @Nullable Observation observe(String cluster) {
        if (evaluation == null) {
            return null;
        }
        ClusterSnapshot snapshot = evaluation.snapshot();
        Map<Boolean, Map<String, Instant>> scrapes = snapshot.state().members().stream()
                .flatMap(member -> Stream.ofNullable(member.latest()))
                .collect(Collectors.partitioningBy(
                        MemberReading::seen, Collectors.toMap(MemberReading::member, MemberReading::askedAt)));
        return new Observation(
                snapshot.looked(),
                scrapes.get(true),
                scrapes.get(false),
                snapshot.freshFor(),
                Aggregate.of(Aggregate.partOf(evaluation.health(now()), cluster), now(), Map.of()),
                JsonObject.of("name", cluster),
                evaluation.incident(),
                verdicts(),
                false,
                plan.catalogue());
    }

    /** As in the agent, new figures alone are not replicated. */
    private List<Verdict> verdicts() {
        ClusterMemory memory = evaluation.memory(now());
        if (replicated == null || !memory.isAsGoodAs(replicated)) {
            replicated = memory;
        }
        return replicated.standing();
    }

    @Override
    public Future<Void> watch(Set<String> clusters, List<ClusterMemory> seeds) {
        if (clusters.isEmpty()) {
            evaluation = null;
        }
        seeds.forEach(this::evaluate);
        return Future.succeededFuture();
    }

    @Override
    public void publish(Incident incident) {
        open = incident.resolved() ? null : incident;
        resolved = incident.resolved() ? incident : resolved;
        notifier.dispatcher().update(incident);
    }

    @Override
    public void persist(ClusterMemory memory) {
        persisted = memory.standing();
    }

    @Override
    public String toString() {
        return notifier.name;
    }

    @Override
    public Instant reportedAt() {
        return world.time.wall();
    }
}
