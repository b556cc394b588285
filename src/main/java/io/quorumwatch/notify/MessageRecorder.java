package io.quorumwatch.notify;

import io.quorumwatch.bus.Severity;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.incident.activity.IncidentEvent;
import io.quorumwatch.incident.activity.MessageStatus;
import io.quorumwatch.notify.Integration.Occasion;
import io.quorumwatch.notify.MessageEvent.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Records what has become of one receiver's messages, in the log and in the timelines of their incidents.
 *
 * <p>Earlier releases read the same timeline events and drop the reason, so it has no part in an event's identity. They also take any event whose
 * detail is a bare status for a delivery, so that of a hold or a failure always has more.
 */
public final class MessageRecorder {

    /** What identifies a message across its attempts, whatever changes in its text. */
    record Message(
            String cluster,
            String incident,
            String status,
            @Nullable Severity severity,
            Reason reason,
            Duration waited) {

        static Message of(Alert alert, Occasion occasion, Reason reason, Duration waited) {
            return new Message(
                    alert.cluster(),
                    alert.content().id(),
                    occasion.title(alert),
                    alert.resolved() ? null : alert.severity(),
                    reason,
                    waited);
        }
    }

    private final Receiver receiver;
    private final DeliveryContext shared;

    MessageRecorder(Receiver receiver, DeliveryContext shared) {
        this.receiver = receiver;
        this.shared = shared;
    }

    /** Logs a message that the receiver has accepted. */
    void sent(Message message) {
        log(Outcome.SENT, message, null);
    }

    /** Adds an accepted message to its incident's timeline. A receiver that gets every change appears once for each status. */
    public void notified(Delivery delivery, Alert sent, boolean everyChange) {
        Message message = delivery.messages.latest();
        String status = everyChange ? Occasion.FIRST.title(sent) : message.status();
        Severity severity = everyChange ? (sent.resolved() ? null : sent.severity()) : message.severity();
        addOnce(
                message.cluster(),
                event(message, IncidentEvent.NOTIFIED, status, new MessageStatus(status, severity, everyChange)),
                known -> everyChange && Objects.requireNonNull(known.message()).severity() == severity);
    }

    /** Logs the outcome of a repeat that was sent beside the outbox. */
    public void repeated(Alert page, @Nullable Throwable error) {
        Message message = Message.of(page, Occasion.FIRST, DeliveryReason.REPEAT, Duration.ZERO);
        log(
                error == null ? Outcome.SENT : Outcome.FAILED,
                message,
                error == null ? null : String.valueOf(error.getMessage()));
    }

    /**
     * Records the failure of the delivery's latest message, unless that has failed before.
     *
     * @param decisive whether the receiver depends on this agent for it
     */
    void failed(Delivery delivery, String error, boolean decisive) {
        if (!delivery.messages.onFailed()) {
            return;
        }
        Message message = delivery.messages.latest();
        log(Outcome.FAILED, message, error);
        if (decisive && !message.reason().onlyRefreshes()) {
            MessageStatus status = new MessageStatus(message.status(), message.severity(), false);
            addOnceForReason(
                    message.cluster(), event(message, IncidentEvent.FAILED, message.status() + ": " + error, status));
        }
    }

    /** Adds a hold to its incident's timeline, if it has one. */
    void held(HeldMessage hold, Instant since) {
        String incident = hold.incident();
        Instant until = hold.until();
        if (incident != null) {
            String detail = hold.status() + (until == null ? ", for now" : ", until " + AlertText.TIME.format(until));
            addOnceForReason(
                    hold.cluster(),
                    new IncidentEvent(
                            incident,
                            since,
                            IncidentEvent.HELD,
                            shared.nameOf(receiver),
                            detail,
                            hold.reason().key(),
                            new MessageStatus(hold.status(), null, false)));
        }
    }

    void log(Outcome outcome, HeldMessage hold, Duration waited) {
        shared.report(new MessageEvent(
                outcome,
                hold.cluster(),
                hold.incident(),
                shared.nameOf(receiver),
                hold.status(),
                hold.reason(),
                waited,
                outcome == Outcome.HELD ? hold.until() : null,
                null));
    }

    private void log(Outcome outcome, Message message, @Nullable String error) {
        shared.report(new MessageEvent(
                outcome,
                message.cluster(),
                message.incident(),
                shared.nameOf(receiver),
                message.status(),
                message.reason(),
                message.waited(),
                null,
                error));
    }

    private IncidentEvent event(Message message, String kind, String detail, MessageStatus status) {
        return new IncidentEvent(
                message.incident(),
                shared.clock().wall(),
                kind,
                shared.nameOf(receiver),
                detail,
                message.reason().key(),
                status);
    }

    private void addOnceForReason(String cluster, IncidentEvent event) {
        addOnce(cluster, event, known -> Objects.equals(known.reason(), event.reason()));
    }

    /** The agent's own incident has no timeline. */
    private void addOnce(String cluster, IncidentEvent event, Predicate<IncidentEvent> same) {
        boolean known = shared.activity().eventsOf(event.incident()).stream()
                .filter(each ->
                        each.kind().equals(event.kind()) && each.subject().equals(event.subject()))
                .anyMatch(same);
        if (!known && !cluster.equals(ClusterConfig.AGENT)) {
            shared.activity().add(event);
        }
    }
}
