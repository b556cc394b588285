package io.quorumwatch.incident;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.EventKind;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.ConditionSpec;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.incident.journal.ClusterMemory;
import io.quorumwatch.internal.ErrorBarrier;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.channel.LocalChannel;
import io.quorumwatch.state.channel.ScrapeRound;
import io.quorumwatch.state.verdict.TableChange;
import io.quorumwatch.state.verdict.WaitResults;
import io.vertx.core.Future;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.MessageConsumer;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Connects one cluster's lifecycle to the bus, the board and the journal. Confined to the tracker's context. */
final class TrackedCluster {

    static final String TRACKING = "incident tracking";

    private final IncidentLifecycle lifecycle;
    private final ErrorBarrier barrier;
    private final IncidentBoard board;
    private final Consumer<ClusterMemory> journal;
    private final Runnable onUrgent;
    private final Consumer<WaitResults> waits;
    private final List<MessageConsumer<?>> subscriptions;
    private WatchPlan plan;
    private @Nullable WaitResults published;
    private @Nullable ClusterMemory persisted;
    private @Nullable WatchPlan enabledFor;
    private boolean sharesUniverse;
    private boolean failing;
    private Instant blindSpotsAt = Instant.MIN;

    /** Subscribes to the cluster's messages; {@code onUrgent} is called when it should be evaluated at once. */
    TrackedCluster(
            EventBus bus,
            WatchPlan plan,
            IncidentBoard board,
            Consumer<ClusterMemory> journal,
            ErrorBarrier barrier,
            Runnable onUrgent) {
        this.barrier = barrier;
        this.plan = plan;
        this.board = board;
        this.journal = journal;
        this.onUrgent = onUrgent;
        waits = LocalChannel.WAITS.publisher(bus);
        lifecycle = new IncidentLifecycle(plan, barrier);
        lifecycle.useOpenIncidents(board);
        subscriptions = List.of(
                LocalChannel.states(plan.watched()).subscribe(bus, this::accept),
                bus.<LogEvent>localConsumer(
                        Addresses.event(plan.watched()), event -> barrier.run(TRACKING, () -> accept(event.body()))));
    }

    Future<?> subscribed() {
        return Future.join(
                subscriptions.stream().map(MessageConsumer::completion).toList());
    }

    /** Unsubscribes, and clears what the board and the journal have under the cluster's name. */
    Future<?> close() {
        board.updateBlindSpots(plan.watched(), List.of());
        publish(WaitResults.none(plan.watched()));
        if (persisted != null) {
            journal.accept(persisted.emptied());
        }
        return Future.join(
                subscriptions.stream().map(MessageConsumer::unregister).toList());
    }

    /** Whether its last evaluation threw. */
    boolean isFailing() {
        return failing;
    }

    IncidentLifecycle lifecycle() {
        return lifecycle;
    }

    /** Applies the plan, and drops the verdicts of conditions that it disables. Costs nothing if neither argument changed. */
    void configure(WatchPlan next, boolean sharedUniverse, Instant now) {
        if (enabledFor == next && sharesUniverse == sharedUniverse) {
            return;
        }
        if (plan != next) {
            plan = next;
            lifecycle.reconfigure(next);
        }
        enabledFor = next;
        sharesUniverse = sharedUniverse;
        Set<ConditionSpec> enabled = new HashSet<>(next.enabled());
        if (sharedUniverse) {
            enabled.add(Condition.UNIVERSE_INCIDENT);
        }
        lifecycle.retainConditions(enabled);
        updateBlindSpots(now);
    }

    void restore(ClusterMemory memory, Instant now) {
        lifecycle.restore(memory, now);
        // The name may be new to the journal, and the agent may stop again before its first evaluation.
        persisted = memory.renamed(plan.watched());
        if (!memory.watched().equals(plan.watched())) {
            journal.accept(persisted);
        }
    }

    void accept(HealthReport report) {
        barrier.run(TRACKING, () -> lifecycle.accept(report));
        signalIfUrgent();
    }

    void accept(TableChange change) {
        barrier.run(TRACKING, () -> lifecycle.accept(change));
        signalIfUrgent();
    }

    private void signalIfUrgent() {
        if (lifecycle.isUrgent()) {
            onUrgent.run();
        }
    }

    private void accept(ScrapeRound round) {
        round.states().forEach(state -> barrier.run(TRACKING, () -> accept(state)));
    }

    private void accept(ClusterState state) {
        Instant at = state.reading().answeredAt();
        if (lifecycle.accept(state)
                || Math.abs(at.getEpochSecond() - blindSpotsAt.getEpochSecond())
                        >= IncidentLifecycle.REFRESH.toSeconds()) {
            updateBlindSpots(at);
        }
    }

    private void accept(LogEvent event) {
        lifecycle.accept(event);
        if (event.kind() == EventKind.LOG_FOLLOWED || event.kind() == EventKind.LOG_LOST) {
            updateBlindSpots(event.readAt());
        }
    }

    private void updateBlindSpots(Instant now) {
        blindSpotsAt = now;
        barrier.run("blind spot analysis", () -> board.updateBlindSpots(plan.watched(), lifecycle.blindSpots(now)));
    }

    /** Returns the change to publish, or null. A bug in one cluster's evaluation must not stop the others, or its own later ones. */
    @Nullable
    Incident evaluate(Instant now) {
        Optional<Incident> change = barrier.call(
                TRACKING,
                () -> {
                    Optional<Incident> evaluated = Optional.ofNullable(lifecycle.evaluate(now));
                    publish(lifecycle.waitResults());
                    // The lifecycle reports a change only once, so it is published even if it cannot be stored.
                    failing = !barrier.attempt(TRACKING, () -> store(now));
                    return evaluated;
                },
                () -> {
                    failing = true;
                    return Optional.empty();
                });
        return change.orElse(null);
    }

    private void publish(WaitResults results) {
        if (!results.equals(published)) {
            published = results;
            waits.accept(results);
        }
    }

    private void store(Instant now) {
        persist(lifecycle.snapshot(now));
        Optional.ofNullable(lifecycle.open()).ifPresent(board::update);
    }

    private void persist(ClusterMemory memory) {
        if (persisted == null ? !memory.isEmpty() : !memory.isAsGoodAs(persisted)) {
            journal.accept(memory);
            persisted = memory;
        }
    }
}
