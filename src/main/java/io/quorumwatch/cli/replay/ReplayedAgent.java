package io.quorumwatch.cli.replay;

import io.quorumwatch.bus.AgentDoubt;
import io.quorumwatch.bus.BusMessage;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.StoredPosition;
import io.quorumwatch.catalogue.Stores;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.alerting.Maintenance;
import io.quorumwatch.health.AgentIdentity;
import io.quorumwatch.health.Aggregation;
import io.quorumwatch.health.ClusterSnapshot;
import io.quorumwatch.health.ClusterSnapshots;
import io.quorumwatch.health.HealthState;
import io.quorumwatch.incident.IncidentBoard;
import io.quorumwatch.incident.IncidentLifecycle;
import io.quorumwatch.incident.IncidentTracker;
import io.quorumwatch.incident.journal.ClusterMemory;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.profile.concern.ConcernRules;
import io.quorumwatch.restart.DcsHealth;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.channel.Approval;
import io.quorumwatch.state.data.DataLedger;
import io.quorumwatch.state.verdict.TableChange;
import io.quorumwatch.state.verdict.VerdictUpdate;
import io.quorumwatch.state.verdict.VerdictUpdate.Kind;
import io.quorumwatch.state.verdict.WaitResults;
import io.quorumwatch.watcher.CrossClusterEvaluator;
import io.quorumwatch.watcher.Watchers;
import io.quorumwatch.watcher.rule.ConcernEvaluator;
import io.quorumwatch.watcher.rule.ConcernJudge;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An agent's evaluation in virtual time. It has the same evaluators, aggregation and incident lifecycles as the verticles, and calls each in
 * turn where they use the event bus and timers.
 */
final class ReplayedAgent {

    /** Heartbeats are checked this often while nothing else happens. */
    private static final Duration IDLE_TICK = Duration.ofMillis(1500);

    /** Idle ticks stop after this long, so that a gap of months in a recording takes no time to replay. */
    private static final Duration MAX_IDLE = Duration.ofHours(1);

    /** Where the results go; advice and messages are computed only if they have a listener. */
    record Listeners(
            Consumer<? super BusMessage> messages,
            @Nullable Consumer<? super HealthChange> health,
            @Nullable Consumer<? super AdviceChange> advice,
            @Nullable Consumer<? super SentMessage> sent,
            Consumer<? super FoldChange> folds) {}

    private final Map<String, Cluster> clusters = new LinkedHashMap<>();
    private final IncidentBoard board = new IncidentBoard();
    private final Aggregation aggregation;
    private final CrossClusterEvaluator universes;
    private final Listeners listeners;
    private final Optional<ReplayedNotifier> notifier;
    private final Set<Cluster> changed = new LinkedHashSet<>();
    private List<Maintenance> windows = List.of();
    private Instant now;
    private Instant nextUniverseHeartbeat;

    private final class Cluster {
        final List<ConcernEvaluator> evaluators;
        final IncidentLifecycle incidents;
        final ChangeReporter reporter = new ChangeReporter(listeners);
        ClusterState state;
        Instant nextReview = Instant.MIN;

        Cluster(WatchPlan plan) {
            state = ClusterState.initial(plan);
            incidents = new IncidentLifecycle(plan);
            incidents.useOpenIncidents(board);
            evaluators = Watchers.rulesFor(plan, ConcernRules.ALL).stream()
                    .map(rules -> new ConcernEvaluator(
                                    new ConcernJudge(plan, rules), nanos(), ReplayedAgent.this::aggregate)
                            .afterFirstRound())
                    .toList();
        }
    }

    ReplayedAgent(List<WatchPlan> plans, List<Maintenance> windows, Listeners listeners, Instant start) {
        this.listeners = listeners;
        now = start;
        nextUniverseHeartbeat = start;
        aggregation =
                new Aggregation(new ClusterSnapshots(), new HealthState(new AgentIdentity("replay", "", start), start));
        aggregation.watch(plans, start);
        universes = ConcernRules.universes(plans);
        plans.forEach(plan -> clusters.put(plan.watched(), new Cluster(plan)));
        useWindows(windows);
        notifier =
                Optional.ofNullable(listeners.sent()).map(sent -> new ReplayedNotifier(start, sent, listeners.folds()));
        notifier.ifPresent(each -> each.watch(plans));
    }

    void useWindows(List<Maintenance> next) {
        windows = next;
        clusters.values().forEach(cluster -> cluster.incidents.useWindows(windows));
    }

    /** Continues from the state of an earlier agent. */
    void resume(ClusterMemory memory, @Nullable StoredPosition stored, Instant at) {
        Cluster cluster = cluster(memory.watched());
        cluster.state =
                cluster.state.withPlan(cluster.state.plan(), DataLedger.restored(stored, memory.standing(), at));
        cluster.evaluators.forEach(evaluator -> evaluator.resume(memory.standing(), memory.at(), at));
        cluster.incidents.restore(memory, at);
    }

    /** Remembers the latest incident that an earlier agent resolved. */
    void resume(Incident resolved) {
        cluster(resolved.watched()).incidents.restoreRecovery(resolved);
    }

    /** Applies plans that differ only in their members. */
    void change(List<WatchPlan> plans) {
        aggregation.watch(plans, now);
        notifier.ifPresent(each -> each.watch(plans));
        aggregate(Kind.CHANGES, universes.watch(plans, now));
        for (WatchPlan plan : plans) {
            Cluster cluster = cluster(plan.watched());
            cluster.state = cluster.state.withPlan(plan);
            cluster.incidents.reconfigure(plan);
            evaluate(cluster, each -> aggregate(Kind.CHANGES, each.judge().change(plan, now)));
        }
    }

    /** What survives a restart. */
    ClusterMemory memory(String cluster, Instant at) {
        return cluster(cluster).incidents.snapshot(at);
    }

    ClusterState state(String cluster) {
        return cluster(cluster).state;
    }

    void accept(MemberReading reading) {
        accept(reading, List.of());
    }

    void accept(MemberReading reading, List<Approval> approvals) {
        Cluster cluster = cluster(reading.watched());
        moveTo(Instants.later(now, reading.answeredAt()));
        WatchPlan plan = cluster.state.plan();
        boolean storeDown = Stores.of(plan) != null
                && DcsHealth.in(aggregation.health().report(now)).isStoreDown(plan);
        cluster.state = cluster.state.with(
                reading,
                approvals,
                snapshot(reading.watched()).serviceFindings().withStoreDown(storeDown),
                windows);
        aggregation.accept(cluster.state, now);
        boolean unused = cluster.incidents.accept(cluster.state);
        evaluate(cluster, evaluator -> evaluator.accept(cluster.state, now, nanos()));
    }

    void accept(LogEvent event) {
        Cluster cluster = cluster(event.watched());
        cluster.incidents.accept(event);
        evaluate(cluster, evaluator -> evaluator.accept(event, now, nanos()));
    }

    /** Reports a period in which the recorder was paused. */
    void pause(AgentDoubt pause) {
        for (Cluster cluster : clusters.values()) {
            cluster.evaluators.forEach(evaluator -> evaluator.judge().doubt(pause));
            cluster.incidents.skip(Duration.ofMillis(pause.lostMillis()));
        }
        aggregation.health().accept(pause);
    }

    /** Continues after a pause in which nothing was evaluated. */
    void resumeAfter(AgentDoubt pause) {
        aggregation.health().skip(now, pause.at());
        moveTo(pause.at());
        pause(pause);
    }

    Instant now() {
        return now;
    }

    HealthState health() {
        return aggregation.health();
    }

    /** Evaluates at every deadline before the given time. */
    void advanceTo(Instant time) {
        Instant idleUntil = now.plus(MAX_IDLE);
        for (Instant next = nextDeadline(idleUntil); next.isBefore(time); next = nextDeadline(idleUntil)) {
            moveTo(next);
            clusters.values().forEach(cluster -> evaluate(cluster, evaluator -> evaluator.evaluate(now)));
            aggregate(Kind.CHANGES, universes.tick(now));
            report();
        }
        moveTo(time);
    }

    /** Lets the notifier send what is due at the end of the recording. */
    void finish() {
        notifier.ifPresent(ReplayedNotifier::finish);
    }

    private void moveTo(Instant time) {
        now = time;
        notifier.ifPresent(each -> each.advanceTo(time));
    }

    private Instant nextDeadline(Instant idleUntil) {
        Instant next = Instants.earlier(
                universes.nextChange(now), now.isBefore(idleUntil) ? now.plus(IDLE_TICK) : Instant.MAX);
        for (Cluster cluster : clusters.values()) {
            for (ConcernEvaluator evaluator : cluster.evaluators) {
                next = Instants.earlier(next, evaluator.judge().nextChange(now));
            }
        }
        return next;
    }

    private void evaluate(Cluster cluster, Consumer<ConcernEvaluator> step) {
        changed.add(cluster);
        cluster.evaluators.forEach(step);
        for (ConcernEvaluator evaluator : cluster.evaluators) {
            if (evaluator.takeHeartbeat(nanos())) {
                evaluator.heartbeat(now);
            }
        }
        if (!now.isBefore(nextUniverseHeartbeat)) {
            nextUniverseHeartbeat = now.plus(ConcernJudge.HEARTBEAT);
            aggregate(Kind.COMPLETE, universes.heartbeat(now));
        }
        report();
    }

    private void aggregate(Kind kind, List<Verdict> verdicts) {
        VerdictUpdate.perCluster(kind, verdicts).forEach(this::aggregate);
    }

    private void aggregate(VerdictUpdate update) {
        TableChange change = Objects.requireNonNull(aggregation.accept(update, now));
        Cluster cluster = cluster(update.watched());
        List<Verdict> transitions = change.transitions();
        transitions.forEach(listeners.messages());
        if (!transitions.isEmpty()) {
            changed.add(cluster);
        }
        cluster.incidents.accept(change);
        aggregate(Kind.CHANGES, universes.accept(change));
    }

    /** Reports each changed cluster's health and then its incident, which depends on it. Incidents run on the tracker's schedule. */
    private void report() {
        for (Cluster cluster : changed) {
            String name = cluster.state.plan().watched();
            HealthReport health = aggregation.health().report(now);
            cluster.reporter.health(health, name);
            cluster.incidents.accept(health);
            boolean ticks = !now.isBefore(cluster.nextReview);
            cluster.nextReview = ticks ? now.plus(IncidentTracker.INTERVAL) : cluster.nextReview;
            if (cluster.incidents.isUrgent() || (ticks && cluster.incidents.isDue(now))) {
                Incident change = cluster.incidents.evaluate(now);
                notifier.ifPresent(each -> each.accept(waitResults(name)));
                Optional.ofNullable(change).ifPresent(this::publish);
            }
            cluster.reporter.advice(snapshot(name), health, cluster.incidents.open(), now);
        }
        changed.clear();
    }

    private void publish(Incident incident) {
        board.show(incident);
        listeners.messages().accept(incident);
        notifier.ifPresent(each -> each.accept(incident));
    }

    WaitResults waitResults(String cluster) {
        return cluster(cluster).incidents.waitResults();
    }

    ClusterSnapshots snapshots() {
        return aggregation.clusters();
    }

    ClusterSnapshot snapshot(String cluster) {
        return Objects.requireNonNull(aggregation.clusters().cluster(cluster));
    }

    private Cluster cluster(String name) {
        return Objects.requireNonNull(clusters.get(name));
    }

    /** Only differences are used, so an overflow does no harm. */
    private long nanos() {
        return now.toEpochMilli() * 1_000_000;
    }
}
