package io.quorumwatch.notify;

import io.quorumwatch.notify.MessageRecorder.Message;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Why one {@link Delivery} sends its message, and what became of that, for the log and the timeline. */
final class DeliveryMessages {

    /** The reason for a revision, which also stands for later ones until the receiver has accepted it. */
    private record Cause(Reason reason, Duration waited, long revision) {}

    private final Delivery delivery;

    /** Null if the reason follows from the delivery's state. */
    private @Nullable Cause cause;

    private @Nullable Message latest;

    /** The message whose failure is on record; null once the receiver has accepted any. */
    private @Nullable Message failed;

    DeliveryMessages(Delivery delivery) {
        this.delivery = delivery;
    }

    /** Sets why the present revision is sent. */
    void setReason(Reason reason, Duration waited) {
        cause = new Cause(reason, waited, delivery.alert.revision());
    }

    void forgetReason() {
        cause = null;
    }

    /** Returns why the present revision is sent. Until a page has arrived, no later news is its reason. */
    Reason reason() {
        Alert alert = delivery.alert;
        if (alert.resolved()) {
            return MissedAlerts.message(alert.content()) == null
                    ? DeliveryReason.RESOLVED
                    : DeliveryReason.MISSED_ALERTS;
        }
        if (alert.reasons().opensKey()) {
            return DeliveryReason.FURTHER_REASON;
        }
        boolean pages = alert.severity().pages();
        if (cause != null
                && cause.revision() > delivery.delivered
                && !(cause.reason() instanceof NewsRow && pages && delivery.opensOrRaises())) {
            return cause.reason();
        }
        if (delivery.opened
                && delivery.acceptedSeverity != null
                && alert.severity().compareTo(delivery.acceptedSeverity) < 0) {
            return NewsRow.IMPROVEMENT;
        }
        return pages ? NewsRow.PAGE : NewsRow.WARNING;
    }

    /** Records that a message is rendered from the present revision. */
    void onRendering(Integration.Occasion occasion, Reason reason) {
        Duration waited = cause != null && cause.reason().equals(reason) && cause.revision() > delivery.delivered
                ? cause.waited()
                : Duration.ZERO;
        latest = Message.of(delivery.alert, occasion, reason, waited);
    }

    Message latest() {
        return Objects.requireNonNull(latest);
    }

    /** Records that the latest message has failed. Returns false if it had failed before. */
    boolean onFailed() {
        boolean first = !latest().equals(failed);
        failed = latest;
        return first;
    }

    boolean hasFailed() {
        return failed != null;
    }

    void onAccepted() {
        failed = null;
    }
}
