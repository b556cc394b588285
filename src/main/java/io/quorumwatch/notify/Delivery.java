package io.quorumwatch.notify;

import org.jspecify.annotations.Nullable;

/** One alert and how far its receiver has got with it. Only {@link #stored} survives a restart. Times are in nanoseconds since the start. */
final class Delivery {

    /** Identifies it among the deliveries of its receiver and alias. */
    final String channel;

    Alert alert;

    /** The latest revision that the receiver has accepted. */
    long delivered;

    /** Whether the receiver has accepted a firing message that no resolution has followed. */
    boolean opened;

    /** A fingerprint of the URL and routing key that it is sent to; empty until they have been read. */
    String destination = "";

    /** Whether it was sent with a routing key that has since been replaced. Only its resolution is sent. */
    boolean retired;

    /** Whether it is new in this run, and this agent has neither tried to send it nor been kept from that by a failure. */
    boolean untried;

    long revisedNanos;
    long updatedNanos;

    /** No firing message is sent before this, because the alert comes from stored state that may be outdated. */
    long heldUntilNanos;

    /** The next retry after a rejection, or the next repetition for Alertmanager. */
    long dueNanos;

    /** Since when this agent has been waiting for another one to send it. */
    @Nullable
    Long standbySinceNanos;

    /** Consecutive failures that this message may have caused. */
    int failures;

    long failedNanos;

    @Nullable
    String rejection;

    Delivery(String channel, Alert alert) {
        this.channel = channel;
        this.alert = alert;
    }

    static Delivery of(StoredAlert stored) {
        Delivery delivery = new Delivery(stored.channel(), stored.alert());
        delivery.delivered = stored.delivered();
        delivery.opened = stored.opened();
        delivery.destination = stored.destination();
        delivery.retired = stored.retired();
        return delivery;
    }

    StoredAlert stored(Receiver receiver) {
        return new StoredAlert(
                receiver.id(), receiver.source(), channel, alert, delivered, opened, destination, retired);
    }

    boolean isPending() {
        return alert.revision() != delivered && (!retired || alert.resolved());
    }

    /** Makes it due at once. */
    void clearFailures() {
        dueNanos = 0;
        failures = 0;
        rejection = null;
    }
}
