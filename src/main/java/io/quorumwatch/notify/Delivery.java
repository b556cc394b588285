package io.quorumwatch.notify;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One alert and how far its receiver has got with it. Only {@link #stored} survives a restart. Times are in nanoseconds since the start. */
public final class Delivery {

    /** Identifies it among the deliveries of its receiver and alias. */
    final String channel;

    // The alert and where it goes. AlertTable writes these, and Reconciler starts a new delivery.

    Alert alert;

    /** When it last got a revision while the receiver had the one before. */
    long revisedNanos;

    /** Whether the pending revision only repeats an open page. */
    boolean reminds;

    /** A fingerprint of the URL and routing key that it is sent to; empty until they have been read. */
    String destination = "";

    /** Whether it was sent with a routing key that has since been replaced. Only its resolution is sent. */
    boolean retired;

    // What the receiver has. accepted() records a success, Outbox a failure, and AlertTable an adopted or moved alert.

    /** The latest revision that the receiver has accepted. */
    long delivered;

    /** Whether the receiver has accepted a firing message that no resolution has followed. */
    boolean opened;

    /** Whether a firing message may have arrived although the receiver did not confirm it. */
    boolean mayBeOpen;

    /** The severity of the latest firing revision that the receiver is known to have. */
    @Nullable
    Severity acceptedSeverity;

    /** Whether it fires again after a resolution that is still unsent here. Another agent may have sent that. */
    boolean reopened;

    /** Whether it comes from the store, and no incident of this run has confirmed it yet. */
    boolean restored;

    // What this agent has sent. accepted() records a success. Outbox and the protocol record an attempt.

    /** Whether it is new in this run, and this agent has neither tried to send it nor been kept from that by a failure. */
    boolean untried;

    /** The content of the receiver's latest message; null unless this agent sent it and has tried no other since. */
    @Nullable
    Incident sentContent;

    /** When this agent last sent it. */
    private @Nullable Long sentNanos;

    // Failures and the next attempt. Outbox adds failures. A new revision, a reload and a success reset them.

    final RetryState retries = new RetryState();

    // News that is not due yet. AlertTable tracks it, and the protocol holds it.

    final NewsTimer newsTimer = new NewsTimer();

    // Parts that own their state.

    public final DeliveryHolds holds = new DeliveryHolds();

    final DeliveryMessages messages = new DeliveryMessages(this);

    // State of one protocol. MessageProtocol writes the first. AlertmanagerProtocol and AlertTable write the second.

    /** Whether a person gets its resolution even without the alert, because it has reported an outage, a risk to data or a security event. */
    private boolean reportsEnd;

    /** When the receiver ends the alert unless it gets it again. Null if it has not accepted the alert, or lets none expire. */
    @Nullable
    Instant expiresAt;

    Delivery(String channel, Alert alert) {
        this.channel = channel;
        this.alert = alert;
    }

    static Delivery of(StoredAlert stored) {
        Delivery delivery = new Delivery(stored.channel(), stored.alert());
        delivery.delivered = stored.delivered();
        delivery.opened = stored.opened();
        delivery.mayBeOpen = stored.alert().revision() > 0;
        delivery.untried = stored.alert().revision() == 0 && !stored.opened();
        delivery.destination = stored.destination();
        delivery.retired = stored.retired();
        delivery.expiresAt = stored.expiresAt();
        delivery.restored = true;
        delivery.holds.folded = stored.alert().news().says(Statement.FOLDED);
        delivery.sendFor(DeliveryReason.RESTORED);
        delivery.acceptedSeverity =
                stored.opened() && !delivery.isPending() ? stored.alert().severity() : null;
        return delivery;
    }

    StoredAlert stored(Receiver receiver) {
        return new StoredAlert(
                receiver.id(), receiver.source(), channel, alert, delivered, opened, destination, retired, expiresAt);
    }

    /** Returns a delivery for the resolution of its alert, which frees this one for an alert that the receiver does not know yet. */
    public Delivery splitOff(String slot, Alert resolved) {
        Delivery earlier = new Delivery(slot, resolved);
        earlier.opened = opened || mayBeOpen;
        earlier.destination = destination;
        opened = false;
        mayBeOpen = false;
        restored = false;
        return earlier;
    }

    /** Returns a delivery for the resolution of another key that its alert has opened. */
    public Delivery furtherResolution(Alert resolved) {
        Delivery further = new Delivery(furtherSlot(resolved, resolved.reasons().key()), resolved);
        further.opened = true;
        further.destination = destination;
        further.retired = retired;
        return further;
    }

    /** Returns the slot of the resolution of this further key of the alert. */
    public String furtherSlot(Alert page, @Nullable String reason) {
        return channel + (page.start() == null ? "" : "/" + page.start()) + "/" + reason;
    }

    /** Returns a delivery that stays at the present destination when this one moves to another. */
    public Delivery retiredCopy() {
        Delivery copy = new Delivery(channel + "@" + destination, alert);
        copy.destination = destination;
        copy.retired = true;
        return copy;
    }

    public Alert alert() {
        return alert;
    }

    public String slot() {
        return channel;
    }

    public boolean isOpened() {
        return opened;
    }

    public boolean mayBeOpen() {
        return mayBeOpen;
    }

    public boolean isRetired() {
        return retired;
    }

    /** Whether it sends nothing for now, because the message about its cause stands for it. */
    public boolean isFolded() {
        return holds.folded && !alert.resolved();
    }

    public boolean isUntried() {
        return untried;
    }

    public boolean reportsEnd() {
        return reportsEnd;
    }

    public String destination() {
        return destination;
    }

    public long revisedNanos() {
        return revisedNanos;
    }

    public boolean isRejected() {
        return retries.rejection() != null;
    }

    public boolean hasLostItsTurn() {
        return retries.hasLostItsTurn();
    }

    public boolean hasAccepted(Alert sent) {
        return delivered == sent.revision();
    }

    public boolean wasSentAfter(long nanos) {
        return sentNanos != null && sentNanos > nanos;
    }

    public boolean isPending() {
        return alert.revision() != delivered && (!retired || alert.resolved());
    }

    /** Whether its message would open the alert at the receiver, or raise its severity. */
    public boolean opensOrRaises() {
        return !opened
                || reopened
                || alert.reasons().opensKey()
                || (acceptedSeverity != null && alert.severity().compareTo(acceptedSeverity) > 0);
    }

    /** Starts and stops the wait of each difference. Call it whenever the alert has changed. */
    void trackNews(NewsRule rule, long nanos) {
        newsTimer.track(retired ? Map.of() : rule.waits(alert), nanos);
    }

    /** Records that a message has the latest content, and so includes the news that was still waiting. */
    void clearNews() {
        alert = alert.withNews(alert.news().sent());
        newsTimer.clear();
    }

    boolean hasWaitingNews() {
        return !newsTimer.isEmpty();
    }

    /** Whether nothing about it has been news yet. */
    public boolean isUnannounced() {
        return !opened && alert.revision() == 0;
    }

    /** Sets why its present revision is sent. */
    public void sendFor(Reason reason) {
        messages.setReason(reason, Duration.ZERO);
    }

    /** Returns why its present revision is sent. */
    public Reason reason() {
        return messages.reason();
    }

    /** Records that the receiver has this revision, from this agent or from another. */
    public void accepted(Alert sent, boolean sentHere, long nanos) {
        holds.latePage.onAccepted(this, sent, nanos);
        delivered = sent.revision();
        holds.standby.onAccepted(isPending());
        acceptedSeverity = sent.resolved() ? null : sent.severity();
        opened = !sent.resolved();
        reopened &= isPending();
        untried = false;
        mayBeOpen = false;
        sentContent = sentHere ? sent.content() : null;
        sentNanos = sentHere ? nanos : null;
        messages.onAccepted();
        retries.reset();
    }

    public void sendAt(long nanos) {
        retries.sendAt(nanos);
    }

    public @Nullable Instant expiresAt() {
        return expiresAt;
    }

    public void expireAt(@Nullable Instant time) {
        expiresAt = time;
    }

    public void markTried() {
        untried = false;
    }

    public void reportEnd() {
        reportsEnd = true;
    }
}
