package io.quorumwatch.notify.alertmanager;

import io.quorumwatch.bus.Outage;
import io.quorumwatch.notify.Alert;
import io.quorumwatch.notify.Channel;
import io.quorumwatch.notify.Delivery;
import io.quorumwatch.notify.DeliveryContext;
import io.quorumwatch.notify.HostNote;
import io.quorumwatch.notify.Outbox;
import io.quorumwatch.notify.Statement;
import io.quorumwatch.notify.Transport;
import io.quorumwatch.notify.Transport.Destination;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether Alertmanager has passed on the page about a store or a lost host. It also accepts an alert that a silence or an inhibition suppresses,
 * and such a page must stand for no other. A page that was audible once stays so here, because the person whom it woke may silence it.
 */
final class AudiblePages {

    /** Its time is the start of the cause. */
    private static final String AUDIBLE = "audible";

    private static final Duration RETRY = Duration.ofSeconds(2);

    /** A silence can end, or the list can be unavailable for good. */
    private static final Duration RECHECK = Duration.ofMinutes(1);

    /** The lookups of one page that follow each other closely. */
    private static final int QUICK_LOOKUPS = 10;

    private final Outbox outbox;
    private final DeliveryContext shared;
    private final Transport transport;

    private record Page(String cluster, Channel channel) {}

    /** The start of the latest cause whose page was audible. */
    private final Map<Page, Instant> audible = new HashMap<>();

    private List<Delivery> lookedUp = List.of();
    private int lookups;
    private boolean inFlight;
    private long dueNanos;
    private Runnable listener = () -> {};

    AudiblePages(Outbox outbox, Transport transport) {
        this.outbox = outbox;
        this.transport = transport;
        shared = outbox.shared();
    }

    boolean wasAudible(String cluster, Channel channel, Instant causeStart) {
        return causeStart.equals(audible.get(new Page(cluster, channel)))
                || outbox.receipts().hasMark(cluster, channel, AUDIBLE, causeStart);
    }

    void afterLookup(Runnable next) {
        listener = next;
    }

    boolean awaitsFirstLookup(Delivery page) {
        return isUnconfirmed(page) && (!lookedUp.contains(page) || (inFlight && lookups == 1));
    }

    /** Reads Alertmanager's alerts if it has accepted such a page that has not been audible yet. The request delays no other. */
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
                    listener.run();
                });
    }

    private boolean isUnconfirmed(Delivery delivery) {
        Alert alert = delivery.alert();
        Instant start = causeStart(alert);
        return start != null
                && alert.pages()
                && delivery.expiresAt() != null
                && !wasAudible(alert.cluster(), alert.channel(), start);
    }

    /** Returns null if the alert can stand for no other. */
    private @Nullable Instant causeStart(Alert alert) {
        Outage outage = alert.content().outage();
        if (alert.outage()) {
            return outage != null && shared.isStore(alert.cluster()) ? outage.startedAt() : null;
        }
        HostNote primaries = HostNote.find(Statement.FENCES, alert.news().current());
        return primaries == null || alert.reasons().causedBy() != null ? null : primaries.since();
    }

    private void confirm(Alert page) {
        Instant start = causeStart(page);
        audible.keySet()
                .removeIf(each -> !shared.isStore(each.cluster())
                        && outbox.table().of(each.cluster()).isEmpty());
        if (start != null) {
            audible.put(new Page(page.cluster(), page.channel()), start);
            outbox.receipts().mark(page, AUDIBLE, start);
        }
    }
}
