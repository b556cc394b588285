package io.quorumwatch.notify;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.Outage;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes one receiver's {@link AlertTable} follow the incidents. */
final class Reconciler {

    private final Receiver receiver;
    private final List<Channel> channels;
    private final AlertTable table;
    private final Receipts receipts;
    private final DeliveryContext shared;
    private final DeliveryProtocol protocol;
    private final UndeliveredPages undelivered;
    private final FoldedPages folds;

    Reconciler(Outbox outbox, DeliveryProtocol protocol) {
        this.protocol = protocol;
        receiver = outbox.receiver();
        channels = receiver.integration().channels();
        table = outbox.table();
        receipts = outbox.receipts();
        shared = outbox.shared();
        undelivered = new UndeliveredPages(shared::nanos);
        folds = new FoldedPages(outbox, protocol);
    }

    FoldedPages folds() {
        return folds;
    }

    /** Makes the cluster's alerts match the latest state of its incident. New ones are not sent before {@code heldUntilNanos}. */
    void update(Incident incident, ClusterContext context, long heldUntilNanos) {
        Outage outage = Outage.of(incident);
        boolean outageApart =
                outage != null && channels.contains(Channel.OUTAGE) && !isInOnCallAlert(outage, context.alias());
        Alert openOutage = openAlert(table.get(context.alias(), Channel.OUTAGE.key()));
        AlertRules rules = new AlertRules(receiver, incident, context, outageApart, openOutage);
        folds.update(rules, () -> update(incident, context, heldUntilNanos));
        for (Channel channel : channels) {
            adoptFromFleet(rules, channel);
            reconcile(rules, channel, heldUntilNanos);
        }
        protocol.updated(rules);
    }

    /** Assumes that alerts without a record are open. PagerDuty is left out, because only the record has an alert's key. */
    void assumeUnrecorded(Incident incident, ClusterContext context, List<Channel> audiences) {
        if (receiver.role() != ReceiverRole.PAGER) {
            assumeOpen(incident, context, audiences);
        }
    }

    /** Adds alerts that may be open at the receiver, so that the next update resolves or repeats them. */
    void assumeOpen(Incident incident, ClusterContext context, List<Channel> audiences) {
        AlertRules rules = new AlertRules(receiver, incident, context, false, null);
        for (Channel each : audiences) {
            Channel channel = channels.contains(Channel.INCIDENT) ? Channel.INCIDENT : each;
            String slot = slot(channel, incident);
            if (table.get(context.alias(), slot) == null
                    && protocol.needsUnrecordedState(context.alias(), channel)
                    && receiver.routes(
                            incident.watched(), context.allLabels(), Objects.requireNonNull(each.audience()))) {
                table.addOpened(slot, rules.adopt(channel, incident.severity(), incident.openedAt()));
            }
        }
    }

    /** Applies the changes that have waited for the delivery of a page. */
    void resumeDeferredChanges() {
        table.all().forEach(undelivered::resumeIfDue);
    }

    private void adoptFromFleet(AlertRules rules, Channel channel) {
        String alias = rules.context().alias();
        String slot = slot(channel, rules.incident());
        Receipts.Receipt sent =
                openAlert(table.get(alias, slot)) == null ? receipts.open(rules.incident(), channel) : null;
        if (sent != null && isUnknownHere(sent, alias, channel, slot)) {
            Alert alert =
                    shared.identities().withTimeOfFleet(rules.adopt(channel, sent.severity(), sent.at()), receipts);
            table.addOpened(slot, AlertIdentities.withLabelsOfFleet(protocol.adopt(alert), receipts));
        }
    }

    /** Whether another agent opened the alert while this one had no record of it, or after the resolution that this one still holds. */
    private boolean isUnknownHere(Receipts.Receipt sent, String alias, Channel channel, String slot) {
        return table.of(alias).stream()
                .filter(each -> channel.equals(Channel.INCIDENT)
                        ? each.channel.equals(slot)
                        : (each.alert.channel().equals(channel) && !each.retired))
                .allMatch(each ->
                        each.alert.resolved() && each.alert.content().at().isBefore(sent.at()));
    }

    private void reconcile(AlertRules rules, Channel channel, long heldUntilNanos) {
        Incident incident = rules.incident();
        String slot = slot(channel, incident);
        Delivery delivery = table.get(rules.context().alias(), slot);
        Alert wanted = rules.next(channel, openAlert(delivery));
        if (wanted == null) {
            return;
        }
        FoldedPages.Routing routing = folds.apply(delivery, wanted);
        boolean wasFolded = delivery != null && delivery.isFolded();
        if (delivery != null && !wanted.resolved()) {
            delivery.holds.folded = routing.held();
        }
        Alert next = routing.alert();
        if (next == null) {
            return;
        }
        if (delivery != null
                && !wasFolded
                && protocol.sendsEndedPages()
                && undelivered.defer(
                        delivery, next, rules.context().conditions(), () -> update(incident, rules.context(), 0))) {
            return;
        }
        next = shared.identities().identify(openAlert(delivery), next, receipts);
        if (!next.resolved()) {
            next = protocol.prepare(delivery, next);
        }
        if (delivery == null) {
            delivery = table.create(slot, next);
            delivery.holds.reevaluation.holdUntil(heldUntilNanos);
            delivery.holds.folded = routing.held();
            delivery.untried = true;
            delivery.revisedNanos = shared.nanos();
            protocol.apply(delivery, next);
        } else if (isContradicted(delivery, next, incident)) {
            protocol.apply(delivery, next.revised(incident.at()));
            delivery.sendFor(DeliveryReason.OUT_OF_DATE);
        } else if (!next.equals(delivery.alert)) {
            protocol.apply(delivery, next);
        }
    }

    /** Whether this agent has nothing to send, although the receiver's latest message from the fleet says something else. */
    private boolean isContradicted(Delivery delivery, Alert next, Incident incident) {
        return !delivery.isFolded()
                && !delivery.isPending()
                && !delivery.isUnannounced()
                && !next.resolved()
                && (next.severity().pages() || !delivery.hasWaitingNews())
                && receipts.contradict(delivery.alert, incident);
    }

    /** Releases before 0.5.0 stored an outage as part of the on-call alert. It stays in the alert in which it began. */
    private boolean isInOnCallAlert(Outage outage, String alias) {
        return outage.open()
                && openAlerts(alias, Channel.OUTAGE).findAny().isEmpty()
                && openAlerts(alias, Channel.ON_CALL).anyMatch(alert -> Outages.pages(alert.content()));
    }

    private Stream<Alert> openAlerts(String alias, Channel channel) {
        return table.of(alias).stream()
                .map(each -> each.alert)
                .filter(alert -> !alert.resolved() && alert.channel().equals(channel));
    }

    private static @Nullable Alert openAlert(@Nullable Delivery delivery) {
        return delivery == null || delivery.alert.resolved() ? null : delivery.alert;
    }

    private static String slot(Channel channel, Incident incident) {
        return channel.equals(Channel.INCIDENT) ? incident.id() : channel.key();
    }
}
