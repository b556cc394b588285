package io.quorumwatch.source.check;

import io.quorumwatch.client.Endpoint;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.Alarm;
import io.quorumwatch.internal.time.Deadline;
import io.quorumwatch.internal.time.LagMeter;
import io.quorumwatch.internal.time.OwnTimeouts;
import io.quorumwatch.internal.time.Timers;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Repeats one probe or client check of one member, and enforces its deadline. Runs never overlap. A paused or overloaded agent postpones
 * deadlines and periodic runs, but only for a while: to ignore a timeout would hide a hung server. Used from one event loop only.
 */
public final class Runner {

    /** A failure is checked again this soon, so that a single one does not outlast a condition's pending period. */
    public static final Duration RETRY_DELAY = Duration.ofSeconds(2);

    /** With this much delay in the agent's own event loops, round trips may time out through no fault of the member. */
    public static final Duration MAX_LAG = Duration.ofMillis(250);

    /** Each is a second long. */
    public static final int MAX_POSTPONEMENTS = Deadline.MAX_EXTENSIONS;

    private static final Duration MIN_SPACING = Duration.ofSeconds(1);

    /**
     * How an agent makes its requests.
     *
     * @param timeout applies to each response of a run
     * @param lag see {@link OwnTimeouts}
     */
    public record Settings(
            Timers timers,
            AgentClock clock,
            Duration timeout,
            BooleanSupplier overloaded,
            LagMeter lag,
            HandshakeTurns handshakes) {

        /** For a caller that neither measures its lag nor bounds its handshakes. */
        public Settings(Timers timers, AgentClock clock, Duration timeout, BooleanSupplier overloaded) {
            this(timers, clock, timeout, overloaded, () -> 0, HandshakeTurns.UNLIMITED);
        }

        public Settings withTimeout(Duration other) {
            return new Settings(timers, clock, other, overloaded, lag, handshakes);
        }

        public Settings withLoad(LagMeter meter, HandshakeTurns turns) {
            return new Settings(timers, clock, timeout, overloaded, meter, turns);
        }

        /** Only a connection with TLS waits for a turn. */
        public Settings forEndpoint(Endpoint endpoint) {
            return endpoint.tls() ? this : withLoad(lag, HandshakeTurns.UNLIMITED);
        }
    }

    private final Settings settings;
    private final Function<Run, Future<Duration>> task;

    /** The deadline of the current run, or else the start of the next periodic one. */
    private final Deadline timer;

    /** A requested run is never postponed. */
    private final Alarm requestedStart;

    private final OwnTimeouts ownTimeouts;

    /** From the wait for a run until its first response. */
    private HandshakeTurns.@Nullable Turn turn;

    private boolean urgent;
    private @Nullable Run running;
    private @Nullable Promise<Void> requested;
    private long startedNanos;
    private boolean stopped;

    /** The task does its work in {@link Run#limit}, and returns the delay until the next run. */
    public Runner(Settings settings, Function<Run, Future<Duration>> task) {
        this.settings = settings;
        this.task = task;
        Deadline.Grace grace = new Deadline.Grace(MAX_LAG, Duration.ofSeconds(1), settings.overloaded());
        timer = new Deadline(settings.timers(), settings.clock(), grace, this::onTimer);
        requestedStart = new Alarm(settings.timers(), settings.clock(), this::start);
        ownTimeouts = new OwnTimeouts(settings.clock(), settings.lag());
        startedNanos = settings.clock().nanos() - MIN_SPACING.toNanos();
    }

    /** Does the work once, with a deadline. May be called from any thread. */
    public static <T extends @Nullable Object> Future<T> once(
            Vertx vertx, Settings settings, Function<Run, Future<T>> work) {
        Promise<T> result = Promise.promise();
        vertx.runOnContext(ignored -> {
            Runner runner =
                    new Runner(settings, run -> work.apply(run).andThen(result).map(RETRY_DELAY));
            runner.runSoon().onComplete(ended -> runner.stop());
        });
        return result.future();
    }

    /** Schedules the next periodic run, unless one is running or requested. */
    public void startIn(Duration delay) {
        scheduleNext(delay);
    }

    /** Completes when a run that starts after this call has ended. Concurrent callers share it. */
    public Future<Void> runSoon() {
        Promise<Void> promise = requested == null ? Promise.promise() : requested;
        requested = promise;
        scheduleNext(Duration.ZERO);
        return promise.future();
    }

    /** Like {@link #runSoon}, for restart advice. That run waits for no handshake's turn, and its timeout always counts. */
    public Future<Void> runUrgently() {
        urgent = true;
        Future<Void> ended = runSoon();
        if (running == null) {
            endTurn();
        }
        return ended;
    }

    /** Whether a caller of {@link #runSoon} waits for the next run. */
    public boolean isRequested() {
        return requested != null;
    }

    /** Closes the connections of the current run, whose task gets no result. */
    public void stop() {
        stopped = true;
        timer.cancel();
        requestedStart.cancel();
        endTurn();
        if (running != null) {
            running.end();
        }
        if (requested != null) {
            requested.tryComplete();
        }
    }

    private void scheduleNext(Duration delay) {
        if (running != null || turn != null || stopped) {
            return;
        }
        if (requested == null) {
            timer.setIn(delay);
        } else {
            timer.cancel();
            requestedStart.setIn(MIN_SPACING.minusNanos(settings.clock().nanos() - startedNanos));
        }
    }

    private void onTimer() {
        if (running != null) {
            running.deadline.tryFail(new TimeoutException());
        } else {
            start();
        }
    }

    private void start() {
        if (urgent || settings.handshakes().equals(HandshakeTurns.UNLIMITED)) {
            run();
        } else {
            turn = settings.handshakes().take(HandshakeTurns.Purpose.CHECK);
            var unused = turn.granted().onSuccess(granted -> run());
        }
    }

    private void endTurn() {
        HandshakeTurns.Turn ending = turn;
        turn = null;
        if (ending != null) {
            ending.end();
        }
    }

    private void run() {
        if (stopped) {
            return;
        }
        Run run = new Run(requested, urgent);
        running = run;
        requested = null;
        urgent = false;
        startedNanos = settings.clock().nanos();
        ownTimeouts.onStart();
        timer.setIn(settings.timeout());
        var unused = task.apply(run).onComplete(delay -> {
            ownTimeouts.onEnd();
            endTurn();
            running = null;
            scheduleNext(delay.succeeded() ? delay.result() : RETRY_DELAY);
            run.end();
        });
    }

    /** One run of the task. */
    public final class Run {

        private final Instant startedAt = settings.clock().wall();
        private final Promise<Void> deadline = Promise.promise();
        private final boolean requested;
        private final boolean urgent;
        private final Promise<Void> ended;

        private Run(@Nullable Promise<Void> request, boolean urgent) {
            this.urgent = urgent;
            requested = request != null;
            ended = request == null ? Promise.promise() : request;
        }

        public Instant startedAt() {
            return startedAt;
        }

        /** Whether a caller of {@link #runSoon} waits for it. */
        public boolean isRequested() {
            return requested;
        }

        /** The result of the work, or a {@link TimeoutException} at the deadline. */
        public <T> Future<T> limit(Supplier<Future<T>> work) {
            Promise<T> result = Promise.promise();
            deadline.future().onFailure(result::tryFail);
            var unused = Future.succeededFuture().compose(started -> work.get()).onComplete(done -> {
                if (!isOver()) {
                    result.handle(done);
                }
            });
            return result.future();
        }

        /** Call once with the result. Returns whether it is the agent's own timeout, which must be discarded. */
        public boolean isOwnTimeout(boolean timedOut) {
            return ownTimeouts.excuses(timedOut, () -> urgent);
        }

        double seconds() {
            return (settings.clock().nanos() - startedNanos) / 1e9;
        }

        /** Starts the deadline of the next response. */
        void onResponse() {
            if (!isOver()) {
                endTurn();
                timer.setIn(settings.timeout());
            }
        }

        /** Registers the closing of a connection. It runs at once if the run has ended. */
        void onEnd(Runnable close) {
            ended.future().onComplete(ignored -> close.run());
        }

        boolean isOver() {
            return ended.future().isComplete() || deadline.future().isComplete();
        }

        private void end() {
            ended.tryComplete();
        }
    }
}
