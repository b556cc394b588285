package io.quorumwatch.notify.alertmanager;

import io.quorumwatch.notify.Alert;
import io.quorumwatch.notify.AlertRules;
import io.quorumwatch.notify.AlertTable;
import io.quorumwatch.notify.AlertText;
import io.quorumwatch.notify.Channel;
import io.quorumwatch.notify.Delivery;
import io.quorumwatch.notify.DeliveryContext;
import io.quorumwatch.notify.DeliveryFailure.Scope;
import io.quorumwatch.notify.DeliveryProtocol;
import io.quorumwatch.notify.DeliveryReason;
import io.quorumwatch.notify.Integration;
import io.quorumwatch.notify.LateAlerts.Hold;
import io.quorumwatch.notify.Notification;
import io.quorumwatch.notify.Outbox;
import io.quorumwatch.notify.Reason;
import io.quorumwatch.notify.Transport;
import io.quorumwatch.notify.Transport.Destination;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Alertmanager identifies alerts by their labels, deduplicates them and lets them expire. So every agent sends it every alert each minute.
 *
 * <p>A resolution is repeated unless a lookup of the {@link ActiveAlerts} shows that another agent has reopened the alert. A new page or a retry
 * causes no lookup, but a page can wait behind one as long as behind any request, which is 10 s.
 */
final class AlertmanagerProtocol implements DeliveryProtocol {

    /** Alertmanager gets every alert again at this interval, as from Prometheus. */
    static final Duration REPEAT = Duration.ofMinutes(1);

    /** Alertmanager keeps alerts in memory only, so a resolution is repeated for this long. */
    private static final Duration REPEAT_RESOLVED_FOR = Duration.ofMinutes(5);

    /** Proxies whose clocks differ must not cause an endless series of requests. */
    private static final Duration MIN_CLOCK_CORRECTION_INTERVAL = Duration.ofSeconds(10);

    private static final int MAX_BATCH = 64;

    private final AlertmanagerIntegration integration;
    private final Outbox outbox;
    private final AlertTable table;
    private final DeliveryContext shared;
    private final Transport transport;
    private final LabelSets labelSets;
    private final RestoredAlerts restored;
    private final ReceiverClock receiverClock;
    private final AudiblePages audiblePages;
    private @Nullable Destination current;
    private boolean clockRead;
    private long nextClockCorrectionNanos;

    AlertmanagerProtocol(AlertmanagerIntegration integration, Outbox outbox, Transport transport) {
        this.integration = integration;
        this.outbox = outbox;
        this.transport = transport;
        table = outbox.table();
        shared = outbox.shared();
        labelSets = new LabelSets(table, outbox.receipts());
        restored = new RestoredAlerts(table, shared);
        receiverClock = new ReceiverClock(shared.clock());
        audiblePages = new AudiblePages(outbox, transport);
    }

    @Override
    public Alert adopt(Alert alert) {
        return labelSets.asSentByFleet(
                AlertNews.withRisks(alert, shared.context(alert).conditions()));
    }

    /** An alert without a record expires. */
    @Override
    public boolean needsUnrecordedState(String alias, Channel channel) {
        return false;
    }

    @Override
    public boolean sendsEndedPages() {
        return true;
    }

    @Override
    public boolean sendsEveryChange() {
        return true;
    }

    @Override
    public boolean foldsPages() {
        return true;
    }

    @Override
    public boolean hasPassedOn(String cluster, Channel channel, Instant causeStart) {
        return audiblePages.wasAudible(cluster, channel, causeStart);
    }

    @Override
    public boolean isConfirming(Delivery page) {
        return isNewPage(page) ? !outbox.attempts().isFailing() : audiblePages.awaitsFirstLookup(page);
    }

    @Override
    public void afterConfirmation(Runnable listener) {
        audiblePages.afterLookup(listener);
    }

    /** The alert keeps its other labels, which inhibit the generated rules. */
    @Override
    public Alert folded(Alert page, String cause) {
        return page.withReasons(page.reasons().withCausedBy(cause));
    }

    @Override
    public Alert prepare(@Nullable Delivery delivery, Alert next) {
        return AlertNews.refreshed(
                delivery,
                labelSets.labelled(
                        delivery, AlertNews.withRisks(next, shared.context(next).conditions())),
                outbox.receiver().config().absenceGrace());
    }

    @Override
    public void apply(Delivery delivery, Alert next) {
        if (next.resolved()) {
            table.remove(delivery);
            labelSets.end(
                    delivery,
                    next.content().at().plus(AlertSuccession.LINGER),
                    next.content().resolution());
        } else {
            labelSets.replace(delivery, next);
            table.set(delivery, next);
            reviseIfDue(delivery);
        }
    }

    private void reviseIfDue(Delivery delivery) {
        table.reviseIfDue(delivery, alert -> {
            Alert next = labelSets.labelled(delivery, AlertNews.withFurtherFaults(alert));
            labelSets.replace(delivery, next);
            return next;
        });
    }

    @Override
    public void updated(AlertRules rules) {
        AlertSuccession succession =
                new AlertSuccession(table.of(rules.context().alias()));
        for (Delivery each : succession.deliveries()) {
            Alert next = succession.reschedule(each, rules);
            if (!next.content().equals(each.alert().content())) {
                table.amend(each, next);
            }
        }
    }

    @Override
    public @Nullable Notification next() {
        Instant now = shared.clock().wall();
        table.all().forEach(this::reviseIfDue);
        restored.release();
        outbox.updateHolds(this::hasMessage);
        List<Delivery> due = outbox.due(this::hasMessage).stream()
                .filter(each ->
                        each.holds.late.hold() == Hold.NONE && !succession(each).waits(each, now, shared.nanos()))
                .toList();
        return due.isEmpty() ? null : render(batch(due), now);
    }

    /** An end is not sent ahead of time, because a later one would take precedence. */
    private boolean hasMessage(Delivery delivery) {
        Alert alert = delivery.alert();
        boolean endsLater =
                alert.resolved() && alert.content().at().isAfter(shared.clock().wall());
        return !delivery.isUnannounced() && !endsLater;
    }

    private AlertSuccession succession(Delivery delivery) {
        return new AlertSuccession(table.of(delivery.alert().alias()));
    }

    /** After a rejection or repeated failures, alerts are sent singly to find the one that causes them. A cluster's ends share a turn. */
    private List<Delivery> batch(List<Delivery> due) {
        Delivery first = due.get(0);
        return first.isRejected() || first.hasLostItsTurn()
                ? due.stream()
                        .filter(each -> each.equals(first) || areEndsOfOneCluster(first, each))
                        .toList()
                : due.stream()
                        .filter(each -> !each.isRejected() && !each.hasLostItsTurn())
                        .limit(MAX_BATCH)
                        .flatMap(each -> Stream.concat(succession(each).accepted(shared.nanos()), Stream.of(each)))
                        .distinct()
                        // A restarted Alertmanager notifies as soon as it has the first alert of a group.
                        .sorted(Comparator.comparing(each -> each.alert().resolved()))
                        .toList();
    }

    private static boolean areEndsOfOneCluster(Delivery one, Delivery other) {
        return one.alert().alias().equals(other.alert().alias())
                && Stream.of(one, other).allMatch(each -> each.alert().resolved() && !each.isRejected());
    }

    private @Nullable Notification render(List<Delivery> batch, Instant now) {
        Map<Delivery, Alert> alerts = new LinkedHashMap<>();
        List<String> bodies = new ArrayList<>();
        Duration clockOffset = receiverClock.offset();
        for (Delivery each : batch) {
            String body = outbox.render(
                    each,
                    Integration.Occasion.FIRST,
                    reason(each),
                    context -> integration.render(
                            each.alert(),
                            context,
                            now,
                            clockOffset,
                            succession(each).doubtsService()));
            if (body != null) {
                alerts.put(each, each.alert());
                bodies.add(body);
            }
        }
        return bodies.isEmpty() ? null : new Notification(AlertmanagerIntegration.join(bodies), alerts, null);
    }

    /** Alertmanager notifies only of a label set that it does not have yet, and of its end. */
    private Reason reason(Delivery delivery) {
        if (!delivery.isPending()) {
            return DeliveryReason.REPEAT;
        }
        if (delivery.alert().resolved()) {
            boolean replaced = isReplaced(delivery.alert()) || givesWayToOutage(delivery.alert());
            return replaced ? DeliveryReason.REPLACED : delivery.reason();
        }
        return delivery.expiresAt() == null ? delivery.reason() : DeliveryReason.TEXT_CHANGED;
    }

    /** Whether the cluster's outage alert takes over from this one, whose end is therefore no recovery. */
    private boolean givesWayToOutage(Alert ended) {
        return ended.channel().equals(Channel.ON_CALL)
                && ended.content().resolution() == null
                && table.of(ended.alias()).stream()
                        .map(Delivery::alert)
                        .anyMatch(each -> each.outage() && !each.resolved());
    }

    @Override
    public void restored(Delivery delivery, long limitNanos) {
        restored.add(delivery, limitNanos);
    }

    @Override
    public void tick() {
        restored.holdAfterLongPause();
        lookUpAudiblePages();
    }

    @Override
    public void useDestination(Destination destination) {
        current = destination;
    }

    @Override
    public @Nullable Future<?> lookUp(Notification notification, Destination destination) {
        Set<Delivery> batch = notification.alerts().keySet();
        List<Future<?>> lookups = new ArrayList<>();
        if (mayEndOpenAlert(batch)) {
            lookups.add(readClock(destination));
        }
        if (needsActiveAlerts(batch)) {
            lookups.add(readActiveAlerts(destination));
        }
        return lookups.isEmpty() ? null : Future.join(lookups);
    }

    /** If this agent's clock is far behind, its first request would end the alerts that it continues. A page that nobody has sent never waits. */
    private boolean mayEndOpenAlert(Set<Delivery> batch) {
        return !clockRead
                && batch.stream()
                        .anyMatch(each -> each.isOpened() && !each.alert().resolved())
                && batch.stream().noneMatch(each -> isNewPage(each) && !each.isOpened());
    }

    /**
     * Independent agents share their labels, so what one repeats can overwrite what the other has sent since. Neither a new page nor a retry
     * waits for the list. Without it, everything is sent: a needless page is better than a lost page or resolution.
     */
    private boolean needsActiveAlerts(Set<Delivery> batch) {
        return batch.stream().anyMatch(each -> isAcceptedEnd(each) || restored.isUnconfirmed(each))
                && !outbox.attempts().isFailing()
                && batch.stream().noneMatch(AlertmanagerProtocol::isNewPage);
    }

    private Future<?> readActiveAlerts(Destination destination) {
        return ActiveAlerts.read(transport, destination).onSuccess(active -> {
            restored.update(active);
            table.all().stream()
                    .filter(each -> isAcceptedEnd(each) && wasReopened(each.alert(), active))
                    .forEach(table::remove);
        });
    }

    private static boolean isAcceptedEnd(Delivery delivery) {
        return delivery.alert().resolved() && !delivery.isPending();
    }

    private static boolean isNewPage(Delivery delivery) {
        Alert alert = delivery.alert();
        return !alert.resolved() && alert.severity().pages() && delivery.expiresAt() == null;
    }

    /**
     * Whether another agent has sent the alert since it ended here. That agent will end it, and repeating the end would close and reopen it
     * every minute. A late request of this agent has an earlier expiry.
     */
    private boolean wasReopened(Alert ended, ActiveAlerts active) {
        Instant expiry = active.expiryOf(ended);
        return expiry != null
                && expiry.isAfter(AlertmanagerIntegration.expiry(ended.content().at(), receiverClock.offset()));
    }

    @Override
    public void delivered(Notification notification, Transport.Response response, Duration roundTrip) {
        outbox.succeeded();
        boolean misdated = observeClock(response, roundTrip);
        notification.alerts().forEach((delivery, sent) -> {
            // A resolution with the wrong time may not have ended its alert.
            if (table.contains(delivery) && !(misdated && sent.resolved())) {
                complete(delivery, sent, shared.clock().wall().minus(roundTrip));
            }
        });
        if (misdated) {
            repeatAll();
        }
        lookUpAudiblePages();
    }

    private void lookUpAudiblePages() {
        if (current != null) {
            audiblePages.lookUpIfDue(current);
        }
    }

    private void complete(Delivery delivery, Alert sent, Instant sentAt) {
        boolean first = !delivery.hasAccepted(sent);
        delivery.accepted(sent, true, shared.nanos());
        restored.sent(delivery);
        if (!sent.resolved() && AlertText.labels(sent).equals(AlertText.labels(delivery.alert()))) {
            delivery.expireAt(sentAt.plus(AlertmanagerIntegration.EXPIRY));
        }
        if (first && !isReplaced(sent)) {
            labelSets.addReceipt(sent);
            // An alert that gives way to another one is no resolution of the incident.
            if (!sent.resolved() || sent.content().resolution() != null) {
                outbox.recorder().notified(delivery, sent, true);
            }
        }
        if (!delivery.isPending()) {
            delivery.sendAt(shared.nanos() + REPEAT.toNanos());
        }
        if (sent.resolved()
                && !delivery.isPending()
                && (outbox.isOlder(sent, REPEAT_RESOLVED_FOR) || mayFireElsewhere(sent))) {
            table.remove(delivery);
        } else if (first || !sent.resolved()) {
            table.save(delivery);
        }
    }

    /**
     * After a pause or a split, another agent can still have a lesser page of the open incident under these labels. Repeating its end would
     * then close and reopen it every minute.
     */
    private boolean mayFireElsewhere(Alert ended) {
        return !shared.gate().isAlone()
                && !ended.outage()
                && ended.severity().pages()
                && ended.content().resolution() == null;
    }

    private boolean isReplaced(Alert sent) {
        return sent.resolved()
                && table.of(sent.alias()).stream()
                        .anyMatch(each -> !each.alert().resolved()
                                && each.alert().channel().equals(sent.channel()));
    }

    @Override
    public boolean failed(Notification notification, Scope scope, String reason) {
        outbox.failed(notification, scope, reason);
        return false;
    }

    /**
     * Learns the receiver's time before the first alert. An alert that arrives already expired would start its Alertmanager group, and the
     * corrected one would then wait for the group's interval.
     */
    @Override
    public void probed(Destination destination) {
        if (!clockRead) {
            var unused = readClock(destination);
        }
    }

    private Future<?> readClock(Destination destination) {
        long began = shared.nanos();
        return transport.head(destination).onSuccess(response -> {
            boolean misdated = observeClock(response, Duration.ofNanos(shared.nanos() - began));
            if (misdated) {
                repeatAll();
            }
        });
    }

    /** Takes the date of a response. Returns whether the alerts that were sent so far have times by the wrong clock. */
    private boolean observeClock(Transport.Response response, Duration roundTrip) {
        clockRead = true;
        return receiverClock.observe(response.date(), roundTrip) && shared.nanos() >= nextClockCorrectionNanos;
    }

    private void repeatAll() {
        nextClockCorrectionNanos = shared.nanos() + MIN_CLOCK_CORRECTION_INTERVAL.toNanos();
        table.all().stream().filter(each -> !each.isRejected()).forEach(each -> each.sendAt(0));
    }
}
