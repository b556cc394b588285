package io.quorumwatch.notify;

import io.quorumwatch.notify.HeldMessage.Effect;
import io.quorumwatch.notify.Integration.Occasion;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads why a delivery has sent nothing yet from its rows and its {@link DeliveryHolds}. It decides nothing. */
record HoldReasons(Outbox outbox, DeliveryProtocol protocol) {

    /** Empty if it has nothing to send, if its message is on its way, or if {@link FoldedPages} lists it. */
    Optional<HeldMessage> of(Delivery delivery) {
        if (delivery.isFolded()) {
            return Optional.empty();
        }
        if (delivery.isPending()) {
            return ofMessage(delivery);
        }
        Alert deferred = delivery.holds.latePage.deferred();
        if (deferred != null) {
            String status = Occasion.UPDATE.title(deferred);
            return held(
                    delivery,
                    status,
                    DeliveryReason.LATE_PAGE,
                    delivery.holds.latePage.openUntilNanos(),
                    Effect.DELAYS_UPDATE);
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
        if (firing && delivery.holds.reevaluation.isActive(nanos)) {
            return held(delivery, DeliveryReason.REEVALUATION, delivery.holds.reevaluation.untilNanos(), firing);
        }
        if (delivery.holds.outagePage.isActive(nanos)) {
            return held(delivery, NewsRow.OUTAGE, delivery.holds.outagePage.untilNanos(), firing);
        }

        return switch (delivery.holds.late.hold()) {
            case RECOVERING -> held(delivery, DeliveryReason.RECOVERING, null, firing);
            case UNCONFIRMED -> held(delivery, DeliveryReason.UNCONFIRMED, null, firing);
            case NONE ->
                delivery.messages.hasFailed() || outbox.attempts().isFailing()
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
        Reason hold = delivery.holds.news.reason();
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
                delivery, status, reason, untilNanos, delivery.messages.hasFailed() ? Effect.FOLLOWS_FAILURE : effect);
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
