package io.quorumwatch.face.notify;

import io.quorumwatch.face.notify.ReceiverClient.Destination;
import io.quorumwatch.time.AgentClock;
import io.quorumwatch.time.Alarm;
import io.quorumwatch.time.Timers;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Drains one receiver's outbox, one request at a time, with pacing and retries. Confined to the notifier's context. */
final class NotificationSender {

    /** An idle receiver is probed so that a wrong address is noticed before the first incident. */
    static final Duration PROBE_INTERVAL = Duration.ofMinutes(1);

    /** A receiver is failing after this many consecutive failures, or after one rejection. */
    static final int FAILURE_THRESHOLD = 3;

    private static final Duration MIN_BACKOFF = Duration.ofSeconds(1);
    private static final Duration MAX_BACKOFF = Duration.ofSeconds(30);

    /** How a request or probe ended. */
    enum Outcome {
        DELIVERED,
        FAILED,
        PROBED
    }

    /** Notified after each request or probe. */
    interface Listener {
        void completed(Receiver receiver, Outcome outcome);
    }

    private final Receiver receiver;
    private final Outbox outbox;
    private final ReceiverClient client;
    private final DeliveryGate gate;
    private final Listener listener;
    private final AgentClock clock;
    private final Alarm pause;
    private Duration backoff = MIN_BACKOFF;
    private @Nullable Destination destination;
    private @Nullable String failure;
    private int consecutiveFailures;
    private long probeAtNanos;
    private boolean busy;
    private boolean stopped;

    NotificationSender(
            Receiver receiver,
            Outbox outbox,
            ReceiverClient client,
            DeliveryGate gate,
            Listener listener,
            Timers timers,
            AgentClock clock) {
        this.receiver = receiver;
        this.outbox = outbox;
        this.client = client;
        this.gate = gate;
        this.listener = listener;
        this.clock = clock;
        pause = new Alarm(timers, clock, this::proceed);
        probeAtNanos = clock.nanos();
    }

    Outbox outbox() {
        return outbox;
    }

    /** Returns why the receiver is failing, or null. */
    @Nullable
    String failure() {
        return failure;
    }

    /** Sends the next notification, unless a request or pause is in progress. */
    void flush() {
        if (busy || stopped || !gate.isCurrent()) {
            return;
        }
        Notification next = outbox.next(clock.wall());
        if (next == null && clock.nanos() - probeAtNanos < 0) {
            return;
        }
        probeAtNanos = clock.nanos() + PROBE_INTERVAL.toNanos();
        if (next == null) {
            resolve().compose(client::probe).onComplete(result -> probed(result.cause()));
        } else {
            busy = true;
            resolve()
                    .compose(current -> client.post(current, next.body()))
                    .onComplete(result -> sent(next, result.cause()));
        }
    }

    /** Stops sending. A request in flight is not retried. */
    void stop() {
        stopped = true;
        pause.cancel();
    }

    private Future<Destination> resolve() {
        return client.resolve(receiver).map(current -> {
            if (!current.equals(destination)) {
                destination = current;
                outbox.retryRejected();
            }
            return current;
        });
    }

    private void sent(Notification notification, @Nullable Throwable error) {
        if (stopped) {
            return;
        }
        track(error);
        Duration delay = receiver.minInterval();
        if (error == null) {
            outbox.delivered(notification, clock.wall());
            backoff = MIN_BACKOFF;
        } else if (error instanceof DeliveryFailure rejection && rejection.isRejected()) {
            outbox.rejected(notification);
            failure = rejection.getMessage();
        } else {
            Duration requested = error instanceof DeliveryFailure response ? response.retryAfter() : Duration.ZERO;
            delay = Collections.max(List.of(delay, backoff, requested));
            backoff = Collections.min(List.of(backoff.multipliedBy(2), MAX_BACKOFF));
        }
        pause.setIn(delay);
        listener.completed(receiver, error == null ? Outcome.DELIVERED : Outcome.FAILED);
    }

    private void probed(@Nullable Throwable error) {
        if (stopped) {
            return;
        }
        // An open port does not show that a receiver has recovered while its notifications are undelivered.
        if (!busy && outbox.queued().isEmpty()) {
            track(error);
        }
        listener.completed(receiver, Outcome.PROBED);
    }

    private void track(@Nullable Throwable error) {
        consecutiveFailures = error == null ? 0 : consecutiveFailures + 1;
        if (error == null) {
            failure = null;
        } else if (consecutiveFailures >= FAILURE_THRESHOLD) {
            failure = String.valueOf(error.getMessage());
        }
    }

    private void proceed() {
        busy = false;
        flush();
    }
}
