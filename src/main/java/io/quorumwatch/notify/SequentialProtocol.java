package io.quorumwatch.notify;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.notify.DeliveryFailure.Scope;
import io.quorumwatch.notify.Integration.Occasion;
import io.quorumwatch.notify.LateAlerts.Hold;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Sends each revision of an alert once, in a request of its own. In a fleet, the agent that ranks first sends it, and each other agent
 * waits its turn for a receipt.
 */
public abstract class SequentialProtocol implements DeliveryProtocol {

    /**
     * What a standby agent adds to its delay for an update. If replication has merged two changes, an update can be due here while the first
     * agent still {@linkplain NewsRule#GATHERING gathers} it. That takes as long as the delay, so both would send at once.
     */
    private static final Duration UPDATE_ALLOWANCE = Duration.ofSeconds(5);

    protected final Outbox outbox;
    protected final AlertTable table;
    protected final Receipts receipts;
    protected final DeliveryContext shared;

    /** The message for which the latest request sends an earlier resolution first. */
    private @Nullable Delivery waiting;

    /** The same message, once that resolution has had its last attempt. */
    private @Nullable Delivery overtaking;

    protected SequentialProtocol(Outbox outbox) {
        this.outbox = outbox;
        table = outbox.table();
        receipts = outbox.receipts();
        shared = outbox.shared();
    }

    /** Gives a new revision to each alert that needs a message now. */
    protected abstract void reviseAlerts();

    /** Whether the fleet's receipts show that the receiver has this revision, or no longer needs it. */
    protected abstract boolean hasReceipt(Alert alert);

    /** Whether the delivery has a message that could be sent. */
    protected boolean hasMessage(Delivery delivery) {
        return delivery.isPending();
    }

    /** Whether it is the resolution of an alert that the receiver never got, and is of no use there. */
    protected boolean resolvesNothing(Delivery delivery) {
        return false;
    }

    /** Drops a delivery that {@link #resolvesNothing}. */
    protected void discard(Delivery delivery) {
        table.drop(delivery, "the alert was never sent");
    }

    /** Records in the receipts and in the incident's timeline that the receiver has a new revision. */
    protected void record(Delivery delivery, Alert sent, boolean sentHere) {
        receipts.add(sent, sentHere);
        if (sentHere) {
            outbox.recorder()
                    .notified(delivery, sent, outbox.receiver().config().allChanges());
        }
    }

    @Override
    public final @Nullable Notification next() {
        reviseAlerts();
        outbox.updateHolds(this::hasMessage);
        waiting = null;
        List<Delivery> due = new ArrayList<>(outbox.due(this::hasMessage));
        due.sort(Comparator.comparing(each -> !each.equals(overtaking)));
        for (Delivery each : due) {
            Notification notification = table.contains(each) ? advance(each) : null;
            if (notification != null) {
                return notification;
            }
        }
        return null;
    }

    /** Settles, holds or drops a delivery that is due, or returns the request that it needs. */
    private @Nullable Notification advance(Delivery delivery) {
        if (isDeliveredByAnotherAgent(delivery)) {
            settle(delivery);
            return null;
        }
        if (!isThisAgentsTurn(delivery)) {
            return null;
        }
        if (delivery.holds.late.hold() != Hold.NONE) {
            delivery.untried = false;
            return null;
        }
        if (resolvesNothing(delivery)) {
            discard(delivery);
            return null;
        }
        return render(delivery.equals(overtaking) ? delivery : afterEarlierResolution(delivery));
    }

    private boolean isDeliveredByAnotherAgent(Delivery delivery) {
        return !isSentByEveryAgent(delivery) && hasReceipt(delivery.alert);
    }

    private boolean isThisAgentsTurn(Delivery delivery) {
        Duration waited = delivery.holds.standby.waited(shared.nanos());
        return isSentByEveryAgent(delivery)
                || (waited.compareTo(standbyDelay(delivery)) >= 0
                        && !shared.gate().awaitsReceipts(delivery.alert.cluster()));
    }

    private Duration standbyDelay(Delivery delivery) {
        Duration delay = shared.gate().standbyDelay(delivery.alert.cluster());
        boolean update = isOpen(delivery) && !delivery.alert.resolved();
        return update && !delay.isZero() ? delay.plus(UPDATE_ALLOWANCE) : delay;
    }

    /** Whether the receiver has the alert open, from this agent or from another. */
    private boolean isOpen(Delivery delivery) {
        return delivery.opened || receipts.open(delivery.alert.content(), delivery.alert.channel()) != null;
    }

    private static boolean isSentByEveryAgent(Delivery delivery) {
        return delivery.retired || delivery.holds.standby.isWaived();
    }

    /** Completes a delivery that another agent has made. */
    private void settle(Delivery delivery) {
        if (receipts.skipped(delivery.alert)) {
            table.drop(delivery, "another agent has sent a later incident");
        } else {
            delivery.clearNews();
            outbox.silences().end(delivery.alert.cluster());
            complete(delivery, delivery.alert, false);
        }
    }

    /** Where successive alerts share a key, a resolution cannot follow the next alert, and is tried before it. */
    private Delivery afterEarlierResolution(Delivery delivery) {
        for (Delivery earlier : resolutionsBefore(delivery)) {
            if (resolvesNothing(earlier)) {
                discard(earlier);
            } else if (isDeliveredByAnotherAgent(earlier)) {
                settle(earlier);
            } else {
                waiting = delivery;
                return earlier;
            }
        }
        return delivery;
    }

    /** Returns the waiting resolutions of earlier alerts with the same key, oldest first. */
    private List<Delivery> resolutionsBefore(Delivery delivery) {
        Alert alert = delivery.alert;
        Instant end = alert.resolved() ? alert.content().at() : Instant.MAX;
        return table.of(alert.alias()).stream()
                .filter(each -> !delivery.retired && !each.retired && each.alert.resolved())
                .filter(each -> each.alert.channel().equals(alert.channel())
                        && Objects.equals(each.alert.start(), alert.start())
                        && Objects.equals(
                                each.alert.reasons().key(), alert.reasons().key()))
                .filter(each -> each.alert.content().at().isBefore(end))
                .sorted(Comparator.comparing(each -> each.alert.content().at()))
                .toList();
    }

    private @Nullable Notification render(Delivery delivery) {
        delivery.clearNews();
        Alert alert = delivery.alert;
        Occasion occasion = !isOpen(delivery) ? Occasion.FIRST : delivery.reminds ? Occasion.REMINDER : Occasion.UPDATE;
        Integration integration = outbox.receiver().integration();
        Incident previous =
                occasion == Occasion.UPDATE && integration.role().isReadByPeople() ? delivery.sentContent : null;
        delivery.untried = false;
        delivery.sentContent = null;
        String body = outbox.render(
                delivery,
                occasion,
                delivery.reason(),
                context -> integration.render(
                        alert,
                        occasion,
                        context.updating(previous),
                        shared.clock().wall()));
        if (body == null) {
            overtaking = delivery.hasLostItsTurn() ? waiting : null;
            return null;
        }
        return new Notification(body, Map.of(delivery, alert), delivery.retired ? delivery.destination : null);
    }

    @Override
    public void delivered(Notification notification, Transport.Response response, Duration roundTrip) {
        outbox.succeeded();
        overtaking = null;
        notification.alerts().forEach((delivery, sent) -> {
            if (table.contains(delivery)) {
                complete(delivery, sent, true);
            }
        });
    }

    private void complete(Delivery delivery, Alert sent, boolean sentHere) {
        boolean first = !delivery.hasAccepted(sent);
        delivery.accepted(sent, sentHere, shared.nanos());
        if (first && !sentHere) {
            outbox.lastRejection().deliveredByPeer();
        }
        if (first && !delivery.retired) {
            record(delivery, sent, sentHere);
        }
        receipts.confirm(table.of(sent.alias()));
        for (Delivery earlier : resolutionsBefore(delivery)) {
            if (!sentHere && hasReceipt(earlier.alert)) {
                settle(earlier);
            } else {
                table.drop(earlier, "a later incident could not wait for it");
            }
        }
        if (sent.resolved() && !delivery.isPending()) {
            table.remove(delivery);
        } else if (first) {
            table.save(delivery);
        }
    }

    @Override
    public boolean failed(Notification notification, Scope scope, String reason) {
        outbox.failed(notification, scope, reason);
        boolean turnEnded = scope != Scope.RECEIVER
                && notification.alerts().keySet().stream().anyMatch(Delivery::hasLostItsTurn);
        overtaking = turnEnded ? waiting : null;
        return overtaking != null;
    }
}
