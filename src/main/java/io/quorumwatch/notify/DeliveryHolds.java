package io.quorumwatch.notify;

import io.quorumwatch.notify.HeldMessage.Effect;
import io.quorumwatch.notify.Integration.Occasion;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads why a delivery has sent nothing yet from the results that its rows and holds have left on it. It decides nothing.
 *
 * <p>The agent holds back an alert that may no longer be true, for example after its own network has failed. Each such hold has a limit, which no
 * further failure restarts:
 *
 * <ul>
 *   <li>The alert reports a cluster that the agent cannot see, and a connection to the receiver has failed too: one scrape after the first
 *       good connection, until that has failed, or for {@code poll-every}, {@code scrape-timeout} and 4 s.
 *   <li>It reports that another receiver is failing: two minutes after the first good connection.
 *   <li>It is late, and its conditions are recovering: their recovery period. If one becomes true again, it leaves at once.
 *   <li>It comes from stored state, and has no record of a delivery, or one that is incomplete or over four minutes old: 45 s.
 *   <li>Alertmanager accepted it before a restart, or a pause of 15 s or more: until a scrape confirms the fault, at most 45 s. If it still
 *       fires there, it leaves 13 s before it would expire. An outage alert waits on while the cluster serves and nothing else pages.
 *   <li>It says "is down", but is not a page yet: 15 s.
 *   <li>It is left to another agent of the fleet: 10 s for each agent that ranks higher, up to 30 s. A change of rank adds up to 20 s.
 * </ul>
 *
 * <p>A new hold needs a {@link DeliveryReason} and a case here.
 */
record DeliveryHolds(Outbox outbox, DeliveryProtocol protocol) {

    /** Empty if it has nothing to send, or if its message is on its way. */
    Optional<HeldMessage> of(Delivery delivery) {
        if (delivery.isPending()) {
            return ofMessage(delivery);
        }
        if (delivery.deferredChange != null) {
            String status = Occasion.UPDATE.title(delivery.deferredChange.next());
            return held(delivery, status, DeliveryReason.LATE_PAGE, delivery.openUntilNanos, Effect.DELAYS_UPDATE);
        }
        boolean upToDate = delivery.alert.resolved()
                || delivery.retired
                || (protocol.sendsEveryChange() && !delivery.isUnannounced());
        return upToDate ? Optional.empty() : ofNews(delivery);
    }

    /** A firing message counts as that of a fault, because it continues the wait of the news that made it due. */
    private Optional<HeldMessage> ofMessage(Delivery delivery) {
        long nanos = outbox.shared().nanos();
        boolean firing = !delivery.alert.resolved();
        if (firing && delivery.awaitsReevaluation(nanos)) {
            return held(delivery, DeliveryReason.REEVALUATION, delivery.heldUntilNanos, firing);
        }
        if (delivery.awaitsOutagePage(nanos)) {
            return held(delivery, NewsRow.OUTAGE, delivery.outagePageDueNanos(), firing);
        }

        return switch (delivery.hold) {
            case RECOVERING -> held(delivery, DeliveryReason.RECOVERING, null, firing);
            case UNCONFIRMED -> held(delivery, DeliveryReason.UNCONFIRMED, null, firing);
            case NONE ->
                delivery.failedMessage != null || outbox.attempts().isFailing()
                        ? held(
                                delivery,
                                DeliveryReason.RETRY,
                                delivery.retries.dueNanos() > nanos ? delivery.retries.dueNanos() : null,
                                firing)
                        : Optional.empty();
        };
    }

    private Optional<HeldMessage> ofNews(Delivery delivery) {
        boolean first = delivery.isUnannounced();
        Optional<NewsTimer.Timed> next = delivery.newsTimer.next();
        boolean fault = first || next.filter(news -> news.rule().reportsFault()).isPresent();
        Reason hold = delivery.newsHold;
        if (hold != null
                && next.filter(news -> news.dueNanos() <= outbox.shared().nanos())
                        .isPresent()) {
            return held(delivery, hold, null, fault);
        }
        if (next.isPresent()) {
            return held(delivery, next.get().rule().row(), next.get().dueNanos(), fault);
        }
        return first && delivery.alert.news().says(Statement.ROUTINE)
                ? held(delivery, NewsRow.ABSENCE_GRACE, null, true)
                : Optional.empty();
    }

    private Optional<HeldMessage> held(Delivery delivery, Reason reason, @Nullable Long untilNanos, boolean fault) {
        String status = (delivery.opened ? Occasion.UPDATE : Occasion.FIRST).title(delivery.alert);
        Effect effect = fault ? Effect.HIDES_FAULT : Effect.DELAYS_UPDATE;
        return held(
                delivery, status, reason, untilNanos, delivery.failedMessage != null ? Effect.FOLLOWS_FAILURE : effect);
    }

    private Optional<HeldMessage> held(
            Delivery delivery, String status, Reason reason, @Nullable Long untilNanos, Effect effect) {
        DeliveryContext shared = outbox.shared();
        Instant until = untilNanos == null
                ? null
                : shared.clock().wall().plusNanos(untilNanos - shared.nanos()).truncatedTo(ChronoUnit.SECONDS);
        Alert alert = delivery.alert;
        return Optional.of(new HeldMessage(alert.cluster(), alert.content().id(), status, reason, until, effect));
    }
}
