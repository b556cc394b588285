package io.quorumwatch.web;

import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.Alarm;
import io.quorumwatch.internal.time.Timers;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import java.time.Duration;

/**
 * Refuses a request whose body is still coming. Closing at once would reset the connection, and the sender would lose the refusal with
 * it; so what comes is thrown away for a moment before.
 */
record LingeringRefusal(Vertx vertx, AgentClock clock) {

    private static final Duration LINGER = Duration.ofSeconds(1);

    /** Answers; of a request that has come as a whole, that is all, and its connection stays. */
    void send(HttpServerRequest request, Answer answer) {
        if (request.isEnded()) {
            answer.to(request);
            return;
        }
        Alarm hangUp =
                new Alarm(Timers.of(vertx), clock, () -> request.connection().close());
        request.exceptionHandler(gone -> hangUp.cancel());
        request.handler(unread -> {});
        request.endHandler(end -> {
            hangUp.cancel();
            request.connection().close();
        });
        request.response().headers().set(HttpHeaders.CONNECTION, HttpHeaders.CLOSE);
        hangUp.setIn(LINGER);
        answer.to(request);
        request.resume();
    }
}
