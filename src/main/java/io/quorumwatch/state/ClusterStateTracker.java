package io.quorumwatch.state;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.AgentDoubt;
import io.quorumwatch.bus.ComponentHealth;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.catalogue.DroppedVoter;
import io.quorumwatch.catalogue.Stores;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.alerting.Maintenance;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.OnContext;
import io.quorumwatch.internal.time.PauseDetector;
import io.quorumwatch.internal.time.Timers;
import io.quorumwatch.state.channel.Approval;
import io.quorumwatch.state.channel.LocalChannel;
import io.quorumwatch.state.data.DataLedger;
import io.quorumwatch.state.verdict.ServiceFindings;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.MessageConsumer;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Derives each cluster's {@link ClusterState} once per reading, and publishes it by rounds on {@link LocalChannel#states}. */
public final class ClusterStateTracker extends VerticleBase {

    private final AgentClock clock;
    private final PauseDetector jumps = new PauseDetector(Duration.ofSeconds(1));
    private final Map<String, Tracked> clusters = new HashMap<>();
    private Instant lastJump = Instant.MIN;
    private Map<String, List<Approval>> approvals = Map.of();
    private List<Maintenance> windows = List.of();

    /** Of the latest health report, which in a fleet includes the stores that other agents watch. */
    private Map<String, ComponentHealth> components = Map.of();

    private Function<WatchPlan, List<DroppedVoter>> droppedVoters = plan -> List.of();

    public ClusterStateTracker(AgentClock clock) {
        this.clock = clock;
    }

    @Override
    public Future<?> start() {
        EventBus bus = vertx.eventBus();
        return Future.join(
                LocalChannel.APPROVALS
                        .subscribe(
                                bus, all -> approvals = all.stream().collect(Collectors.groupingBy(Approval::cluster)))
                        .completion(),
                LocalChannel.WINDOWS.subscribe(bus, all -> windows = all).completion(),
                LocalChannel.FINDINGS.subscribe(bus, this::useFindings).completion(),
                bus.localConsumer(Addresses.HEALTH, message -> {
                            if (message.body() instanceof HealthReport report) {
                                components = report.components();
                            }
                        })
                        .completion());
    }

    /** Sets where a newly tracked cluster finds the voters that an earlier agent has seen dropped. Call before deployment. */
    public void useDroppedVoters(Function<WatchPlan, List<DroppedVoter>> stored) {
        droppedVoters = stored;
    }

    private void useFindings(ServiceFindings.Update update) {
        Tracked tracked = clusters.get(update.cluster());
        if (tracked != null) {
            tracked.findings = update.findings();
        }
    }

    /**
     * Tracks exactly these clusters from now on. May be called from any thread.
     *
     * @param ledgers of the clusters that are new, or that begin a new history
     */
    public Future<Void> watch(Collection<WatchPlan> plans, Map<String, DataLedger> ledgers) {
        return OnContext.run(context, () -> {
            Set<String> removed = new HashSet<>(clusters.keySet());
            for (WatchPlan plan : plans) {
                removed.remove(plan.watched());
                Tracked tracked = clusters.computeIfAbsent(plan.watched(), name -> new Tracked(plan));
                tracked.rounds.flush();
                DataLedger ledger = ledgers.get(plan.watched());
                tracked.state = ledger == null ? tracked.state.withPlan(plan) : tracked.state.withPlan(plan, ledger);
            }
            return Future.join(removed.stream()
                            .map(name -> Objects.requireNonNull(clusters.remove(name))
                                    .close())
                            .toList())
                    .mapEmpty();
        });
    }

    private boolean isStoreDown(WatchPlan plan) {
        String store = Stores.of(plan);
        ComponentHealth service = store == null ? null : components.get(store + "/service");
        return service != null && Service.isFailure(service.reason());
    }

    /** Timestamps from before a jump of the wall clock cannot be compared with later ones. */
    private void resetOnClockJump(Instant now) {
        AgentDoubt doubt = jumps.observe(now, clock.nanos());
        if (doubt != null && doubt.clockJumped() && doubt.lostMillis() >= PauseDetector.JUMP.toMillis()) {
            // The reading that reveals the jump completed slightly before now.
            lastJump = now.minus(PauseDetector.JUMP);
            clusters.values().forEach(tracked -> tracked.state = tracked.state.afterClockJump());
        }
    }

    private final class Tracked {

        private final RoundPublisher rounds;
        private final ServingPublisher serving = new ServingPublisher(vertx.eventBus());
        private final MessageConsumer<MemberReading> readings;
        private ClusterState state;
        private ServiceFindings findings = ServiceFindings.NONE;

        Tracked(WatchPlan plan) {
            state = ClusterState.initial(plan, droppedVoters.apply(plan));
            rounds = new RoundPublisher(
                    Timers.of(vertx), clock, LocalChannel.states(plan.watched()).publisher(vertx.eventBus()));
            readings = vertx.eventBus()
                    .localConsumer(Addresses.reading(plan.watched()), message -> accept(message.body()));
        }

        Future<Void> close() {
            rounds.flush();
            return readings.unregister();
        }

        private void accept(MemberReading reading) {
            Instant now = clock.wall();
            resetOnClockJump(now);
            Instant at = reading.answeredAt();
            if (state.member(reading.member()) != null
                    && at.isAfter(lastJump)
                    && at.isBefore(now.plus(PauseDetector.JUMP))) {
                ClusterState before = state;
                state = before.with(
                        reading,
                        approvals.getOrDefault(before.plan().watched(), List.of()),
                        findings.withStoreDown(isStoreDown(before.plan())),
                        windows);
                rounds.accept(before, state);
                serving.accept(before, state);
            }
        }
    }
}
