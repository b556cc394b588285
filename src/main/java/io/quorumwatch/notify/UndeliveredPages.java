package io.quorumwatch.notify;

import java.time.Duration;
import java.time.Instant;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a page that is {@linkplain LateAlerts#isAlwaysSent always sent} firing if it ends before a pager has accepted it. A pager shows
 * nobody the resolution of an alert that it never had. The limit is {@link Outbox#RETRY_RESOLVED_FOR}.
 */
final class UndeliveredPages {

    /** How long the page stays open after its delivery. Alertmanager waits 30 s by default before it notifies. */
    static final Duration OPEN_FOR = Duration.ofMinutes(1);

    /** A page that took longer to arrive may have ended, or be about to. */
    private static final Duration LATE = Duration.ofSeconds(10);

    /** The alert that a delivery should have, and how to bring it there. */
    private record Change(Alert next, Runnable apply) {}

    /** One delivery's hold. */
    static final class State {
        private @Nullable Change change;
        private long openUntilNanos;

        /** The alert with the end or the lower severity that waits until the receiver has had the page; null if none does. */
        @Nullable
        Alert deferred() {
            return change == null ? null : change.next();
        }

        /** Returns when the alert ended, if its resolution is deferred. */
        @Nullable
        Instant endedAt() {
            return change != null && change.next().resolved()
                    ? change.next().content().at()
                    : null;
        }

        /** Until when a page that arrived late stays open. */
        long openUntilNanos() {
            return openUntilNanos;
        }

        /** Call before the delivery records that its receiver has accepted this alert, from any agent. */
        void onAccepted(Delivery delivery, Alert sent, long nanos) {
            boolean late = change != null || delivery.restored || nanos - delivery.revisedNanos >= LATE.toNanos();
            if (sent.pages() && delivery.opensOrRaises() && late) {
                openUntilNanos = nanos + OPEN_FOR.toNanos();
            }
        }
    }

    private final LongSupplier nanos;

    UndeliveredPages(LongSupplier nanos) {

        this.nanos = nanos;
    }

    /** Returns whether the change of the delivery to {@code next} must wait. If so, {@code apply} runs when it is due. */
    boolean defer(Delivery delivery, Alert next, ConditionLookup lookup, Runnable apply) {
        boolean waits = !next.pages() && mustStayOpen(delivery) && LateAlerts.isAlwaysSent(delivery.alert, lookup);
        delivery.holds.latePage.change = waits ? new Change(next, apply) : null;
        return waits;
    }

    /** The rest of such a page is in the present tense, so its title says that it has ended. */
    static String title(String title, @Nullable Instant endedAt) {
        return endedAt == null ? title : "Late page, ended at " + AlertText.TIME.format(endedAt) + ": " + title;
    }

    /** Applies the deferred change once the page has been open for long enough, or has been given up. */
    void resumeIfDue(Delivery delivery) {
        Change change = delivery.holds.latePage.change;
        if (change != null && !mustStayOpen(delivery)) {
            delivery.holds.latePage.change = null;
            change.apply().run();
        }
    }

    private boolean mustStayOpen(Delivery delivery) {
        return isUndelivered(delivery)
                || (delivery.alert.pages() && nanos.getAsLong() < delivery.holds.latePage.openUntilNanos);
    }

    private boolean isUndelivered(Delivery delivery) {
        return delivery.alert.pages()
                && delivery.isPending()
                && delivery.opensOrRaises()
                && nanos.getAsLong() - delivery.revisedNanos < Outbox.RETRY_RESOLVED_FOR.toNanos();
    }
}
