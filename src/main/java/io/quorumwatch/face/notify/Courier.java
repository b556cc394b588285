package io.quorumwatch.face.notify;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.config.AgentConfig.Webhook;
import io.quorumwatch.config.SecretText;
import io.quorumwatch.config.Urls;
import io.quorumwatch.time.AgentClock;
import io.quorumwatch.time.Retry;
import io.quorumwatch.time.Timers;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Delivers what one receiver has to be told: one request at a time, each with a deadline, and again after pauses until it is accepted. Used
 * on the notifier's context.
 */
final class Courier {

    /** For connecting, writing and the first line of the answer; nobody reads more. */
    static final Duration DEADLINE = Duration.ofSeconds(10);

    /** So often a receiver that there is nothing to tell is asked whether it is there: the first fault is no time to find that out. */
    static final Duration ASKED_EVERY = Duration.ofMinutes(1);

    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(30);

    /**
     * Where it is delivered. What it is called is for {@link ReceiverNames} to say: that depends on who else there is.
     *
     * @param url where to post
     * @param secretFile the secret that signs it, read each time; null for none
     */
    record Receiver(String url, @Nullable Path secretFile) {

        static Receiver alertmanager(String base) {
            return new Receiver((base.endsWith("/") ? base : base + "/") + "api/v2/alerts", null);
        }

        static Receiver webhook(Webhook webhook) {
            return new Receiver(webhook.url(), webhook.secretFile());
        }

        /**
         * What the journal calls it: its server, and as much of a hash as tells two of one server apart and nobody what the address is. Where
         * it does not, both are told what one of them has missed.
         */
        String mark() {
            return ReceiverNames.server(url) + '#' + Integer.toHexString(url.hashCode() & 0xffff);
        }
    }

    /** Hears how it goes. */
    interface Listener {

        /** @param failure why it was not accepted; null when it was */
        void attempted(Receiver receiver, @Nullable String failure);

        /** @param failure why it cannot be reached, though there is nothing to tell it; null when it can */
        void asked(Receiver receiver, @Nullable String failure);
    }

    private final Vertx vertx;
    private final HttpClient client;
    private final Receiver receiver;
    private final Outbox outbox;
    private final Listener listener;
    private final AgentClock clock;
    private final Retry retry;
    private boolean busy;
    private boolean waiting;
    private boolean stopped;
    private long askAtNanos;

    Courier(Vertx vertx, HttpClient client, Receiver receiver, Outbox outbox, Listener listener, AgentClock clock) {
        this.vertx = vertx;
        this.client = client;
        this.receiver = receiver;
        this.outbox = outbox;
        this.listener = listener;
        this.clock = clock;
        askAtNanos = clock.nanos();
        retry = new Retry(Timers.of(vertx), clock, FIRST_PAUSE, LONGEST_PAUSE, () -> {
            waiting = false;
            deliver();
        });
    }

    Receiver receiver() {
        return receiver;
    }

    /** Something has happened to an incident. */
    void hear(Incident incident) {
        outbox.hear(incident);
        deliver();
    }

    /** The incidents whose end it has not been told. */
    Set<String> untold() {
        return outbox.untold();
    }

    /**
     * Goes on for an agent before this one.
     *
     * @param untold the incidents whose end that one has not told it
     * @param resolved incidents that are over, the oldest first
     */
    void resume(Set<String> untold, List<Incident> resolved) {
        outbox.resume(untold);
        resolved.stream().filter(incident -> untold.contains(incident.id())).forEach(outbox::hear);
        deliver();
    }

    /** Delivers what there is, unless that is being done or was tried just now; asks now and then whether somebody is there. */
    void deliver() {
        if (busy || waiting || stopped) {
            return;
        }
        Notification next = outbox.next(clock.wall());
        if (next == null) {
            ask();
            return;
        }
        askLater();
        busy = true;
        post(next).onComplete(attempt -> {
            if (stopped) {
                return;
            }
            busy = false;
            listener.attempted(receiver, attempt.failed() ? describe(attempt.cause()) : null);
            if (attempt.succeeded()) {
                outbox.delivered(next, clock.wall());
                retry.succeeded();
                deliver();
            } else {
                waiting = true;
                retry.later();
            }
        });
    }

    private String describe(Throwable failure) {
        return Urls.scrub(String.valueOf(failure.getMessage()), URI.create(receiver.url()));
    }

    private void askLater() {
        askAtNanos = clock.nanos() + ASKED_EVERY.toNanos();
    }

    /** Connects, and sends nothing. */
    private void ask() {
        if (clock.nanos() - askAtNanos < 0) {
            return;
        }
        askLater();
        request().onComplete(asked -> {
            if (asked.succeeded()) {
                // The next time must need a connection again. That this one ends is no fault that would have to be
                // told.
                var unused =
                        asked.result().exceptionHandler(end -> {}).connection().close();
            }
            if (!stopped) {
                listener.asked(receiver, asked.failed() ? describe(asked.cause()) : null);
            }
        });
    }

    /** Delivers nothing more; what is on its way is not tried again. */
    void stop() {
        stopped = true;
        retry.cancel();
    }

    private Future<Void> post(Notification notification) {
        // Signed before there is a request: one that is neither sent nor given up would keep its connection for ever.
        return signature(notification.body())
                .compose(signature -> request().compose(request -> {
                    request.putHeader("Content-Type", "application/json");
                    if (signature != null) {
                        request.putHeader(Signature.HEADER, signature);
                    }
                    return request.send(notification.body())
                            .timeout(DEADLINE.toMillis(), TimeUnit.MILLISECONDS)
                            .compose(Courier::accepted)
                            // Nobody reads what else it says, nor waits for an answer that is late.
                            .onComplete(answered -> request.reset());
                }));
    }

    private Future<HttpClientRequest> request() {
        return client.request(new RequestOptions()
                .setMethod(HttpMethod.POST)
                .setAbsoluteURI(receiver.url())
                .setConnectTimeout(DEADLINE.toMillis()));
    }

    private static Future<Void> accepted(HttpClientResponse response) {
        response.exceptionHandler(hungUp -> {});
        int status = response.statusCode();
        return status / 100 == 2 ? Future.succeededFuture() : Future.failedFuture("status " + status);
    }

    /** Fails when the secret cannot be read, or is empty, as it is while somebody writes another one. */
    private Future<@Nullable String> signature(String body) {
        Path file = receiver.secretFile();
        return file == null
                ? Future.succeededFuture()
                : vertx.fileSystem()
                        .readFile(file.toString())
                        .map(content -> Signature.of(body, SecretText.of(content.getBytes())));
    }
}
