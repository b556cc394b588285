package io.quorumwatch.guard;

import com.fasterxml.jackson.databind.node.MissingNode;
import io.quorumwatch.Agents;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.cli.replay.VirtualAgent;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.alerting.Maintenance;
import io.quorumwatch.config.discovery.KubernetesConfig;
import io.quorumwatch.health.ClusterSnapshot;
import io.quorumwatch.health.SetClock;
import io.quorumwatch.internal.disk.StateDirectories;
import io.quorumwatch.maintenance.MaintenanceManager;
import io.quorumwatch.maintenance.ManualSync;
import io.quorumwatch.maintenance.Reservations;
import io.quorumwatch.restart.DcsHealth;
import io.quorumwatch.restart.RestartAdvice;
import io.quorumwatch.restart.RestartFacts;
import io.quorumwatch.testing.CanIgnoreReturnValue;
import io.quorumwatch.testing.Waiting;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/** The real guard, reservations, restart advice, rules and incidents around simulated pods, in virtual time. Two guards take turns, as in a fleet. */
final class SimulatedCluster implements Advisor {

    private static final KubernetesConfig PODS =
            new KubernetesConfig("storage", "app=etcd", "2379", null, null, null, null, null);

    final SimulatedEtcd etcd;
    final SimulatedKubernetes kubernetes;
    final SetClock clock = new SetClock(ClusterModel.NOW);

    /** The pods whose eviction is refused after the guard has approved it, by a budget that it cannot read. */
    final Set<Integer> budget = new HashSet<>();

    /** How often advice was requested. */
    final AtomicInteger reviews = new AtomicInteger();

    private final List<PodGuard> guards = new ArrayList<>();
    private final VirtualAgent agent;
    private final MaintenanceManager manager;
    private final AgentConfig config;
    private volatile ClusterSnapshot snapshot;
    private WatchPlan plan;
    private int requests;

    SimulatedCluster(Vertx vertx, Path directory, int voters, int learners) throws Exception {
        etcd = new SimulatedEtcd("etcd-", voters, learners);
        kubernetes = new SimulatedKubernetes(etcd, voters + learners);
        plan = plan();
        agent = new VirtualAgent(plan, clock.wall());
        snapshot = agent.snapshot();
        config = Agents.loadConfig(Files.writeString(
                directory.resolve("agent.yaml"),
                "clusters: [{name: kv, profile: etcd, members: ['kv.invalid:2379']}]"));
        manager = new MaintenanceManager(
                StateDirectories.of(directory),
                null,
                name -> snapshot.state(),
                schedule -> Future.succeededFuture(),
                clock.steady());
        Waiting.await(vertx.deployVerticle(manager));
        discovered();
        reload();
        pass(15);
    }

    @Override
    public Future<RestartFacts> facts(String cluster, String member) {
        reviews.incrementAndGet();
        Instant now = clock.wall();
        RestartAdvice advice =
                RestartAdvice.of(snapshot, member, now, Instant.MIN, DcsHealth.UNKNOWN, notifiedIncident());
        return Future.succeededFuture(RestartFacts.of(snapshot, advice, now));
    }

    @Override
    public boolean serves(String cluster, String member) {
        return snapshot.state().serving(member, clock.wall()).serves();
    }

    @Override
    public Reservations reservations() {
        return manager.reservations();
    }

    /** Replaces the guards, which forget everything but the reservations. */
    void reload() {
        guards.clear();
        for (int i = 0; i < 2; i++) {
            guards.add(new PodGuard("kv", PODS, kubernetes, this, bypass -> {}, clock));
        }
        deliverPods();
    }

    /** Watches report a change only at the next second. */
    void pass(int seconds) throws Exception {
        for (int i = 0; i < seconds; i++) {
            clock.forward(Duration.ofSeconds(1));
            kubernetes.advanceTo(clock.wall());
            deliverPods();
            if (plan.members().stream().anyMatch(member -> !member.pod().equals(kubernetes.status(member.name())))) {
                plan = plan();
                discovered();
            }
            agent.scraped(
                    plan, silences(), ManualSync.approvals(reservations()), etcd.scrape(clock.wall()), clock.wall());
            snapshot = agent.snapshot();
            for (PodGuard guard : guards) {
                Waiting.await(guard.tick());
            }
            if (clock.wall().getEpochSecond() % 5 == 0) {
                Waiting.await(ManualSync.run(reservations()));
            }
        }
    }

    @CanIgnoreReturnValue
    Decision evict(int index) throws Exception {
        Decision decision = review(new Removal("storage", "etcd-" + index, "alice", false, MissingNode.getInstance()));
        if (decision.allowed() && !budget.contains(index)) {
            kubernetes.delete(index, clock.wall());
        }
        return decision;
    }

    Decision delete(int index, String user) throws Exception {
        Decision decision = review(new Removal("storage", "etcd-" + index, user, false, kubernetes.pod(index)));
        if (decision.allowed()) {
            kubernetes.delete(index, clock.wall());
        }
        return decision;
    }

    Decision dryRun(int index) throws Exception {
        return review(new Removal("storage", "etcd-" + index, "alice", true, kubernetes.pod(index)));
    }

    /** The steps that resume stalled removals. */
    List<String> stalled() {
        return guards.stream()
                .flatMap(guard -> guard.stalled().values().stream())
                .toList();
    }

    List<Maintenance> silences() {
        return manager.schedule().open(clock.wall()).map(each -> each.scope()).toList();
    }

    List<Incident> unsilenced() {
        return agent.unsilenced();
    }

    private Incident notifiedIncident() {
        List<Incident> all = unsilenced();
        return all.isEmpty() || all.get(all.size() - 1).resolution() != null ? null : all.get(all.size() - 1);
    }

    private Decision review(Removal removal) throws Exception {
        PodGuard guard = guards.get(requests++ % guards.size());
        Decision decision = Waiting.await(guard.review(removal, Duration.ofMinutes(10)));
        if (!decision.allowed()) {
            guard.refused(removal);
        }
        return decision;
    }

    private void discovered() throws Exception {
        Waiting.await(manager.configure(config.withClusters(List.of(plan.cluster()))));
    }

    private void deliverPods() {
        guards.forEach(guard -> guard.view().replace(kubernetes.pods().result().path("items")));
    }

    private WatchPlan plan() {
        return etcd.plan(Duration.ofSeconds(1), kubernetes::status);
    }
}
