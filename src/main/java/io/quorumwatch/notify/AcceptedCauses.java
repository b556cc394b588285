package io.quorumwatch.notify;

import io.quorumwatch.bus.Outage;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.incident.activity.IncidentEvent;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Says which messages about a {@linkplain CommonCauses common cause} one receiver has accepted. Only those can stand for others. */
final class AcceptedCauses {

    /** An open alert, and what one of its messages has said about a lost host. */
    record HostMessage(Delivery delivery, HostNote note) {}

    private final Receiver receiver;
    private final AlertTable table;
    private final Receipts receipts;
    private final DeliveryContext shared;
    private final DeliveryProtocol protocol;

    /** The channel that reports an outage to this receiver. */
    private final Channel outages;

    /** By store, the start of the latest outage whose page the receiver has accepted. */
    private final Map<String, Instant> pagedOutages = new HashMap<>();

    /** Null until it is needed after a {@link #review}. */
    private @Nullable List<HostMessage> hostMessages;

    AcceptedCauses(Outbox outbox, DeliveryProtocol protocol) {
        this.protocol = protocol;
        receiver = outbox.receiver();
        table = outbox.table();
        receipts = outbox.receipts();
        shared = outbox.shared();
        outages = receiver.integration().channels().contains(Channel.OUTAGE) ? Channel.OUTAGE : Channel.ON_CALL;
    }

    /** Takes note of the latest deliveries. */
    void review() {
        Set<String> stores = shared.causes().storeOutages().keySet();
        pagedOutages.keySet().retainAll(stores);
        stores.forEach(this::notePagedOutage);
        hostMessages = null;
    }

    /** Whether the receiver has accepted the page of this outage, and has not suppressed it. */
    boolean hasPageOf(String store, StoreOutage outage) {
        notePagedOutage(store);
        boolean accepted = outage.startedAt().equals(pagedOutages.get(store))
                || receipts.hasPageSince(store, outages, outage.startedAt())
                || (outage.overSince() != null && isPageInTimeline(outage));
        return accepted && protocol.hasPassedOn(store, outages, outage.startedAt());
    }

    /** Whether the receiver has the delivery's alert as a page that is not folded, from this agent or from another. */
    boolean hasPage(Delivery delivery) {
        Alert alert = delivery.alert;
        if (alert.resolved() || alert.reasons().causedBy() != null) {
            return false;
        }
        boolean accepted = delivery.opened
                && Objects.requireNonNullElse(delivery.acceptedSeverity, alert.severity())
                        .pages()
                && (!alert.news().hasStatements() || alert.news().lastSaid(Statement.PAGE));
        Receipts.Receipt ofFleet = protocol.sendsEveryChange() ? null : receipts.open(alert.content(), alert.channel());
        return accepted || (ofFleet != null && ofFleet.severity().pages());
    }

    /**
     * Returns the messages of other clusters that name this one's member on a lost host, and whose alert still reports its own.
     *
     * @param folded whether the cluster is folded already. A pending update or a later silence of that alert then changes nothing
     */
    Stream<HostMessage> naming(String cluster, Statement kind, boolean folded) {
        if (hostMessages == null) {
            hostMessages = table.all().stream()
                    .filter(each ->
                            each.opened && !each.retired && each.alert.reasons().causedBy() == null)
                    .flatMap(this::hostMessagesOf)
                    .toList();
        }
        return hostMessages.stream()
                .filter(each -> each.note.kind() == kind
                        && !each.note.membersOf(cluster).isEmpty())
                .filter(each -> !each.delivery.alert.cluster().equals(cluster))
                .filter(each -> table.contains(each.delivery) && each.note.isReportedBy(each.delivery.alert.content()))
                .filter(each -> isAccepted(each, folded));
    }

    /** Returns the pages of other clusters that ask to fence a member of this one, and that the receiver is about to confirm. */
    Stream<HostMessage> beingConfirmed(String cluster) {
        return table.all().stream()
                .filter(each -> each.alert.pages() && each.alert.reasons().causedBy() == null)
                .filter(each -> !each.alert.resolved() && !each.alert.cluster().equals(cluster))
                .filter(protocol::isConfirming)
                .flatMap(this::hostMessagesOf)
                .filter(each -> !each.note.membersOf(cluster).isEmpty());
    }

    private boolean isAccepted(HostMessage message, boolean folded) {
        Delivery delivery = message.delivery;
        if (message.note.kind() == Statement.LOST_HOST) {
            return folded || !delivery.isPending();
        }
        return hasPage(delivery)
                && (folded || protocol.hasPassedOn(delivery.alert.cluster(), Channel.ON_CALL, message.note.since()));
    }

    /** A pager folds only pages, and only a page on fencing stands for those. */
    private Stream<HostMessage> hostMessagesOf(Delivery delivery) {
        News news = delivery.alert.news();
        List<String> reported = receiver.role().isPager() ? List.of() : news.earlier();
        return Stream.concat(
                        HostNote.all(Statement.LOST_HOST, reported), HostNote.all(Statement.FENCES, news.current()))
                .map(note -> new HostMessage(delivery, note));
    }

    /** Alertmanager's alert has an expiry while it has accepted its labels, even if a change of its text is pending. */
    private void notePagedOutage(String store) {
        Delivery delivery = table.get(store, outages.key());
        if (delivery == null || !hasPage(delivery) || delivery.delivered == 0) {
            return;
        }
        Alert alert = delivery.alert;
        Outage outage = alert.content().outage();
        boolean reportsOutage = alert.outage()
                || (Outages.pages(alert.content()) && alert.news().lastSaid(Statement.NOT_PROVEN));
        if (outage != null && reportsOutage && (!delivery.isPending() || delivery.expiresAt != null)) {
            pagedOutages.put(alert.cluster(), outage.startedAt());
        }
    }

    /** The table forgets an alert with its resolution, so after a restart, only the incident's timeline has its page. */
    private boolean isPageInTimeline(StoreOutage outage) {
        return shared.activity().eventsOf(outage.incident()).stream()
                .filter(event -> event.kind().equals(IncidentEvent.NOTIFIED)
                        && event.subject().equals(shared.nameOf(receiver)))
                .filter(event -> !event.at().isBefore(outage.startedAt()))
                .flatMap(event -> Stream.ofNullable(event.message()))
                .flatMap(message -> Stream.ofNullable(message.severity()))
                .anyMatch(Severity::pages);
    }
}
