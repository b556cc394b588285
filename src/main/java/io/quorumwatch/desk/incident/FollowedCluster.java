package io.quorumwatch.desk.incident;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.EventKind;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.ConditionSpec;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.desk.journal.ClusterMemory;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ClusterStates;
import io.quorumwatch.state.VerdictBatches;
import io.vertx.core.Future;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.MessageConsumer;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One cluster as the desk follows it: its ledger, and what feeds that from the bus. Used on the desk's context. */
final class FollowedCluster {

    private static final Logger logger = LoggerFactory.getLogger(FollowedCluster.class);

    private WatchPlan plan;
    private final int turn;
    private final Runnable urgent;
    private final IncidentBoard board;
    private final IncidentLedger ledger;
    private final MessageConsumer<ClusterState> readings;
    private final MessageConsumer<LogEvent> events;
    private final MessageConsumer<List<Verdict>> verdicts;
    private final Consumer<ClusterMemory> journal;
    private @Nullable ClusterMemory kept;
    private boolean faulty;
    private Instant blindSpotsAt = Instant.MIN;
    private @Nullable WatchPlan enabledFor;
    private boolean sharesUniverse;

    /**
     * @param urgent told when a judge says what should be reviewed at once
     * @param board receives the cluster's blind spots and the evidence of its open incident
     * @param journal given what must survive a restart, whenever that has changed
     */
    FollowedCluster(
            EventBus bus, WatchPlan plan, Runnable urgent, IncidentBoard board, Consumer<ClusterMemory> journal) {
        this.plan = plan;
        this.turn = IncidentDesk.turnOf(plan.watched());
        this.urgent = urgent;
        this.board = board;
        this.journal = journal;
        ledger = new IncidentLedger(plan);
        readings = ClusterStates.subscribe(bus, plan.watched(), this::hear);
        events = bus.localConsumer(Addresses.event(plan.watched()), event -> hear(event.body()));
        verdicts = VerdictBatches.subscribe(bus, plan.watched(), batch -> batch.forEach(this::hear));
    }

    private void hear(ClusterState state) {
        MemberReading reading = state.reading();
        boolean changed = ledger.hear(state);
        if (changed
                || Math.abs(reading.answeredAt().getEpochSecond() - blindSpotsAt.getEpochSecond())
                        >= IncidentLedger.TIME_TELLS.toSeconds()) {
            updateBlindSpots(reading.answeredAt());
        }
    }

    void updateBlindSpots(Instant now) {
        blindSpotsAt = now;
        board.updateBlindSpots(plan.watched(), ledger.blindSpots(now));
    }

    /** Drops the verdicts of conditions that are no longer evaluated. Does nothing unless the plan or the argument changed. */
    void retainEnabledConditions(boolean shared) {
        if (enabledFor == plan && sharesUniverse == shared) {
            return;
        }
        enabledFor = plan;
        sharesUniverse = shared;
        Set<ConditionSpec> enabled = new HashSet<>(plan.enabled());
        if (shared) {
            enabled.add(Condition.UNIVERSE_INCIDENT);
        }
        ledger.judges(enabled);
    }

    private void hear(LogEvent event) {
        ledger.hear(event);
        if (event.kind() == EventKind.LOG_FOLLOWED || event.kind() == EventKind.LOG_LOST) {
            updateBlindSpots(event.readAt());
        }
    }

    private void hear(Verdict verdict) {
        ledger.hear(verdict);
        if (ledger.isUrgent()) {
            urgent.run();
        }
    }

    WatchPlan plan() {
        return plan;
    }

    /** The turn in which its evidence is reviewed. */
    int turn() {
        return turn;
    }

    IncidentLedger ledger() {
        return ledger;
    }

    /** It has other members from now on; what is known of those that stay stays known. */
    void change(WatchPlan changed) {
        plan = changed;
        ledger.change(changed);
    }

    /** A fault of ours in one cluster's evidence must not cost the others their reviews, nor this one its later ones. */
    @Nullable
    Incident review(Instant now) {
        try {
            Incident news = ledger.review(now);
            remember(ledger.memory(now));
            Incident open = ledger.open();
            if (open != null) {
                board.update(open);
            }
            faulty = false;
            return news;
        } catch (RuntimeException fault) {
            if (!faulty) {
                logger.atError()
                        .addKeyValue("cluster_id", plan.watched())
                        .setCause(fault)
                        .log("review_faulty");
            }
            faulty = true;
            return null;
        }
    }

    /** Goes on where an agent before this one stopped. */
    void resume(ClusterMemory memory, Instant now) {
        ledger.resume(memory, now);
        kept = memory;
    }

    private void remember(ClusterMemory memory) {
        boolean known = kept == null ? memory.isEmpty() : memory.isAsGoodAs(kept);
        if (!known) {
            kept = memory;
            journal.accept(memory);
        }
    }

    /** When everything that is said from then on is heard. */
    Future<?> heard() {
        return Future.join(readings.completion(), events.completion(), verdicts.completion());
    }

    /** Listens no more. Whoever follows a cluster of this name later begins anew, and an agent after this one, too. */
    Future<?> leave() {
        board.updateBlindSpots(plan.watched(), List.of());
        if (kept != null && !kept.isEmpty()) {
            journal.accept(kept.emptied());
        }
        return Future.join(readings.unregister(), events.unregister(), verdicts.unregister());
    }
}
