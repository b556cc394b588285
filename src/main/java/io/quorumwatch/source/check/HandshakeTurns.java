package io.quorumwatch.source.check;

import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.SystemClock;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the TLS handshakes that an agent has in flight. Each takes its CPU time, so a starved agent that started them all would finish none
 * in time, and each timeout would cause another handshake.
 *
 * <p>A few turns are always available. More are granted only while the event loops keep up, because then the holders merely wait for the
 * network, as they do when members are frozen or their hosts are gone. Thread-safe.
 */
public final class HandshakeTurns {

    /** Grants every turn at once. */
    public static final HandshakeTurns UNLIMITED = new HandshakeTurns(
            Integer.MAX_VALUE, new SystemClock(), () -> Duration.ZERO, delay -> Future.succeededFuture());

    static final int ALWAYS_AVAILABLE = 4;
    static final int BATCH_SIZE = 8;
    static final int MAX_IN_FLIGHT = 256;
    static final Duration INTERVAL = Duration.ofMillis(20);

    /** A handshake that has taken this long waits for its server, and gives up its turn. */
    static final Duration MAX_HOLD = Duration.ofSeconds(1);

    private static final Duration MAX_BACKLOG = Duration.ofMillis(25);

    /** Scrapes go first, because their connections last. */
    public enum Purpose {
        SCRAPE,
        CHECK
    }

    private final int alwaysAvailable;
    private final AgentClock clock;
    private final Supplier<Duration> backlog;
    private final Function<Duration, Future<Void>> delay;
    private final Set<Turn> waitingScrapes = new LinkedHashSet<>();
    private final Set<Turn> waitingChecks = new LinkedHashSet<>();
    private final Set<Turn> holders = new LinkedHashSet<>();
    private boolean polling;

    /** {@code delay} returns a future that completes after the given time. It may be called from any thread. */
    public HandshakeTurns(AgentClock clock, Supplier<Duration> backlog, Function<Duration, Future<Void>> delay) {
        this(ALWAYS_AVAILABLE, clock, backlog, delay);
    }

    private HandshakeTurns(
            int alwaysAvailable, AgentClock clock, Supplier<Duration> backlog, Function<Duration, Future<Void>> delay) {
        this.alwaysAvailable = alwaysAvailable;
        this.clock = clock;
        this.backlog = backlog;
        this.delay = delay;
    }

    /** Asks for a turn. The caller must {@linkplain Turn#end end} it, and has one at a time, which bounds the queue. */
    public synchronized Turn take(Purpose purpose) {
        Turn turn = new Turn();
        (purpose == Purpose.SCRAPE ? waitingScrapes : waitingChecks).add(turn);
        grantUpTo(alwaysAvailable, turn);
        pollLater();
        return turn;
    }

    /** Returns how long the oldest request for a turn has waited. */
    public synchronized Duration longestWait() {
        return Stream.of(waitingScrapes, waitingChecks)
                .flatMap(waiting -> waiting.stream().limit(1))
                .map(turn -> Duration.ofNanos(clock.nanos() - turn.sinceNanos))
                .reduce(Duration.ZERO, (one, other) -> one.compareTo(other) > 0 ? one : other);
    }

    private boolean isAwaited() {
        return !waitingScrapes.isEmpty() || !waitingChecks.isEmpty();
    }

    private void pollLater() {
        if (!polling && isAwaited()) {
            polling = true;
            var unused = delay.apply(INTERVAL).onComplete(elapsed -> poll());
        }
    }

    private synchronized void poll() {
        polling = false;
        holders.removeIf(turn -> clock.nanos() - turn.sinceNanos >= MAX_HOLD.toNanos());
        boolean keepsUp = backlog.get().compareTo(MAX_BACKLOG) <= 0;
        grantUpTo(keepsUp ? Math.min(MAX_IN_FLIGHT, holders.size() + BATCH_SIZE) : alwaysAvailable, null);
        pollLater();
    }

    /** {@code asking} is the turn that the current thread is asking for, if any. */
    private void grantUpTo(int limit, @Nullable Turn asking) {
        while (holders.size() < limit && isAwaited()) {
            Set<Turn> waiting = waitingScrapes.isEmpty() ? waitingChecks : waitingScrapes;
            Turn turn = waiting.iterator().next();
            waiting.remove(turn);
            turn.sinceNanos = clock.nanos();
            holders.add(turn);
            if (turn.equals(asking) || turn.caller == null) {
                turn.granted.tryComplete();
            } else {
                turn.caller.runOnContext(ignored -> turn.granted.tryComplete());
            }
        }
    }

    /** The right to one handshake. */
    public final class Turn {

        private final @Nullable Context caller = Vertx.currentContext();
        private final Promise<Void> granted = Promise.promise();

        /** Since when it has been waiting, or has been held. */
        private long sinceNanos = clock.nanos();

        private Turn() {}

        /** Completes on the context that has asked for the turn. */
        public Future<Void> granted() {
            return granted.future();
        }

        /** Gives the turn up. If it is still awaited, {@link #granted} completes now, so that an urgent request goes ahead without it. */
        public void end() {
            synchronized (HandshakeTurns.this) {
                waitingScrapes.remove(this);
                waitingChecks.remove(this);
                holders.remove(this);
                grantUpTo(alwaysAvailable, null);
            }
            granted.tryComplete();
        }
    }
}
