package io.quorumwatch.desk.health;

import io.quorumwatch.bus.BusCodec;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ClusterStates;
import io.quorumwatch.state.VerdictBatches;
import io.quorumwatch.time.AgentClock;
import io.quorumwatch.time.Alarm;
import io.quorumwatch.time.OnContext;
import io.quorumwatch.time.Timers;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.MessageConsumer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Listens to all readings and verdicts, keeps a {@link ClusterLedger} for each cluster, and shows their snapshots.
 *
 * <p>Snapshots are at most {@link #LATENESS} behind; only those of clusters about which something was said are made anew. Its methods
 * may be called from any thread once it is deployed.
 */
public final class ClusterDesk extends VerticleBase {

    static final Duration LATENESS = Duration.ofMillis(100);

    private final ClusterSnapshots snapshots;
    private final AgentClock clock;
    private final Map<String, Watched> clusters = new HashMap<>();

    private final Set<String> stale = new HashSet<>();
    private @Nullable Alarm soon;

    /**
     * @param snapshots where the snapshots are shown
     */
    public ClusterDesk(ClusterSnapshots snapshots, AgentClock clock) {
        this.snapshots = snapshots;
        this.clock = clock;
    }

    @Override
    public Future<?> start() {
        BusCodec.registerAll(vertx.eventBus());
        soon = new Alarm(Timers.of(vertx), clock, this::show);
        return Future.succeededFuture();
    }

    @Override
    public Future<?> stop() {
        if (soon != null) {
            soon.cancel();
        }
        return Future.succeededFuture();
    }

    /**
     * Watches exactly these clusters from now on, whatever was watched before; what is known of those that stay stays known.
     *
     * @return when everything that is said from then on is heard
     */
    public Future<Void> watch(Collection<WatchPlan> watched) {
        return OnContext.run(context, () -> rewatch(watched));
    }

    private Future<Void> rewatch(Collection<WatchPlan> watched) {
        Set<String> names = watched.stream().map(WatchPlan::watched).collect(Collectors.toUnmodifiableSet());
        clusters.keySet().stream()
                .filter(name -> !names.contains(name))
                .toList()
                .forEach(this::forget);
        List<Future<?>> heard = new ArrayList<>();
        for (WatchPlan plan : watched) {
            Watched known = clusters.get(plan.watched());
            if (known == null || known.ledger.plan() != plan) {
                heard.add(clusters.computeIfAbsent(plan.watched(), name -> new Watched(plan))
                        .configure(plan));
                stale.add(plan.watched());
            }
        }
        show();
        return Future.join(heard).mapEmpty();
    }

    private void forget(String name) {
        Objects.requireNonNull(clusters.remove(name)).unregister();
        snapshots.remove(name);
        stale.remove(name);
    }

    private void heard(String name) {
        if (stale.isEmpty() && soon != null) {
            soon.setIn(LATENESS);
        }
        stale.add(name);
    }

    private void show() {
        // Emptied first: whoever is heard next sets the alarm only when nobody waits.
        List<String> changed = List.copyOf(stale);
        stale.clear();
        for (String name : changed) {
            snapshots.put(Objects.requireNonNull(clusters.get(name)).ledger.snapshot(clock.wall()));
        }
        snapshots.markDeclared();
    }

    /** One cluster's ledger and what feeds it. */
    private final class Watched {

        private final ClusterLedger ledger;
        private final MessageConsumer<ClusterState> readings;
        private final MessageConsumer<List<Verdict>> verdicts;

        Watched(WatchPlan plan) {
            String name = plan.watched();
            ledger = new ClusterLedger(plan, clock.wall());
            EventBus bus = vertx.eventBus();
            readings = ClusterStates.subscribe(bus, name, state -> {
                ledger.hear(state);
                heard(name);
            });
            verdicts = VerdictBatches.subscribe(bus, name, batch -> {
                batch.forEach(ledger::hear);
                heard(name);
            });
        }

        Future<?> configure(WatchPlan plan) {
            ledger.configure(plan);
            return Future.join(readings.completion(), verdicts.completion());
        }

        void unregister() {
            readings.unregister();
            verdicts.unregister();
        }
    }
}
