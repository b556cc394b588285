package io.quorumwatch.notify;

import io.quorumwatch.internal.time.Alarm;
import io.quorumwatch.internal.time.Timers;
import io.quorumwatch.notify.DeliveryFailure.Scope;
import io.quorumwatch.notify.Transport.Destination;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Drains one receiver's outbox, one request at a time, with pacing and retries. Confined to the notifier's context. */
final class NotificationSender {

    /** An idle receiver is probed so that a wrong address is noticed before the first incident. */
    static final Duration PROBE_INTERVAL = Duration.ofMinutes(1);

    /** While messages are held, only a probe can show that the receiver can be reached. */
    private static final Duration HELD_PROBE_INTERVAL = Duration.ofSeconds(5);

    /** A receiver is failing after this many consecutive failures, or while it rejects a message. */
    static final int FAILURE_THRESHOLD = 3;

    /** Changes that arrive together are ordered by urgency before the first is sent. */
    private static final Duration GATHER = Duration.ofMillis(10);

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
    private final AttemptHistory attempts;
    private final DeliveryProtocol protocol;
    private final Reconciler reconciler;
    private final Transport transport;
    private final DeliveryContext shared;
    private final Listener listener;
    private final Alarm pause;
    private final LastRejection lastRejection;

    private Duration backoff = MIN_BACKOFF;
    private String fingerprint = "";
    private @Nullable String failure;

    /** Outlasts a revision of the rejected message, which is no sign that the receiver has recovered. */
    private @Nullable String heldRejection;

    private int consecutiveFailures;
    private long probeAtNanos;
    private Future<?> inFlight = Future.succeededFuture();
    private boolean busy;
    private boolean probing;
    private boolean stopped;

    NotificationSender(
            Receiver receiver, Transport transport, DeliveryContext shared, Timers timers, Listener listener) {
        this.receiver = receiver;
        this.transport = transport;
        this.shared = shared;
        this.listener = listener;
        attempts = new AttemptHistory(shared);
        outbox = new Outbox(receiver, attempts, shared);
        lastRejection = outbox.lastRejection();
        protocol = receiver.integration().delivery(outbox, transport);
        reconciler = new Reconciler(outbox, protocol);
        pause = new Alarm(timers, shared.clock(), this::proceed);
        protocol.afterConfirmation(this::reviewFolds);
    }

    Outbox outbox() {
        return outbox;
    }

    AlertTable table() {
        return outbox.table();
    }

    AttemptHistory attempts() {
        return attempts;
    }

    DeliveryProtocol protocol() {
        return protocol;
    }

    Reconciler reconciler() {
        return reconciler;
    }

    /** Returns why the receiver is failing, or null. */
    @Nullable
    String failure() {
        return failure != null ? failure : pendingRejection();
    }

    /** Returns why the receiver has rejected a cluster's message that it still lacks, or null. */
    @Nullable
    String pendingRejection() {
        return heldRejection != null && outbox.isBehind() ? heldRejection : outbox.rejection();
    }

    /** Whether the receiver is rejecting a message, or fails for a reason that the other one does not share. */
    boolean failsUnlike(NotificationSender other) {
        return heldRejection != null || lastRejection.error() != null || attempts.failsUnlike(other.attempts);
    }

    LastRejection lastRejection() {
        return lastRejection;
    }

    /** Checks soon for something to send, unless a request or pause is in progress. */
    void wake() {
        if (!busy && !stopped) {
            busy = true;
            pause.setIn(GATHER);
        }
    }

    /** Reads the receiver's files again and retries rejected messages, because a reload may have corrected something. */
    void reloaded() {
        for (Delivery each : table().all()) {
            each.retries.reset();
            // All agents of a fleet reload at about the same time, and only the first should retry.
            each.holds.standby.restart();
        }
        probeAtNanos = 0;
        heldRejection = null;
        lastRejection.clear();
    }

    /** Stops sending. Completes when the outcome of the request in flight has been recorded. */
    Future<?> stop() {
        stopped = true;
        pause.cancel();
        return inFlight;
    }

    private void reviewFolds() {
        if (!stopped) {
            reconciler.folds().review();
            wake();
        }
    }

    private void proceed() {
        busy = false;
        if (stopped || !shared.gate().isCurrent()) {
            return;
        }
        reconciler.resumeDeferredChanges();
        Notification next = protocol.next();
        if (heldRejection != null && !outbox.isBehind()) {
            heldRejection = null;
        }
        if (next == null && !isProbeDue()) {
            protocol.idle();
            return;
        }
        probeAtNanos = shared.nanos() + PROBE_INTERVAL.toNanos();
        busy = true;
        long began = shared.nanos();
        inFlight = transport.resolve(receiver).transform(resolved -> {
            if (resolved.failed()) {
                attempts.record(began, resolved.cause());
                if (next != null) {
                    recordMessages(next, resolved.cause());
                }
                return finish(next == null ? Outcome.PROBED : Outcome.FAILED, resolved.cause(), true);
            }
            Destination destination = resolved.result();
            Notification current = use(destination) ? protocol.next() : next;
            return current == null ? probe(destination) : lookUpAndSend(current, destination);
        });
    }

    /** The request is chosen again after a lookup, so a page that has come meanwhile waits for no second request. */
    private Future<Void> lookUpAndSend(Notification notification, Destination destination) {
        Future<?> lookup = protocol.lookUp(notification, destination);
        if (lookup == null) {
            return send(notification, destination);
        }
        return lookup.transform(done -> {
            Notification current = stopped || !shared.gate().isCurrent() ? null : protocol.next();
            busy = current != null;
            return current == null ? Future.succeededFuture() : send(current, destination);
        });
    }

    private boolean isProbeDue() {
        return shared.nanos() >= probeAtNanos
                || (!probing && attempts.isIdleFor(HELD_PROBE_INTERVAL) && outbox.awaitsProbe());
    }

    /** Returns whether the destination has changed. */
    private boolean use(Destination destination) {
        String current = destination.fingerprint();
        if (stopped || current.equals(fingerprint)) {
            return false;
        }
        fingerprint = current;
        lastRejection.clear();
        protocol.useDestination(destination);
        table().useDestination(current, shared.clock().wall());
        return true;
    }

    /** A probe does not hold up notifications, because an unreachable host takes the whole timeout. */
    private Future<Void> probe(Destination destination) {
        busy = false;
        probing = true;
        long began = shared.nanos();
        var unused = transport.probe(destination).onComplete(probed -> {
            probing = false;
            if (!attempts.hasEndedSince(began)) {
                attempts.record(began, probed.cause());
            }
            if (probed.succeeded() && !stopped) {
                protocol.probed(destination);
            }
            // An open port does not show that a receiver has recovered while its notifications are undelivered.
            if (!stopped && !outbox.isBehind()) {
                track(probed.cause());
            }
            listener.completed(receiver, Outcome.PROBED);
        });
        return Future.succeededFuture();
    }

    private Future<Void> send(Notification notification, Destination current) {
        String retired = notification.retiredDestination();
        Destination destination = retired == null ? current : Objects.requireNonNull(shared.destination(retired));
        return shared.store().sync().compose(synced -> {
            if (stopped) {
                return Future.succeededFuture();
            }
            long began = shared.nanos();
            return transport
                    .post(destination, notification.body())
                    .transform(posted -> record(notification, began, posted));
        });
    }

    private Future<Void> record(Notification notification, long beganNanos, AsyncResult<Transport.Response> posted) {
        Throwable error = posted.cause();
        attempts.record(beganNanos, error);
        recordMessages(notification, error);
        if (error == null) {
            protocol.delivered(notification, posted.result(), Duration.ofNanos(shared.nanos() - beganNanos));
            reconciler.folds().review();
        }
        lastRejection.record(notification, error);
        // A backoff before the overtaking message would let a receiver recover in between, and so lose the resolution.
        boolean overtaken = error instanceof DeliveryFailure failed
                && protocol.failed(notification, failed.scope(), String.valueOf(failed.getMessage()));
        heldRejection = outbox.rejection();
        return finish(error == null ? Outcome.DELIVERED : Outcome.FAILED, error, !overtaken);
    }

    private void recordMessages(Notification notification, @Nullable Throwable error) {
        notification.alerts().forEach((delivery, alert) -> {
            if (error == null) {
                outbox.recorder().sent(delivery.messages.latest());
            } else {
                boolean decisive = !protocol.sendsEveryChange() || shared.notifies(alert.cluster());
                outbox.recorder().failed(delivery, String.valueOf(error.getMessage()), decisive);
            }

            // A pager shows nobody the resolution of an alert that it never had.
            boolean unseen = alert.resolved() && !delivery.opened && protocol.sendsEndedPages();
            if (!unseen && !delivery.messages.latest().reason().onlyRefreshes()) {
                outbox.silences().end(alert.cluster());
            }
        });
    }

    private Future<Void> finish(Outcome outcome, @Nullable Throwable error, boolean mayWait) {
        Duration delay = receiver.integration().minInterval();
        if (error == null || (error instanceof DeliveryFailure failed && failed.scope() == Scope.REJECTED)) {
            track(null);
            backoff = MIN_BACKOFF;
        } else {
            track(error);
            Duration requested = error instanceof DeliveryFailure response ? response.retryAfter() : Duration.ZERO;
            delay = Collections.max(List.of(delay, mayWait ? backoff : delay, requested));
            backoff = Collections.min(List.of(backoff.multipliedBy(2), MAX_BACKOFF));
        }
        if (!stopped) {
            pause.setIn(delay);
            listener.completed(receiver, outcome);
        }
        return Future.succeededFuture();
    }

    private void track(@Nullable Throwable error) {
        consecutiveFailures = error == null ? 0 : consecutiveFailures + 1;
        if (error == null) {
            failure = null;
        } else if (consecutiveFailures >= FAILURE_THRESHOLD
                || (error instanceof DeliveryFailure failed && failed.isConclusive())) {
            failure = String.valueOf(error.getMessage());
        }
    }
}
