package io.quorumwatch.source.scrape;

import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.Alarm;
import io.quorumwatch.internal.time.Timers;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;

/**
 * Starts clusters in order, as fast as the event loops finish their first scrapes. Code that was just loaded is slow, and an agent that
 * falls behind could take its own delay for that of the members. Used once, on one event loop.
 */
final class StartQueue {

    static final int BATCH_SIZE = 8;
    static final Duration INTERVAL = Duration.ofMillis(20);

    /** Enough queued work to keep the CPUs busy, and far less than makes a request time out. */
    static final Duration MAX_BACKLOG = Duration.ofMillis(100);

    /** An agent that stays behind still starts a share of its clusters this often, so that all run within a minute. */
    static final Duration MAX_WAIT = Duration.ofSeconds(1);

    private static final int SHARES = 50;

    private final AgentClock clock;
    private final Supplier<Duration> backlog;
    private final Alarm next;
    private final Deque<Supplier<Future<Void>>> waiting = new ArrayDeque<>();
    private final List<Future<Void>> started = new ArrayList<>();
    private final Promise<Void> done = Promise.promise();
    private volatile boolean pacing;
    private long batchStartedNanos;

    StartQueue(Timers timers, AgentClock clock, Supplier<Duration> backlog) {
        this.clock = clock;
        this.backlog = backlog;
        next = new Alarm(timers, clock, this::startNext);
    }

    /** Completes when the last start is complete, and fails if any has failed. */
    Future<Void> run(Collection<Supplier<Future<Void>>> starts) {
        waiting.addAll(starts);
        pacing = starts.size() > BATCH_SIZE;
        start(BATCH_SIZE);
        return done.future();
    }

    /** Whether clusters are waiting for their turn. May be called from any thread. */
    boolean isPacing() {
        return pacing;
    }

    void cancel() {
        next.cancel();
        waiting.clear();
        done.tryFail("cancelled");
    }

    private void startNext() {
        if (backlog.get().compareTo(MAX_BACKLOG) <= 0) {
            start(BATCH_SIZE);
        } else if (clock.nanos() - batchStartedNanos >= MAX_WAIT.toNanos()) {
            start(BATCH_SIZE + (started.size() + waiting.size()) / SHARES);
        } else {
            next.setIn(INTERVAL);
        }
    }

    private void start(int count) {
        batchStartedNanos = clock.nanos();
        for (int i = 0; i < count && !waiting.isEmpty(); i++) {
            started.add(waiting.remove().get());
        }
        if (waiting.isEmpty()) {
            pacing = false;
            Future.join(started).<Void>mapEmpty().onComplete(done);
        } else {
            next.setIn(INTERVAL);
        }
    }
}
