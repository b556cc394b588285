package io.quorumwatch.metrics;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.registry.PrometheusScrapeRequest;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.AgentDoubt;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.OnContext;
import io.quorumwatch.state.channel.LocalChannel;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.MessageConsumer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Updates the ledger from the event bus and keeps it registered as a collector while deployed. Its methods may then be called
 * from any thread.
 */
public final class MetricsBinder extends VerticleBase {

    private final MetricsLedger ledger;
    private final PrometheusMeterRegistry registry;
    private final AgentClock clock;
    private final Map<String, MessageConsumer<?>> subscriptions = new HashMap<>();
    private final List<MultiCollector> included = new CopyOnWriteArrayList<>();
    private Collection<MeteredCluster> watched;
    private volatile @Nullable SnapshotQueue snapshots;
    private @Nullable CollectorRegistration registration;

    /**
     * Subscribes to nothing before it is deployed.
     *
     * @param ledger belongs to the verticle from then on
     * @param watched what is watched at first
     * @param registry receives the agent's families, and is what {@link #snapshot} reads
     * @param clock the time at which ages are counted
     */
    public MetricsBinder(
            MetricsLedger ledger,
            Collection<MeteredCluster> watched,
            PrometheusMeterRegistry registry,
            AgentClock clock) {
        this.ledger = ledger;
        this.watched = List.copyOf(watched);
        this.registry = registry;
        this.clock = clock;
    }

    @Override
    public Future<?> start() {
        EventBus bus = vertx.eventBus();
        var health = bus.<HealthReport>localConsumer(Addresses.HEALTH, message -> ledger.health(message.body()));
        var doubt = bus.<AgentDoubt>localConsumer(Addresses.DOUBT, message -> ledger.doubt(message.body()));
        var incidents = bus.<Incident>localConsumer(Addresses.INCIDENT, message -> ledger.incident(message.body()));
        var tables = LocalChannel.TABLES.subscribe(bus, change -> ledger.count(change.update()));
        var waits = LocalChannel.WAITS.subscribe(bus, ledger::update);
        registration = CollectorRegistration.register(registry, new AllFamilies());
        snapshots = new SnapshotQueue(context, registration.registry().getPrometheusRegistry());
        return Future.all(
                health.completion(),
                doubt.completion(),
                incidents.completion(),
                tables.completion(),
                waits.completion(),
                subscribe());
    }

    @Override
    public Future<?> stop() {
        SnapshotQueue queue = snapshots;
        snapshots = null;
        if (queue != null) {
            queue.close();
        }
        if (registration != null) {
            registration.unregister();
        }
        return Future.succeededFuture();
    }

    /** Watches these clusters from now on, as after a reload; done when messages of new ones arrive. */
    public Future<Void> watch(Collection<MeteredCluster> changed) {
        return OnContext.run(context, () -> {
            watched = List.copyOf(changed);
            return subscribe();
        });
    }

    /** Lets the ledger take what does not come over the bus: loop lag, reloads, notifications. */
    public void feed(Consumer<MetricsLedger> change) {
        context.runOnContext(now -> change.accept(ledger));
    }

    /**
     * Takes a snapshot that has everything that happened before the call. The future completes on the caller's context, and fails with
     * {@link SnapshotQueue.Unavailable} unless this is deployed.
     */
    Future<MetricSnapshots> snapshot(MetricsLevel level) {
        SnapshotQueue queue = snapshots;
        if (queue == null) {
            return Future.failedFuture(new SnapshotQueue.Unavailable());
        }
        return OnContext.run(context, () -> queue.request(level));
    }

    /** Exports the families of another thread-safe collector together with the ledger's. May be called before deployment. */
    public void include(MultiCollector collector) {
        included.add(collector);
    }

    private final class AllFamilies implements MultiCollector {

        @Override
        public MetricSnapshots collect() {
            return collect(name -> true, null);
        }

        @Override
        public MetricSnapshots collect(Predicate<String> names, @Nullable PrometheusScrapeRequest request) {
            return new MetricSnapshots(Stream.concat(
                            ledger.collect(clock.wall(), names).stream(),
                            included.stream().flatMap(collector -> collector.collect(names).stream()))
                    .toList());
        }
    }

    private Future<Void> subscribe() {
        ledger.expect(watched);

        List<Future<?>> changes = new ArrayList<>();
        Set<String> gone = new HashSet<>(subscriptions.keySet());
        for (MeteredCluster cluster : watched) {
            if (!gone.remove(cluster.name())) {
                ledger.followsIncidents(cluster.name());
                changes.add(subscriptions
                        .computeIfAbsent(cluster.name(), this::subscribe)
                        .completion());
            }
        }
        for (String cluster : gone) {
            changes.add(Objects.requireNonNull(subscriptions.remove(cluster)).unregister());
        }
        return Future.all(changes).mapEmpty();
    }

    private MessageConsumer<?> subscribe(String cluster) {
        return LocalChannel.states(cluster)
                .subscribe(vertx.eventBus(), round -> round.states().forEach(ledger::update));
    }
}
