package io.quorumwatch.notify;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** One alert and how far its receiver has got with it. Only {@link #stored} survives a restart. Times are in nanoseconds since the start. */
public final class Delivery {

    /** After a start or a long pause, this is enough to evaluate a cluster and to outlast its recovery periods. */
    public static final Duration REEVALUATION = Duration.ofSeconds(45);

    /** The reason for a revision, which also stands for later ones until the receiver has accepted it. */
    private record Cause(Reason reason, Duration waited, long revision) {}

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

    /** Why its protocol keeps back news that is due; null if it does not. */
    @Nullable
    Reason newsHold;

    // Holds for an alert that may be outdated. LateAlerts writes the first two, and Outbox the third.

    /** Why its message is held back as of the latest choice of a request. */
    LateAlerts.Hold hold = LateAlerts.Hold.NONE;

    final LateAlerts.HoldTimer holdTimer = new LateAlerts.HoldTimer();

    /** Since when its alert says that the cluster is down, without paging. */
    private @Nullable Long downSinceNanos;

    // The hold after a restart or pause. Receivers, Reconciler and RestoredAlerts start it, and AlertTable ends it.

    /** No firing message is sent before this, because the alert comes from stored state that may be outdated. The limit is {@link #REEVALUATION}. */
    long heldUntilNanos;

    // A page that arrives late. UndeliveredPages writes these, and Reconciler defers the change.

    /** The end or fall in severity that waits until the receiver has had the page. See {@link UndeliveredPages}. */
    UndeliveredPages.@Nullable Change deferredChange;

    /** Until when a page that arrived late stays open, if it is of a kind that is always sent. */
    long openUntilNanos;

    // The fleet's turns. The protocol writes these. A resolution and a reload restart the wait.

    /** Since when this agent has been waiting for another one to send it. */
    @Nullable
    Long standbySinceNanos;

    /** Whether this agent sends it whatever other agents have sent. */
    boolean mustSendHere;

    // State of one protocol. MessageProtocol writes the first. AlertmanagerProtocol and AlertTable write the second.

    /** Whether a person gets its resolution even without the alert, because it has reported an outage, a risk to data or a security event. */
    private boolean reportsEnd;

    /** When the receiver ends the alert unless it gets it again. Null if it has not accepted the alert, or lets none expire. */
    @Nullable
    Instant expiresAt;

    // The record of messages, which decides nothing. MessageRecorder writes the last.

    /** Why it got a new revision; null if that follows from its state. */
    private @Nullable Cause cause;

    /** Its latest rendered message. */
    private MessageRecorder.@Nullable Message message;

    /** The message whose failure is on record; null once the receiver has accepted any. */
    MessageRecorder.@Nullable Message failedMessage;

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
        Delivery further = new Delivery(channel + "/" + resolved.reasons().key(), resolved);
        further.opened = true;
        further.destination = destination;
        further.retired = retired;
        return further;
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

    public boolean isUntried() {
        return untried;
    }

    public boolean reportsEnd() {
        return reportsEnd;
    }

    public String destination() {
        return destination;
    }

    public LateAlerts.Hold hold() {
        return hold;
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

    public boolean awaitsReevaluation(long nanos) {
        return nanos < heldUntilNanos;
    }

    public boolean isPending() {
        return alert.revision() != delivered && (!retired || alert.resolved());
    }

    /** Returns when its alert ended, if its resolution is deferred. */
    @Nullable
    Instant endedAt() {
        return deferredChange != null && deferredChange.next().resolved()
                ? deferredChange.next().content().at()
                : null;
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

    public void holdNews(@Nullable Reason reason) {
        newsHold = reason;
    }

    /** Sets why its present revision is sent. */
    public void sendFor(Reason reason) {
        sendFor(reason, Duration.ZERO);
    }

    void sendFor(Reason reason, Duration waited) {
        cause = new Cause(reason, waited, alert.revision());
    }

    void forgetReason() {
        cause = null;
    }

    /** Returns why its present revision is sent. Until a page has arrived, no later news is its reason. */
    public Reason reason() {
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
                && cause.revision() > delivered
                && !(cause.reason() instanceof NewsRow && pages && opensOrRaises())) {
            return cause.reason();
        }
        if (opened && acceptedSeverity != null && alert.severity().compareTo(acceptedSeverity) < 0) {
            return NewsRow.IMPROVEMENT;
        }
        return pages ? NewsRow.PAGE : NewsRow.WARNING;
    }

    /** Records that a message is rendered from its present revision. */
    void rendering(Integration.Occasion occasion, Reason reason) {
        Duration waited = cause != null && cause.reason().equals(reason) && cause.revision() > delivered
                ? cause.waited()
                : Duration.ZERO;
        message = MessageRecorder.Message.of(alert, occasion, reason, waited);
    }

    MessageRecorder.Message message() {
        return Objects.requireNonNull(message);
    }

    /** Starts or stops the wait of {@link #awaitsOutagePage}. */
    void trackOutagePage(long nanos) {
        downSinceNanos =
                Outages.isAboutToPage(alert.content()) ? Objects.requireNonNullElse(downSinceNanos, nanos) : null;
    }

    /** "Is down" is not sent as a warning while its page is seconds away. The wait is bounded, because a user can turn that page off. */
    public boolean awaitsOutagePage(long nanos) {
        return downSinceNanos != null && nanos - downSinceNanos < NewsRule.OUTAGE_PAGE_WITHIN.toNanos();
    }

    @Nullable
    Long outagePageDueNanos() {
        return downSinceNanos == null ? null : downSinceNanos + NewsRule.OUTAGE_PAGE_WITHIN.toNanos();
    }

    /** Records that the receiver has this revision, from this agent or from another. */
    public void accepted(Alert sent, boolean sentHere, long nanos) {
        UndeliveredPages.onAccepted(this, sent, nanos);
        delivered = sent.revision();
        mustSendHere &= isPending();
        acceptedSeverity = sent.resolved() ? null : sent.severity();
        opened = !sent.resolved();
        reopened &= isPending();
        untried = false;
        mayBeOpen = false;
        sentContent = sentHere ? sent.content() : null;
        sentNanos = sentHere ? nanos : null;
        standbySinceNanos = null;
        failedMessage = null;
        retries.reset();
    }

    public void sendAt(long nanos) {
        retries.sendAt(nanos);
    }

    public long heldUntilNanos() {
        return heldUntilNanos;
    }

    public void holdUntil(long nanos) {
        heldUntilNanos = nanos;
    }

    public @Nullable Instant expiresAt() {
        return expiresAt;
    }

    public void expireAt(@Nullable Instant time) {
        expiresAt = time;
    }

    public void sendHere() {
        mustSendHere = true;
    }

    public void markTried() {
        untried = false;
    }

    public void reportEnd() {
        reportsEnd = true;
    }
}
