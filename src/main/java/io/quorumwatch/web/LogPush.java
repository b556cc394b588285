package io.quorumwatch.web;

import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.Alarm;
import io.quorumwatch.internal.time.OnContext;
import io.quorumwatch.internal.time.Timers;
import io.quorumwatch.source.logs.LogIntake;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/**
 * One push. The request is read only as fast as the intake takes it: while that is full, nothing is read from the connection and TCP
 * makes the sender wait; when it stays full, the sender is told to come back. Answered when every line has been read.
 *
 * <p>A refusal says how many lines were taken before, since those must not be sent again.
 */
final class LogPush {

    /** How long a sender is kept waiting for room. */
    static final Duration PATIENCE = Duration.ofSeconds(2);

    /** The longest that one push may last. */
    static final Duration LONGEST = Duration.ofSeconds(60);

    private static final Duration BETWEEN_TRIES = Duration.ofMillis(5);

    private final Vertx vertx;
    private final AgentClock clock;
    private final HttpServerRequest request;
    private final LogIntake.Body body;
    private final Runnable over;
    private final LingeringRefusal refusals;
    private final Alarm again;
    private final Alarm deadline;
    private boolean full;
    private long fullSinceNanos;
    private long acceptedWhenFull;
    private boolean ended;
    private boolean answered;

    LogPush(Vertx vertx, AgentClock clock, HttpServerRequest request, LogIntake.Body body, Runnable over) {
        this.vertx = vertx;
        this.clock = clock;
        this.request = request;
        this.body = body;
        this.over = over;
        refusals = new LingeringRefusal(vertx, clock);
        Timers timers = Timers.of(vertx);
        again = new Alarm(timers, clock, this::advance);
        deadline = new Alarm(timers, clock, () -> refuse(408, "request timed out", "send smaller bodies"));
    }

    /** Begins to read the request, which is paused. */
    void start() {
        deadline.setIn(LONGEST);
        request.exceptionHandler(gone -> close());
        request.response().closeHandler(gone -> close());
        request.handler(this::piece);
        request.endHandler(end -> {
            ended = true;
            if (!answered) {
                body.end();
                advance();
            }
        });
        if ("100-continue".equalsIgnoreCase(request.getHeader(HttpHeaders.EXPECT))) {
            request.response().writeContinue();
        }
        request.resume();
    }

    private void piece(Buffer piece) {
        if (!answered) {
            request.pause();
            body.accept(piece.getBytes());
            advance();
        }
    }

    private void advance() {
        if (answered) {
            return;
        }
        switch (body.advance()) {
            case TAKEN -> {
                full = false;
                if (ended) {
                    finish();
                } else {
                    request.resume();
                }
            }
            case UNAVAILABLE -> unavailable();
            case FULL -> waitForRoom();
            case TOO_LARGE -> refuse(413, "the body is too large", "send at most 8 MiB (64 MiB uncompressed)");
            case NOT_GZIP -> refuse(400, "invalid gzip data", "compress the body with gzip or omit Content-Encoding");
        }
    }

    private void unavailable() {
        request.response().putHeader(HttpHeaders.RETRY_AFTER, "1");
        refuse(
                503,
                "no agent that watches this cluster is available",
                "wait one second and resend the lines that were not accepted");
    }

    private void waitForRoom() {
        long now = clock.nanos();
        if (!full || body.accepted() > acceptedWhenFull) {
            full = true;
            acceptedWhenFull = body.accepted();
            fullSinceNanos = now;
        }
        if (now - fullSinceNanos < PATIENCE.toNanos()) {
            again.setIn(BETWEEN_TRIES);
        } else {
            request.response().putHeader(HttpHeaders.RETRY_AFTER, "1");
            refuse(429, "the log queue is full", "wait one second and resend the lines that were not accepted");
        }
    }

    private void finish() {
        // Whoever reads the lines does so on another event loop, and says there that it has.
        OnContext.run(vertx.getOrCreateContext(), body::read).onComplete(read -> {
            if (answered) {
                return;
            }
            if (read.failed()) {
                refuse(503, "this log source was removed", "check that the member is still configured");
            } else {
                Map<String, Object> json =
                        new TreeMap<>(Map.of("accepted", body.accepted(), "dropped", body.dropped()));
                close();
                Answer.json(200, json, false).to(request);
            }
        });
    }

    private void refuse(int status, String error, String remedy) {
        Map<String, Object> json = new TreeMap<>(Map.of("accepted", body.accepted(), "error", error, "remedy", remedy));
        close();
        refusals.send(request, Answer.json(status, json, false));
    }

    private void close() {
        if (!answered) {
            answered = true;
            again.cancel();
            deadline.cancel();
            body.close();
            over.run();
        }
    }
}
