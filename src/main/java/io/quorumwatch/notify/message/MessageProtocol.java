package io.quorumwatch.notify.message;

import io.quorumwatch.bus.Audience;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.notify.Alert;
import io.quorumwatch.notify.AlertRules;
import io.quorumwatch.notify.AttemptHistory.FailurePeriod;
import io.quorumwatch.notify.Channel;
import io.quorumwatch.notify.Delivery;
import io.quorumwatch.notify.DeliveryReason;
import io.quorumwatch.notify.HostNote;
import io.quorumwatch.notify.MissedAlerts;
import io.quorumwatch.notify.Outages;
import io.quorumwatch.notify.Outbox;
import io.quorumwatch.notify.Reason;
import io.quorumwatch.notify.Receipts;
import io.quorumwatch.notify.Receiver;
import io.quorumwatch.notify.SequentialProtocol;
import io.quorumwatch.notify.Statement;
import io.quorumwatch.state.host.LostHost;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Chat, mail and webhooks get each piece of news once. People can also get reminders, and one note for the alerts that they have missed. */
final class MessageProtocol extends SequentialProtocol {

    private final Receiver receiver;
    private final boolean forPeople;
    private final MissedAlerts missed = new MissedAlerts();
    private final NewsHolds holds = new NewsHolds();

    /** The alerts that wait because another audience's alert says the same. */
    private final Set<Delivery> repeats = new HashSet<>();

    MessageProtocol(Outbox outbox) {
        super(outbox);
        receiver = outbox.receiver();
        forPeople = receiver.role().isReadByPeople();
    }

    /** One message for the cluster is enough for people, whatever its audience. */
    @Override
    public boolean needsUnrecordedState(String alias, Channel channel) {
        return !forPeople || table.of(alias).isEmpty();
    }

    @Override
    public boolean sendsEndedPages() {
        return false;
    }

    @Override
    public boolean foldsPages() {
        return forPeople && !receiver.config().allChanges();
    }

    @Override
    public void apply(Delivery delivery, Alert next) {
        if (next.resolved() && isUnsentRepeat(delivery) && !receipts.announced(next)) {
            table.remove(delivery);
            return;
        }
        if (next.resolved() && endsWithItsHost(delivery)) {
            receipts.add(next, true);
            table.remove(delivery);
            return;
        }
        if (isWorthItsResolution(next)) {
            delivery.reportEnd();
        }
        if (next.resolved()
                && (delivery.isUnannounced() || (delivery.reportsEnd() && forPeople))
                && !delivery.holds.reevaluation.isActive(shared.nanos())) {
            if (forPeople && !delivery.reportsEnd() && !receipts.announced(next)) {
                table.remove(delivery);
                return;
            }
            // The alert ended before its first message, and its resolution reports it.
            if (shared.gate().isCurrent()) {
                delivery.markTried();
            }
        }
        table.set(delivery, next);
        if (!isHeld(delivery)) {
            table.reviseIfDue(delivery);
        }
    }

    /** A first message can have been due, and waiting for the outage's page, before the other alert was sent. */
    @Override
    protected boolean hasMessage(Delivery delivery) {
        return delivery.isPending() && !isUnsentRepeat(delivery);
    }

    /**
     * Whether it warned of a lost host, and another cluster's page has taken over. That page has the one resolution. A user's template may
     * need each alert's end.
     */
    private boolean endsWithItsHost(Delivery delivery) {
        HostNote host = HostNote.reportedBy(delivery.alert());
        return delivery.isFolded()
                && receiver.role().isChatOrMail()
                && host != null
                && delivery.alert().news().current().contains(Statement.FOLDED.key(host.host()))
                && delivery.alert().content().openedAt().isAfter(host.since().minus(LostHost.TOGETHER));
    }

    private boolean isUnsentRepeat(Delivery delivery) {
        return (repeats.contains(delivery) || delivery.isFolded()) && !delivery.isOpened() && !delivery.mayBeOpen();
    }

    private boolean isHeld(Delivery delivery) {
        Reason hold = null;
        repeats.remove(delivery);
        if (forPeople && !receiver.config().allChanges()) {
            hold = holds.holdOf(delivery, shared.nanos());
            if (SharedAudiences.isRepeat(delivery, table.of(delivery.alert().alias()))) {
                repeats.add(delivery);
                hold = DeliveryReason.OTHER_AUDIENCE;
            }
        }
        delivery.holds.news.set(hold);
        return hold != null || delivery.isFolded();
    }

    private static boolean isWorthItsResolution(Alert alert) {
        return Outages.isProvenDown(alert.content())
                || (alert.severity().pages()
                        && (alert.audience() == Audience.SECURITY
                                || alert.news().says(Statement.DATA)));
    }

    @Override
    public void updated(AlertRules rules) {
        String alias = rules.context().alias();
        holds.update(alias, rules.incident());
        if (!forPeople) {
            resolveSuperseded(rules.incident(), alias);
            table.limitResolutions(alias);
        }
        receipts.confirm(table.of(alias));
    }

    /**
     * A later incident shows that this agent missed the end of an earlier one. An id that a fleet has merged into an older incident
     * resolves together with that one, because they share the deduplication key.
     */
    private void resolveSuperseded(Incident incident, String alias) {
        Instant at = incident.at();
        for (Delivery each : table.of(alias)) {
            Incident content = each.alert().content();
            if (content.resolved() || each.slot().equals(incident.id())) {
                continue;
            }
            if (incident.resolved()) {
                at = at.plusMillis(1);
                apply(each, each.alert().resolve(content.resolvedAs(incident.resolution(), at)));
            } else if (content.at().isBefore(incident.openedAt())) {
                apply(
                        each,
                        each.alert()
                                .resolve(content.resolvedAs(
                                        null, incident.openedAt().minusMillis(1))));
            }
        }
    }

    @Override
    protected void reviseAlerts() {
        holds.retain(table::contains);
        repeats.removeIf(each -> !table.contains(each));
        for (Delivery each : table.all()) {
            if (isHeld(each)) {
                continue;
            }
            table.reviseIfDue(each);
            Instant reminder = reminderAt(each, shared.clock().wall());
            if (reminder != null && !shared.mayBeAcknowledged(each.alert())) {
                table.remind(each, reminder);
            }
        }
    }

    /** Returns the time of the reminder that is due, or null. It counts from the fleet's latest message, so that agents agree on it. */
    private @Nullable Instant reminderAt(Delivery delivery, Instant now) {
        Duration period = receiver.config().repeatEvery();
        Alert alert = delivery.alert();
        if (period == null
                || !delivery.isOpened()
                || delivery.isPending()
                || delivery.wasSentAfter(shared.nanos() - period.toNanos())
                || alert.content().conditions().stream()
                        .noneMatch(each -> each.unplanned()
                                && !each.recovering()
                                && each.severity().pages())) {
            return null;
        }
        Receipts.Receipt sent = receipts.open(alert.content(), alert.channel());
        Instant latest = sent == null ? alert.firedAt() : Instants.later(alert.firedAt(), sent.at());
        long periods = Duration.between(latest, now).dividedBy(period);
        return periods < 1 ? null : latest.plus(period.multipliedBy(periods));
    }

    @Override
    protected boolean hasReceipt(Alert alert) {
        return receipts.cover(alert) || (forPeople && receipts.supersede(alert));
    }

    @Override
    protected boolean resolvesNothing(Delivery delivery) {
        return delivery.alert().resolved() && isUnknownToReceiver(delivery) && !receipts.announced(delivery.alert());
    }

    /**
     * An agent that has died may have opened the alert without leaving a receipt, so a program gets the resolution while an agent is missing.
     * A person gets the resolution of an alert that failed to arrive only if it {@linkplain Delivery#reportsEnd matters}.
     */
    private boolean isUnknownToReceiver(Delivery delivery) {
        if (forPeople) {
            return delivery.isUntried() || (!delivery.isOpened() && !delivery.mayBeOpen() && !delivery.reportsEnd());
        }
        return delivery.isUntried() && shared.gate().missingAgents() == null;
    }

    @Override
    protected void discard(Delivery delivery) {
        FailurePeriod failures = outbox.attempts().failuresSince(delivery.revisedNanos());
        if (failures != null && forPeople) {
            missed.add(delivery.alert(), failures);
        }
        super.discard(delivery);
    }

    /** Adds the note of missed alerts. If a whole fleet was cut off, its first agent sends it for all. */
    @Override
    public void tick() {
        if (missed.isEmpty() || !hasCaughtUp()) {
            return;
        }
        if (shared.gate().isFirst()) {
            String agent = shared.agentName();
            Alert note = missed.note(
                    agent,
                    shared.context(MissedAlerts.alias(agent), ClusterConfig.AGENT),
                    shared.clock().wall());
            table.addOpened(note.content().id(), note);
        }
        missed.clear();
    }

    /** Whether the receiver works again, and no cluster's alert that was due meanwhile is still undecided. */
    private boolean hasCaughtUp() {
        return !outbox.attempts().isFailing()
                && table.all().stream()
                        .noneMatch(each -> each.isPending()
                                && !each.isFolded()
                                && !each.isRejected()
                                && !ClusterConfig.AGENT.equals(each.alert().cluster())
                                && outbox.attempts().failuresSince(each.revisedNanos()) != null);
    }
}
