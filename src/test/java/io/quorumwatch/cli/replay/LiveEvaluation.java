package io.quorumwatch.cli.replay;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.health.AgentIdentity;
import io.quorumwatch.health.ClusterSnapshots;
import io.quorumwatch.health.HealthAggregator;
import io.quorumwatch.health.HealthSnapshot;
import io.quorumwatch.incident.IncidentBoard;
import io.quorumwatch.incident.IncidentTracker;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.internal.time.OnContext;
import io.quorumwatch.internal.time.Timers;
import io.quorumwatch.internal.time.VirtualTime;
import io.quorumwatch.profile.concern.ConcernRules;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.watcher.Watchers;
import io.vertx.core.Context;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.EventBus;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeoutException;

/** The live agent's evaluating verticles on a real event bus, with virtual timers so that the results are deterministic. */
final class LiveEvaluation implements AutoCloseable {

    private static final Duration STEP = Duration.ofMillis(25);

    /** More than the longest chain of messages: reading, state, update, table, universe update, table, incident, health. */
    private static final int BUS_HOPS = 10;

    private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    private final Context context = vertx.getOrCreateContext();
    private final VirtualTime time = new VirtualTime();
    private final List<Timers.Pending> timers = new ArrayList<>();
    private final HealthSnapshot snapshot;
    private final WatchPlan plan;
    private final Replayed results;

    LiveEvaluation(WatchPlan plan, Instant start) {
        this.plan = plan;
        time.moveWall(Duration.between(time.wall(), start));
        snapshot = new HealthSnapshot(start);
        results = new Replayed(start, new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), List.of());
    }

    /** Publishes the readings at their own times and returns everything that the verticles reported. */
    Replayed evaluate(List<MemberReading> readings) throws Exception {
        start();
        for (MemberReading reading : readings) {
            run(() -> advanceTo(reading.answeredAt()).compose(arrived -> {
                vertx.eventBus().publish(Addresses.reading(plan.watched()), reading);
                return drain(BUS_HOPS);
            }));
        }
        run(() -> advanceTo(time.wall().plus(STEP)));
        return results;
    }

    /** Returns a list that collects every body published on the address from now on. */
    <T> List<T> subscribe(String address) throws TimeoutException {
        List<T> bodies = new ArrayList<>();
        run(() -> vertx.eventBus()
                .<T>localConsumer(address, message -> bodies.add(message.body()))
                .completion());
        return bodies;
    }

    /** Lets time pass without readings, and returns the time reached. */
    Instant idle(Duration duration) throws TimeoutException {
        run(() -> advanceTo(time.wall().plus(duration)));
        return time.wall();
    }

    private void start() throws Exception {
        Watchers watchers = new Watchers(time, ConcernRules.ALL, ConcernRules.universes(List.of()));
        HealthAggregator health = new HealthAggregator(
                new AgentIdentity("test", "", time.wall()), snapshot, new ClusterSnapshots(), time);
        IncidentTracker incidents = new IncidentTracker(new IncidentBoard(), snapshot::report, memory -> {}, time);
        List<Deployable> verticles = new ArrayList<>(List.of(health, incidents));
        verticles.addAll(watchers.verticles());
        for (Deployable deployable : verticles) {
            VerticleBase verticle = (VerticleBase) deployable;
            verticle.init(withVirtualTimers(), context);
            run(verticle::start);
        }
        run(() -> {
            EventBus bus = vertx.eventBus();
            bus.<Verdict>localConsumer(
                    Addresses.verdict(plan.watched()),
                    message -> results.verdicts().add(message.body()));
            bus.<Incident>localConsumer(
                    Addresses.INCIDENT, message -> results.incidents().add(message.body()));
            bus.<HealthReport>localConsumer(
                    Addresses.HEALTH, message -> results.health().add(HealthChange.of(message.body(), plan.watched())));
            List<WatchPlan> plans = List.of(plan);
            return Future.all(health.watch(plans), incidents.watch(plans), watchers.watch(plans, Map.of()));
        });
    }

    private Vertx withVirtualTimers() {
        return (Vertx) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                vertx.getClass().getInterfaces(),
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "setTimer" -> setTimer((Long) arguments[0], arguments[1]);
                    case "cancelTimer" -> {
                        timers.get(((Long) arguments[0]).intValue()).cancel();
                        yield true;
                    }
                    default -> method.invoke(vertx, arguments);
                });
    }

    @SuppressWarnings("unchecked")
    private long setTimer(long delayMillis, Object handler) {
        long id = timers.size();
        timers.add(time.after(delayMillis, () -> ((Handler<Long>) handler).handle(id)));
        return id;
    }

    private Future<Void> advanceTo(Instant target) {
        if (!time.wall().isBefore(target)) {
            return Future.succeededFuture();
        }
        time.advance(Duration.between(
                time.wall(), Instants.earlier(target, time.wall().plus(STEP))));
        return drain(BUS_HOPS).compose(drained -> advanceTo(target));
    }

    private Future<Void> drain(int hops) {
        return hops == 0 ? Future.succeededFuture() : OnContext.run(context, () -> drain(hops - 1));
    }

    private void run(Callable<Future<?>> work) throws TimeoutException {
        Promise<Void> done = Promise.promise();
        context.runOnContext(now -> {
            try {
                work.call().<Void>mapEmpty().onComplete(done);
            } catch (Exception e) {
                done.fail(e);
            }
        });
        Waiting.await(done.future());
    }

    @Override
    public void close() throws TimeoutException {
        Waiting.await(vertx.close());
    }
}
