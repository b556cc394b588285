package io.quorumwatch.notify;

import io.quorumwatch.notify.DeliveryFailure.Scope;
import io.quorumwatch.notify.Transport.Destination;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The rules by which one kind of receiver is kept up to date. The {@link Reconciler} hands it each change of an alert, and the
 * {@link NotificationSender} asks it for requests. Confined to the notifier's context.
 */
public interface DeliveryProtocol {

    /** Returns an alert that another agent has opened, with what the fleet's receipts say of its identity. */
    default Alert adopt(Alert alert) {
        return alert;
    }

    /** Whether the receiver needs this channel's state after the agent has failed to record what it sent. */
    boolean needsUnrecordedState(String alias, Channel channel);

    /** Whether a page that has ended is still {@linkplain UndeliveredPages sent as firing}, because its resolution would reach nobody. */
    boolean sendsEndedPages();

    /** Whether every agent sends it each change of an open alert, so that no news waits and no single agent's failure counts. */
    default boolean sendsEveryChange() {
        return false;
    }

    /** Whether the message about a store or a host {@linkplain FoldRule stands for those of other clusters} at this receiver. */
    default boolean foldsPages() {
        return false;
    }

    /** Whether the receiver, which has accepted the cluster's page about a cause with this start, is known not to have suppressed it. */
    default boolean hasPassedOn(String cluster, Channel channel, Instant causeStart) {
        return true;
    }

    /** Whether {@link #hasPassedOn} is about to be known for this page, because its first request or the lookup after it is under way. */
    default boolean isConfirming(Delivery page) {
        return false;
    }

    /** Sets what runs after each lookup for {@link #hasPassedOn}. */
    default void afterConfirmation(Runnable listener) {}

    /** Returns what a pager gets of a page for which that about this store or host stands, or null for nothing. */
    default @Nullable Alert folded(Alert page, String cause) {
        return null;
    }

    /** Returns the next state of a firing alert as this receiver needs it. The delivery is null if the alert is new. */
    default Alert prepare(@Nullable Delivery delivery, Alert next) {
        return next;
    }

    /** Stores the next state of an alert. */
    void apply(Delivery delivery, Alert next);

    /** Called when all alerts of a cluster have followed a change of its incident. */
    void updated(AlertRules rules);

    /** Returns the next request, or null if none is due. */
    @Nullable
    Notification next();

    /**
     * Reads from the receiver what it needs to know before this request. Returns null if that is nothing. Otherwise the request is chosen
     * again when the future has completed, whatever its outcome.
     */
    default @Nullable Future<?> lookUp(Notification notification, Destination destination) {
        return null;
    }

    /** Records that the receiver has accepted the request. */
    void delivered(Notification notification, Transport.Response response, Duration roundTrip);

    /** Records a failure. Returns whether a message that has waited for this one goes next, without a backoff. */
    boolean failed(Notification notification, Scope scope, String reason);

    /** Called with the receiver's first destination and with each new one, before its alerts move there. */
    default void useDestination(Destination destination) {}

    /** Called with each alert of an earlier run. No hold of it may last beyond {@code limitNanos}. */
    default void restored(Delivery delivery, long limitNanos) {}

    /** Called when a probe has connected. */
    default void probed(Destination destination) {}

    /** Called about once a second while no request is due, in flight or waiting for its retry. */
    default void idle() {}

    /** Called once a second. */
    default void tick() {}
}
