package io.quorumwatch.health;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.AgentDoubt;
import io.quorumwatch.bus.BusCodec;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.Alarm;
import io.quorumwatch.internal.time.LoopMonitor;
import io.quorumwatch.internal.time.OnContext;
import io.quorumwatch.internal.time.PauseDetector;
import io.quorumwatch.internal.time.PollLoop;
import io.quorumwatch.internal.time.Timers;
import io.quorumwatch.state.channel.LocalChannel;
import io.quorumwatch.state.channel.ScrapeRound;
import io.quorumwatch.state.verdict.Repetitions;
import io.quorumwatch.state.verdict.TableChange;
import io.quorumwatch.state.verdict.VerdictTable;
import io.quorumwatch.state.verdict.VerdictUpdate;
import io.quorumwatch.state.verdict.WatcherHeartbeat;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.MessageConsumer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The verticle that every watcher reports to. It owns the verdict tables, derives health from them, and passes each change on to incidents,
 * the log and the public verdict addresses. {@code /health} and {@code /metrics} read its state without sending it a message.
 *
 * <p>A new status is shown at once, but reports take at most a tenth of the event loop's time. Ages are refreshed every {@link #REFRESH}.
 * Public methods may be called from any thread once it is deployed.
 */
public final class HealthAggregator extends VerticleBase {

    static final Duration REFRESH = Duration.ofMillis(500);
    static final Duration MIN_SPACING = Duration.ofMillis(10);

    /** After a report, this many times its duration passes without another. */
    private static final int REST = 9;

    private final HealthSnapshot snapshot;
    private final AgentClock clock;
    private final Aggregation aggregation;
    private final HealthState health;
    private final Map<String, MessageConsumer<ScrapeRound>> states = new HashMap<>();
    private final AddedClusters added = new AddedClusters();
    private HealthStatus publishedStatus = HealthStatus.NOT_READY;
    private HealthOverlay overlay = own -> own;
    private Runnable teardown = () -> {};
    private @Nullable Alarm soon;
    private @Nullable VerdictAddresses verdictAddresses;
    private boolean intercepting;
    private boolean waiting;
    private long shownNanos;
    private long spacingNanos = MIN_SPACING.toNanos();
    private long shownEdition = -1;
    private long publishedEdition = -1;
    private long aliveNanos;
    private Instant aliveAt = Instant.EPOCH;

    /** Writes its report to {@code snapshot}, and the clusters' states and verdicts to {@code clusters}. */
    public HealthAggregator(
            AgentIdentity identity, HealthSnapshot snapshot, ClusterSnapshots clusters, AgentClock clock) {
        this.snapshot = snapshot;
        this.clock = clock;
        health = new HealthState(identity, clock.wall());
        aggregation = new Aggregation(clusters, health);
    }

    /** Call before deployment. */
    public void useOverlay(HealthOverlay next) {
        overlay = next;
    }

    /**
     * Also accepts verdicts that others publish. That needs an interceptor, which sees every message on the bus. Call before deployment.
     */
    public void interceptBus() {
        intercepting = true;
    }

    @Override
    public Future<?> start() {
        EventBus bus = vertx.eventBus();
        BusCodec.registerAll(bus);
        aliveNanos = clock.nanos();
        aliveAt = clock.wall();
        soon = new Alarm(Timers.of(vertx), clock, this::show);
        new PollLoop(Timers.of(vertx), clock, REFRESH, this::show).start(REFRESH, LoopMonitor.REST_PERIOD);
        VerdictAddresses addresses = new VerdictAddresses(bus, intercepting);
        verdictAddresses = addresses;
        if (intercepting) {
            bus.addOutboundInterceptor(addresses);
        }
        teardown = () -> bus.removeOutboundInterceptor(addresses);
        Consumer<TableChange> subscribers = LocalChannel.TABLES
                .publisher(bus)
                .andThen(addresses::publish)
                .andThen(new FindingsPublisher(bus, aggregation.clusters()));
        Consumer<Repetitions> repeaters = LocalChannel.REPETITIONS
                .publisher(bus)
                .andThen(repetitions -> repetitions.tables().forEach(addresses::publish));
        show();
        return Future.join(
                LocalChannel.UPDATES
                        .subscribe(bus, update -> change(() -> accept(update, subscribers)))
                        .completion(),
                LocalChannel.HEARTBEATS
                        .subscribe(bus, heartbeat -> change(() -> accept(heartbeat, subscribers, repeaters)))
                        .completion(),
                bus.<AgentDoubt>localConsumer(Addresses.DOUBT, doubt -> change(() -> health.accept(doubt.body())))
                        .completion(),
                bus.<Incident>localConsumer(
                                Addresses.INCIDENT, incident -> change(() -> health.accept(incident.body())))
                        .completion());
    }

    @Override
    public Future<?> stop() {
        teardown.run();
        return Future.succeededFuture();
    }

    /** Announces the configured clusters, of which an agent in a fleet watches only some. Call it before deployment, and on each change. */
    public void configure(Set<String> clusters, Set<String> inOutage) {
        if (context == null) {
            added.configure(clusters, inOutage, clock.nanos());
        } else {
            context.runOnContext(now -> added.configure(clusters, inOutage, clock.nanos()));
        }
    }

    /** Watches exactly these clusters. Completes when their states and updates are received. */
    public Future<Void> watch(List<WatchPlan> plans) {
        return OnContext.run(context, () -> {
            change(() -> aggregation.watch(plans, clock.wall()));
            Set<String> names = aggregation.clusters().all().keySet();
            List<Future<?>> changes = new ArrayList<>();
            changes.add(Objects.requireNonNull(verdictAddresses).watch(ExpectedCluster.of(plans)));
            states.forEach((name, subscription) -> {
                if (!names.contains(name)) {
                    changes.add(subscription.unregister());
                }
            });
            states.keySet().retainAll(names);
            names.forEach(name ->
                    changes.add(states.computeIfAbsent(name, this::subscribe).completion()));
            return Future.join(changes).mapEmpty();
        });
    }

    /** Shows a part of the agent as the component {@code agent/<part>}; see {@link HealthState#note}. */
    public void note(String part, HealthStatus status, @Nullable String reason, Map<String, Object> details) {
        context.runOnContext(now -> change(() -> health.note(part, status, reason, details, clock.wall())));
    }

    private MessageConsumer<ScrapeRound> subscribe(String cluster) {
        return LocalChannel.states(cluster)
                .subscribe(vertx.eventBus(), round -> change(() -> aggregation.accept(round.latest(), clock.wall())));
    }

    private void accept(VerdictUpdate update, Consumer<TableChange> subscribers) {
        Optional.ofNullable(aggregation.accept(update, clock.wall())).ifPresent(subscribers);
    }

    /** A quiet cluster's table changes only to drop a subject that has left. Otherwise its verdicts are merely repeated. */
    private void accept(
            WatcherHeartbeat heartbeat, Consumer<TableChange> subscribers, Consumer<Repetitions> repeaters) {
        aggregation.accept(heartbeat, clock.wall());
        List<TableChange> unchanged = new ArrayList<>();
        for (String cluster : heartbeat.clusters()) {
            VerdictTable table = aggregation.clusters().verdicts(cluster);
            if (table.hasExpiredEntry(heartbeat.at())) {
                accept(heartbeat.updateOf(cluster), subscribers);
            } else {
                unchanged.add(new TableChange(heartbeat.updateOf(cluster), table, table));
            }
        }
        repeaters.accept(new Repetitions(unchanged));
    }

    /** Applies a change, and shows the report as soon as its spacing allows if a status has changed. */
    private void change(Runnable change) {
        skipOwnPause();
        change.run();
        if (health.edition() == shownEdition || waiting || soon == null) {
            return;
        }
        long passed = clock.nanos() - shownNanos;
        if (passed >= spacingNanos) {
            show();
        } else {
            waiting = true;
            soon.setIn(Duration.ofNanos(spacingNanos - passed));
        }
    }

    /** After a pause or a step of the clock, this event loop may run before that is announced. The monotonic clock shows both. */
    private void skipOwnPause() {
        long nanos = clock.nanos();
        long passed = nanos - aliveNanos;
        Instant wall = clock.wall();
        Duration step = Duration.between(aliveAt, wall).minusNanos(passed);
        aliveNanos = nanos;
        aliveAt = wall;
        if (step.abs().compareTo(PauseDetector.JUMP) >= 0) {
            health.clockStepped(step, wall.minusNanos(passed));
        }
        if (passed >= PauseDetector.JUMP.toNanos()) {
            health.skip(wall.minusNanos(passed), wall);
        }
    }

    private void show() {
        skipOwnPause();
        waiting = false;
        long began = clock.nanos();
        HealthReport report = added.apply(overlay.apply(health.report(clock.wall())), began);
        snapshot.show(report);
        shownEdition = health.edition();
        long edition = shownEdition + overlay.edition();
        if (edition != publishedEdition || report.status() != publishedStatus) {
            publishedStatus = report.status();
            publishedEdition = edition;
            vertx.eventBus().publish(Addresses.HEALTH, report);
        }
        shownNanos = clock.nanos();
        spacingNanos = Math.min(REFRESH.toNanos(), Math.max(MIN_SPACING.toNanos(), REST * (shownNanos - began)));
    }
}
