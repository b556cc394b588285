package io.quorumwatch.notify.pagerduty;

import io.quorumwatch.notify.Alert;
import io.quorumwatch.notify.AlertRules;
import io.quorumwatch.notify.AlertText;
import io.quorumwatch.notify.Channel;
import io.quorumwatch.notify.Delivery;
import io.quorumwatch.notify.DeliveryFailure.Scope;
import io.quorumwatch.notify.DeliveryReason;
import io.quorumwatch.notify.Notification;
import io.quorumwatch.notify.Outbox;
import io.quorumwatch.notify.PageReasons;
import io.quorumwatch.notify.SequentialProtocol;
import io.quorumwatch.notify.Transport;
import io.quorumwatch.notify.Transport.Destination;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** PagerDuty keeps an alert open under its key until that is resolved. It gets a trigger, its {@link Updates} and {@link Repeats}, and a resolution. A page can add {@link FurtherAlerts}. */
final class PagerDutyProtocol extends SequentialProtocol {

    /** Begins the slot of a resolution that PagerDuty has not accepted when the channel's next alert opens. */
    private static final String EARLIER = "earlier-";

    private static final Logger logger = LoggerFactory.getLogger(PagerDutyProtocol.class);

    private final CrossedRequests crossed = new CrossedRequests();
    private final KeyReceipts keyReceipts;
    private final FurtherAlerts further;
    private final Updates updates;
    private final Repeats repeats;
    private @Nullable Destination destination;

    PagerDutyProtocol(Outbox outbox, Transport transport) {
        super(outbox);
        keyReceipts = new KeyReceipts(receipts);
        further = new FurtherAlerts(outbox, keyReceipts);
        updates = new Updates(table);
        repeats = new Repeats(outbox, transport, crossed);
    }

    @Override
    public Alert adopt(Alert alert) {
        Alert adopted = keyReceipts.underOpenKey(alert);
        Delivery ended = table.get(alert.alias(), alert.channel().key());
        if (ended != null && !Objects.equals(ended.alert().start(), adopted.start())) {
            resolveEarlier(ended, adopted);
        }
        return adopted;
    }

    @Override
    public boolean needsUnrecordedState(String alias, Channel channel) {
        return true;
    }

    @Override
    public boolean sendsEndedPages() {
        return true;
    }

    @Override
    public boolean foldsPages() {
        return true;
    }

    @Override
    public Alert prepare(@Nullable Delivery delivery, Alert next) {
        if (delivery == null
                || (KeyReceipts.haveSameFirstKey(delivery.alert(), next)
                        && !(delivery.isOpened() && delivery.alert().resolved()))) {
            return next;
        }
        resolveEarlier(delivery, next);
        return next.revised(next.content().at());
    }

    /** Frees the delivery for the next alert of its channel, and keeps the resolution of the one that it had. */
    private void resolveEarlier(Delivery delivery, Alert next) {
        Alert before = delivery.alert();
        Alert resolved = before.resolved()
                ? before
                : before.resolve(
                        next.content().at().minusMillis(1),
                        null,
                        before.content().causes());
        table.save(delivery.splitOff(
                EARLIER + before.channel().key() + "/" + before.start(), resolved.withReasons(PageReasons.NONE)));
    }

    @Override
    public void apply(Delivery delivery, Alert next) {
        table.set(delivery, further.continuing(delivery, next));
        further.review(delivery);
        updates.reviseIfDue(delivery);
        for (Delivery each : table.of(next.alias())) {
            if (each.isRetired() && each.alert().channel().equals(next.channel()) && !endsFurtherAlert(each.alert())) {
                table.set(
                        each,
                        further.continuing(
                                each,
                                next.identifiedBy(
                                        each.alert().start(), each.alert().keyLabels())));
            }
        }
    }

    @Override
    public void updated(AlertRules rules) {
        String alias = rules.context().alias();
        table.limitResolutions(alias);
        repeats.update(alias, rules.incident());
        receipts.confirm(table.of(alias));
    }

    @Override
    protected void reviseAlerts() {
        for (Delivery each : crossed.take(table.all(), shared.nanos())) {
            each.holds.standby.waive();
            if (!each.isPending()) {
                table.replace(each, each.alert().revised(each.alert().firedAt()));
                each.sendFor(DeliveryReason.REPEAT);
            }
        }
        further.reviewAll();
        updates.reviseAll();
    }

    /** A resolution that overtook a repeat would leave its key open. That wait ends with the request's timeout. */
    @Override
    protected boolean hasMessage(Delivery delivery) {
        return delivery.isPending() && !(delivery.alert().resolved() && repeats.isInFlight(delivery.alert()));
    }

    @Override
    protected boolean hasReceipt(Alert alert) {
        return keyReceipts.cover(alert);
    }

    @Override
    protected void record(Delivery delivery, Alert sent, boolean sentHere) {
        if (sentHere) {
            keyReceipts.add(sent);
            further.mayHaveArrived(delivery, sent);
        } else {
            further.deliveredByPeer(delivery, sent);
        }
        if (!isReplaced(sent) && !endsFurtherAlert(sent)) {
            super.record(delivery, sent, sentHere);
        }
        repeats.accepted(sent);
    }

    /** The first key of a page has the resolution that counts for the channel. */
    private static boolean endsFurtherAlert(Alert alert) {
        return alert.resolved() && alert.reasons().key() != null;
    }

    /** The end of an alert says nothing about its channel once a later one is open under another key. */
    private boolean isReplaced(Alert sent) {
        Delivery current = table.get(sent.alias(), sent.channel().key());
        return sent.resolved()
                && current != null
                && !current.alert().resolved()
                && !KeyReceipts.haveSameFirstKey(current.alert(), sent);
    }

    @Override
    public void delivered(Notification notification, Transport.Response response, Duration roundTrip) {
        recordRequest(notification);
        super.delivered(notification, response, roundTrip);
    }

    @Override
    public boolean failed(Notification notification, Scope scope, String reason) {
        if (scope == Scope.UNCERTAIN) {
            recordRequest(notification);
            notification.alerts().forEach(further::mayHaveArrived);
        }
        return super.failed(notification, scope, reason);
    }

    private void recordRequest(Notification notification) {
        if (notification.retiredDestination() == null) {
            notification.alerts().values().forEach(sent -> crossed.ended(sent, shared.nanos()));
        }
    }

    @Override
    public void idle() {
        if (destination != null) {
            repeats.sendIfDue(destination);
        }
    }

    /** Only the routing key of a trigger can resolve it, so an alert is also followed at its old destination until it resolves. */
    @Override
    public void useDestination(Destination next) {
        destination = next;
        shared.remember(next);
        String current = next.fingerprint();
        for (Delivery each : table.all()) {
            if (each.isRetired() && each.destination().equals(current)) {
                table.remove(each);
            } else if (!each.isRetired()
                    && !each.destination().isEmpty()
                    && !each.destination().equals(current)
                    && !each.isUnannounced()) {
                table.save(each.retiredCopy());
            }
        }
        table.all().stream()
                .filter(each -> each.isRetired() && shared.destination(each.destination()) == null)
                .forEach(this::abandon);
    }

    /** Routing keys are not stored, so one that was replaced before a restart is gone. */
    private void abandon(Delivery retired) {
        logger.atWarn()
                .addKeyValue("cluster_id", retired.alert().cluster())
                .addKeyValue("receiver", outbox.receiver().server())
                .addKeyValue("dedup_key", AlertText.dedupKey(retired.alert()))
                .log("alert_left_open_with_old_key");
        table.remove(retired);
    }
}
