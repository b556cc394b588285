package io.quorumwatch.watcher.rule;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.AgentDoubt;
import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.internal.ErrorBarrier;
import io.quorumwatch.internal.VertxInternals;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.Alarm;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.internal.time.LoopMonitor;
import io.quorumwatch.internal.time.OnContext;
import io.quorumwatch.internal.time.PauseDetector;
import io.quorumwatch.internal.time.PollLoop;
import io.quorumwatch.internal.time.Timers;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.channel.LocalChannel;
import io.quorumwatch.state.verdict.VerdictUpdate;
import io.quorumwatch.state.verdict.WatcherHeartbeat;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.MessageConsumer;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The verticle around the rules of one concern, for all clusters. It passes states and log events from the event bus to each cluster's
 * {@link ConcernEvaluator}, and wakes it at its next deadline. Every 5 s it sends one heartbeat for all quiet clusters, and one for each
 * other. Without a cluster that has a condition of this concern, it sets no timer.
 *
 * <p>States arrive on {@link LocalChannel#states}, and verdicts leave for the health aggregator on {@link LocalChannel#UPDATES}.
 */
public abstract class ConcernWatcher extends VerticleBase {

    /** Clusters evaluated before other work gets its turn on the event loop. */
    private static final int BATCH_SIZE = 256;

    private static final Duration FIRST_HEARTBEAT = Duration.ofSeconds(1);

    private static final String EVALUATION = "condition evaluation";

    private final AgentClock clock;
    private Function<WatchPlan, ProfileRules> rules;
    private final Map<String, WatchedCluster> clusters = new HashMap<>();
    private final DeadlineQueue deadlines = new DeadlineQueue();
    /** Every watched cluster, including those that have no condition of this concern. */
    private Map<String, WatchPlan> plans = Map.of();

    private ErrorBarrier barrier;
    private Consumer<VerdictUpdate> updates = update -> {};

    /** What stood in clusters that will be judged anew, by an agent before this one or by other rules, and when that was. */
    private Map<String, List<Verdict>> stood = Map.of();

    private Instant seenUntil = Instant.MIN;

    /** When the wall clock was moved last. */
    private Instant comparableFrom = Instant.MIN;

    private Instant evaluatedAt = Instant.EPOCH;

    private Consumer<WatcherHeartbeat> alive = heartbeat -> {};
    private @Nullable PollLoop heartbeats;
    private LoopMonitor.@Nullable Subscription pauses;
    private @Nullable MessageConsumer<AgentDoubt> doubts;

    /**
     * @param clock the time of deadlines and heartbeats; readings bring their own
     * @param rules makes the rules of this concern for one cluster
     */
    protected ConcernWatcher(AgentClock clock, Function<WatchPlan, ProfileRules> rules) {
        this.clock = clock;
        this.rules = rules;
        barrier = new ErrorBarrier(clock::nanos);
    }

    /** For the agent's own use: reports internal errors to its barrier, instead of only logging them. Call it before deployment. */
    public final void useBarrier(ErrorBarrier shared) {
        barrier = shared;
    }

    /** For the agent's own use: also evaluates these stateless rules, if they are of this watcher's concern. Call it before deployment. */
    public final void include(ConcernRule shared) {
        Function<WatchPlan, ProfileRules> own = rules;
        rules = plan -> {
            ProfileRules fresh = own.apply(plan);
            return fresh.concern() == shared.concern() ? fresh.plus(shared) : fresh;
        };
    }

    /** New rules of this watcher's concern, the same that it evaluates itself. */
    public final ProfileRules newRulesFor(WatchPlan plan) {
        return rules.apply(plan);
    }

    @Override
    public final Future<?> start() {
        updates = LocalChannel.UPDATES.publisher(vertx.eventBus());
        alive = LocalChannel.HEARTBEATS.publisher(vertx.eventBus());
        deadlines.start(Timers.of(vertx), clock, this::ring);
        doubts = vertx.eventBus().localConsumer(Addresses.DOUBT, message -> doubt(message.body()));
        return doubts.completion();
    }

    @Override
    public final Future<?> stop() {
        deadlines.stop();
        List<Future<Void>> closing = new ArrayList<>();
        clusters.values().forEach(watched -> closing.add(watched.unregister()));
        clusters.clear();
        updateTimers();
        if (doubts != null) {
            closing.add(doubts.unregister());
        }
        return Future.join(closing);
    }

    /**
     * Judges these clusters from now on; those whose plan object is the same go on undisturbed, and those whose plan differs in members
     * and holds only go on with what they know. May be called from any thread.
     */
    public final Future<Void> watch(List<WatchPlan> newPlans) {
        return OnContext.run(context, () -> change(newPlans));
    }

    /**
     * The next {@link #watch} goes on from here where it judges a cluster anew: after an agent that has stopped, or by other rules. May be
     * called from any thread.
     *
     * @param standing what was true then, by cluster
     * @param until when these clusters were looked at last
     */
    public final Future<Void> resume(Map<String, List<Verdict>> standing, Instant until) {
        return OnContext.run(context, () -> {
            stood = standing;
            seenUntil = until;
            return Future.succeededFuture();
        });
    }

    private Future<Void> change(List<WatchPlan> newPlans) {
        Map<String, WatchPlan> before = new HashMap<>(plans);
        plans = newPlans.stream().collect(Collectors.toMap(WatchPlan::watched, plan -> plan, (first, second) -> first));
        List<Future<Void>> leaving = new ArrayList<>();
        List<WatchedCluster> added = new ArrayList<>();
        for (WatchPlan plan : newPlans) {
            if (before.remove(plan.watched()) == plan) {
                continue;
            }
            WatchedCluster present = clusters.get(plan.watched());
            if (present != null && present.judge().plan().canGoOnBy(plan)) {
                Instant now = now();
                present.evaluator().report(present.judge().change(plan, now), now);
                deadlines.update(present, now);
            } else {
                leaving.add(remove(plan.watched(), stood.containsKey(plan.watched()) ? plan : null));
                add(plan).ifPresent(added::add);
            }
        }
        before.keySet().forEach(name -> leaving.add(remove(name, null)));
        stood = newPlans.isEmpty() ? stood : Map.of();
        if (heartbeats != null && !added.isEmpty()) {
            var unused = Alarm.after(Timers.of(vertx), clock, FIRST_HEARTBEAT)
                    .compose(due -> evaluateInBatches(added.iterator(), ConcernEvaluator::heartbeat));
        }
        updateTimers();
        return Future.join(leaving).mapEmpty();
    }

    private void updateTimers() {
        if (pauses == null && !clusters.isEmpty()) {
            pauses = LoopMonitor.onDoubt(context, Timers.of(vertx), clock, this::loopPaused);
            evaluatedAt = clock.wall();
            String concern =
                    clusters.values().iterator().next().judge().concern().word();
            heartbeats = new PollLoop(Timers.of(vertx), clock, ConcernJudge.HEARTBEAT, tick -> heartbeat());
            // An immediate first heartbeat would evaluate only a part of the first round of scrapes.
            Duration phase = PollLoop.phaseOf(concern, ConcernJudge.HEARTBEAT)
                    .truncatedTo(ChronoUnit.SECONDS)
                    .plus(LoopMonitor.REST_PERIOD);
            heartbeats.start(phase, LoopMonitor.REST_PERIOD);
        } else if (pauses != null && heartbeats != null && clusters.isEmpty()) {
            pauses.close();
            pauses = null;
            heartbeats.stop();
            heartbeats = null;
        }
    }

    /** The heartbeat names only clusters that were evaluated, so one whose evaluation throws turns stale like that of a stopped watcher. */
    private Future<Void> heartbeat() {
        Iterator<WatchedCluster> all = List.copyOf(clusters.values()).iterator();
        Map<Concern, Set<String>> quiet = new EnumMap<>(Concern.class);
        return evaluateInBatches(all, (evaluator, now) -> {
                    Set<String> names = quiet.computeIfAbsent(evaluator.judge().concern(), concern -> new HashSet<>());
                    if (evaluator.heartbeatUnlessQuiet(now)) {
                        names.add(evaluator.judge().plan().watched());
                    }
                })
                .onSuccess(done ->
                        quiet.forEach((concern, names) -> alive.accept(new WatcherHeartbeat(concern, now(), names))));
    }

    private Optional<WatchedCluster> add(WatchPlan plan) {
        ProfileRules fresh = rules.apply(plan);
        if (plan.concerns().contains(fresh.concern())) {
            ConcernJudge judge = new ConcernJudge(plan, fresh, barrier.forCluster(plan.watched()));
            WatchedCluster watched = listen(plan, judge);
            List<Verdict> standing = stood.get(plan.watched());
            if (standing != null) {
                watched.evaluator().resume(standing, seenUntil, clock.wall());
            }
            clusters.put(plan.watched(), watched);
            return Optional.of(watched);
        }
        return Optional.empty();
    }

    private Future<Void> remove(String cluster, @Nullable WatchPlan successor) {
        WatchedCluster watched = clusters.remove(cluster);
        if (watched == null) {
            return Future.succeededFuture();
        }
        deadlines.remove(watched);
        Instant now = clock.wall();
        watched.evaluator().report(watched.judge().leave(successor, now), now);
        return watched.unregister();
    }

    private WatchedCluster listen(WatchPlan plan, ConcernJudge judge) {
        EventBus bus = vertx.eventBus();
        String name = plan.watched();
        WatchedCluster watched =
                new WatchedCluster(new ConcernEvaluator(judge, clock.nanos(), updates).afterFirstRound());
        watched.keep(LocalChannel.states(name)
                .subscribe(bus, round -> round.states().forEach(state -> read(name, state))));
        if (judge.hearsEvents()) {
            watched.keep(bus.<LogEvent>localConsumer(Addresses.event(name), message -> hear(name, message.body())));
        }
        return watched;
    }

    private void read(String cluster, ClusterState state) {
        Instant answeredAt = state.reading().answeredAt();
        WatchedCluster watched = clusters.get(cluster);
        Instant wall = now();
        if (watched == null || !isComparable(answeredAt, wall)) {
            return;
        }
        // A reading is a little older than the clock when it has waited for this loop, but never younger.
        Instant now = Instants.later(wall, answeredAt);
        run(watched, (evaluator, at) -> evaluator.accept(state, at, clock.nanos()), now);
    }

    private void hear(String cluster, LogEvent event) {
        WatchedCluster watched = clusters.get(cluster);
        if (watched != null) {
            run(watched, (evaluator, at) -> evaluator.accept(event, at, clock.nanos()), now());
        }
    }

    /** Whether it came after the wall clock was moved last. */
    private boolean isComparable(Instant answeredAt, Instant wall) {
        return !answeredAt.isBefore(comparableFrom) && answeredAt.isBefore(wall.plus(PauseDetector.JUMP));
    }

    /** The wall time, after any pause has been applied: a pending period must not run out while the agent was not running. */
    private Instant now() {
        evaluatedAt = pauses == null ? clock.wall() : pauses.now();
        return evaluatedAt;
    }

    /** This event loop was paused or saw the clock jump. It may run before {@link Addresses#DOUBT} reports that. */
    private void loopPaused(AgentDoubt doubt) {
        boolean startsOver = doubt.clockJumped() && doubt.lostMillis() >= PauseDetector.JUMP.toMillis();
        comparableFrom = startsOver ? doubt.at() : comparableFrom;
        for (WatchedCluster watched : clusters.values()) {
            watched.judge().doubt(doubt);
            if (startsOver) {
                watched.judge().startOver(rules.apply(watched.judge().plan()), evaluatedAt, doubt.at());
            }
        }
        evaluatedAt = doubt.at();
    }

    /** Asks those whose time has come, then waits for the next. */
    private void ring() {
        Instant now = now();
        deadlines.drain(now, BATCH_SIZE, watched -> run(watched, ConcernEvaluator::evaluate, now));
    }

    private void doubt(AgentDoubt doubt) {
        var unusedTime = now();
        clusters.values().forEach(watched -> watched.judge().doubt(doubt));
        var unused = evaluateInBatches(List.copyOf(clusters.values()).iterator(), ConcernEvaluator::evaluate);
    }

    /** Each batch waits until the previous one was delivered, so that an overloaded agent does not queue verdicts without bound. */
    private Future<Void> evaluateInBatches(
            Iterator<WatchedCluster> due, BiConsumer<ConcernEvaluator, Instant> evaluation) {
        Instant now = now();
        if (!due.hasNext()) {
            return Future.succeededFuture();
        }
        for (int i = 0; i < BATCH_SIZE && due.hasNext(); i++) {
            WatchedCluster watched = due.next();
            if (watched.equals(clusters.get(watched.name()))) {
                run(watched, evaluation, now);
            }
        }
        return VertxInternals.eventLoopsDrained(vertx).compose(delivered -> evaluateInBatches(due, evaluation));
    }

    /** A cluster whose evaluation throws outside its rules reports nothing, so its health turns stale and the agent's heartbeat stops. */
    private void run(WatchedCluster watched, BiConsumer<ConcernEvaluator, Instant> evaluation, Instant now) {
        barrier.forCluster(watched.name()).run(EVALUATION, () -> evaluation.accept(watched.evaluator(), now));
        deadlines.update(watched, now);
    }
}
