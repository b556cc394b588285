package io.quorumwatch.notify.alertmanager;

import io.quorumwatch.bus.Outage;
import io.quorumwatch.notify.Alert;
import io.quorumwatch.notify.Channel;
import io.quorumwatch.notify.Delivery;
import io.quorumwatch.notify.DeliveryContext;
import io.quorumwatch.notify.Outbox;
import io.quorumwatch.notify.Transport;
import io.quorumwatch.notify.Transport.Destination;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Finds out whether Alertmanager has passed the page of a store on. It also accepts an alert that a silence or an inhibition suppresses,
 * and such a page must stand for no other. A page that was audible once stays so here, because the person whom it woke may silence it.
 */
final class StorePages {

    /** Its time is the start of the outage. */
    private static final String AUDIBLE = "audible";

    private static final Duration RETRY = Duration.ofSeconds(2);

    /** A silence can end, or the list can be unavailable for good. */
    private static final Duration RECHECK = Duration.ofMinutes(1);

    /** The lookups of one page that follow each other closely. */
    private static final int QUICK_LOOKUPS = 10;

    private final Outbox outbox;
    private final DeliveryContext shared;
    private final Transport transport;

    /** By store, the start of the latest outage whose page was audible. */
    private final Map<String, Instant> audible = new HashMap<>();

    private List<Delivery> lookedUp = List.of();
    private int lookups;
    private boolean inFlight;
    private long dueNanos;

    StorePages(Outbox outbox, Transport transport) {
        this.outbox = outbox;
        this.transport = transport;
        shared = outbox.shared();
    }

    boolean wasAudible(String store, Instant outageStart) {
        return outageStart.equals(audible.get(store))
                || outbox.receipts().hasMark(store, Channel.OUTAGE, AUDIBLE, outageStart);
    }

    /** Reads Alertmanager's alerts if it has accepted a store's page that has not been audible yet. The request delays no other. */
    void lookUpIfDue(Destination destination) {
        List<Delivery> pages =
                outbox.table().all().stream().filter(this::isUnconfirmed).toList();
        boolean hasNewPage = !lookedUp.containsAll(pages);
        lookedUp = hasNewPage ? lookedUp : pages;
        if (pages.isEmpty() || inFlight || (!hasNewPage && shared.nanos() < dueNanos)) {
            return;
        }
        lookedUp = pages;
        lookups = hasNewPage ? 1 : lookups + 1;
        inFlight = true;
        var unused = ActiveAlerts.read(transport, destination)
                .onSuccess(active -> pages.stream()
                        .map(Delivery::alert)
                        .filter(active::isAudible)
                        .forEach(this::confirm))
                .onComplete(done -> {
                    inFlight = false;
                    dueNanos = shared.nanos() + (lookups < QUICK_LOOKUPS ? RETRY : RECHECK).toNanos();
                });
    }

    private boolean isUnconfirmed(Delivery delivery) {
        Alert alert = delivery.alert();
        Outage outage = alert.content().outage();
        return alert.outage()
                && alert.pages()
                && outage != null
                && delivery.expiresAt() != null
                && shared.isStore(alert.cluster())
                && !wasAudible(alert.cluster(), outage.startedAt());
    }

    private void confirm(Alert page) {
        Instant start = Objects.requireNonNull(page.content().outage()).startedAt();
        audible.keySet().removeIf(store -> !shared.isStore(store));
        audible.put(page.cluster(), start);
        outbox.receipts().mark(page, AUDIBLE, start);
    }
}
