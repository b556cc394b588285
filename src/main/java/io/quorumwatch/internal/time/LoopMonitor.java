package io.quorumwatch.internal.time;

import io.quorumwatch.bus.AgentDoubt;
import io.quorumwatch.internal.VertxInternals;
import io.vertx.core.Context;
import io.vertx.core.shareddata.LocalMap;
import io.vertx.core.shareddata.Shareable;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Detects pauses and clock jumps on one event loop, and measures its lag. All subscribers on that loop share one timer and one {@link
 * PauseDetector}, which run for as long as there is a subscriber.
 *
 * <p>Each loop has its own monitor, because one loop can stall while the others run. Thread-safe.
 */
public final class LoopMonitor implements Shareable {

    /** The time between ticks while a request is open or the loop has recently lagged. */
    static final Duration PERIOD = Duration.ofMillis(100);

    /** The time between ticks otherwise. Other timers fire on multiples of it where they can, and so share the monitor's wake-up. */
    public static final Duration REST_PERIOD = Duration.ofMillis(500);

    private static final Object REGISTRY_LOCK = new Object();

    private record Key(Object eventLoop, AgentClock clock) implements Shareable {}

    private final AgentClock clock;
    private final Context timerContext;
    private final LoopTicks ticks;
    private final AtomicLong lagNanos = new AtomicLong();
    private final PauseDetector detector = new PauseDetector(PERIOD);
    private final List<Subscription> subscriptions = new CopyOnWriteArrayList<>();

    private LoopMonitor(Context context, Timers timers, AgentClock clock) {
        this.clock = clock;
        // The timer must outlive the verticle that subscribed first.
        timerContext = VertxInternals.withoutDeployment(context);
        ticks = new LoopTicks(timers, clock, new TickListener());
    }

    /** Passes each pause and clock jump of the context's event loop to the listener, on that context. */
    public static Subscription onDoubt(
            Context context, Timers timers, AgentClock clock, Consumer<AgentDoubt> listener) {
        return subscribe(context, timers, clock, listener, late -> {});
    }

    /** The lag of the context's event loop. It stays 0 while nothing monitors that loop. */
    public static LagMeter lagOf(Context context, AgentClock clock) {
        LocalMap<Key, LoopMonitor> monitors = monitors(context);
        Key key = keyOf(context, clock);
        return new LagMeter() {
            @Override
            public long totalNanos() {
                LoopMonitor monitor = monitors.get(key);
                return monitor == null ? 0 : monitor.lagNanos.get();
            }

            @Override
            public Runnable openRequest() {
                LoopMonitor monitor = monitors.get(key);
                return monitor == null ? () -> {} : monitor.openRequest();
            }
        };
    }

    /** Records the delay of each tick on the context's event loop. */
    static Subscription recordLag(Context context, Timers timers, AgentClock clock, LoopLag lag) {
        return subscribe(context, timers, clock, doubt -> {}, lag::record);
    }

    private static Subscription subscribe(
            Context context, Timers timers, AgentClock clock, Consumer<AgentDoubt> doubts, Consumer<Duration> lag) {
        synchronized (REGISTRY_LOCK) {
            LoopMonitor monitor = monitors(context)
                    .computeIfAbsent(keyOf(context, clock), key -> new LoopMonitor(context, timers, clock));
            if (monitor.subscriptions.isEmpty()) {
                monitor.timerContext.runOnContext(unused -> monitor.ticks.start());
            }
            Subscription subscription = monitor.new Subscription(context, doubts, lag);
            monitor.subscriptions.add(subscription);
            return subscription;
        }
    }

    private static LocalMap<Key, LoopMonitor> monitors(Context context) {
        return context.owner().sharedData().getLocalMap("quorumwatch.loop-monitors");
    }

    private static Key keyOf(Context context, AgentClock clock) {
        return new Key(VertxInternals.eventLoop(context), clock);
    }

    private Runnable openRequest() {
        VertxInternals.emit(timerContext, ticks, LoopTicks::requestOpened);
        return () -> VertxInternals.emit(timerContext, ticks, LoopTicks::requestClosed);
    }

    private Instant observe() {
        Instant wall;
        AgentDoubt doubt;
        synchronized (detector) {
            wall = clock.wall();
            doubt = detector.observe(wall, clock.nanos());
        }
        if (doubt != null) {
            subscriptions.forEach(
                    subscription -> VertxInternals.emit(subscription.context, doubt, subscription.doubts::accept));
        }
        return wall;
    }

    private final class TickListener implements LoopTicks.Listener {

        @Override
        public void onScheduled(long dueNanos) {
            synchronized (detector) {
                detector.expectAt(dueNanos);
            }
        }

        @Override
        public void onTick(Duration late) {
            lagNanos.addAndGet(late.toNanos());
            var unused = observe();
        }

        @Override
        public void onSample(Duration late) {
            subscriptions.forEach(subscription -> subscription.lag.accept(late));
        }
    }

    /** Keeps the monitor running until it is closed. */
    public final class Subscription {

        private final Context context;
        private final Consumer<AgentDoubt> doubts;
        private final Consumer<Duration> lag;

        private Subscription(Context context, Consumer<AgentDoubt> doubts, Consumer<Duration> lag) {
            this.context = context;
            this.doubts = doubts;
            this.lag = lag;
        }

        /** Returns the wall time. If the caller is the first to run after a pause, the listeners are notified before this returns. */
        public Instant now() {
            return observe();
        }

        /** Idempotent. */
        public void close() {
            synchronized (REGISTRY_LOCK) {
                if (subscriptions.remove(this) && subscriptions.isEmpty()) {
                    monitors(context).remove(keyOf(context, clock));
                    timerContext.runOnContext(unused -> ticks.stop());
                }
            }
        }
    }
}
