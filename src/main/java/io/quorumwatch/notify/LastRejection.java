package io.quorumwatch.notify;

import io.quorumwatch.notify.DeliveryFailure.Scope;
import org.jspecify.annotations.Nullable;

/**
 * A receiver's latest rejection, which outlasts the rejected message. It ends when the receiver accepts a message, gets another URL or key,
 * or is reloaded. A probe cannot end it, because a probe only connects.
 *
 * <p>Until then it keeps open any alert that it opened, which becomes a warning 30 s after the last missed page. In a fleet, a peer's accepted
 * message also resumes the heartbeat, and ends that alert unless the receiver is covered. Only an accepted message makes the alert's resolution say
 * "recovered", and after a restart that holds for any failure.
 */
final class LastRejection {

    private @Nullable String error;
    private boolean includesPage;
    private boolean reported;

    /** Records the outcome of a request. One to a replaced URL or key says nothing about the present one. */
    void record(Notification notification, @Nullable Throwable failure) {
        if (notification.retiredDestination() != null) {
            return;
        }
        if (failure == null) {
            clear();
        } else if (failure instanceof DeliveryFailure rejected && rejected.scope() == Scope.REJECTED) {
            error = rejected.getMessage();
            includesPage |= notification.alerts().values().stream()
                    .anyMatch(alert -> !alert.resolved() && alert.severity().pages());
        }
    }

    /**
     * Records that the receiver has accepted a message from another agent of the fleet. A standby may never send one itself, so its alert ends
     * and its heartbeat resumes. The error stays, because its own key may differ.
     */
    void deliveredByPeer() {
        includesPage = false;
        reported = false;
    }

    void clear() {
        error = null;
        includesPage = false;
        reported = false;
    }

    /** Returns why the receiver rejected the message, or null if there is no rejection. */
    @Nullable
    String error() {
        return error;
    }

    /** Whether a page was among the messages that the receiver has rejected in a row. */
    boolean includesPage() {
        return includesPage;
    }

    /** Records that the agent's alert reports this rejection. */
    void markReported() {
        reported = true;
    }

    boolean isReported() {
        return reported;
    }
}
