package io.quorumwatch.notify.pagerduty;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.notify.Alert;
import io.quorumwatch.notify.AlertTable;
import io.quorumwatch.notify.Channel;
import io.quorumwatch.notify.Delivery;
import io.quorumwatch.notify.DeliveryContext;
import io.quorumwatch.notify.Outbox;
import io.quorumwatch.notify.PageFault;
import io.quorumwatch.notify.PageReasons;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An acknowledged alert absorbs every trigger with its key, so a {@linkplain PageFault new reason} for an open page gets another key. The
 * page stays one delivery. It is sent under the latest key whose reason lasts, so that no update reopens an alert that a person has resolved
 * after its repair. When it ends, each further key gets a resolution of its own.
 *
 * <p>A new reason waits 10 s, so that its symptoms share one alert. A risk to data during an outage never uses the first key, which an
 * agent that lost its state may have left open.
 */
final class FurtherAlerts {

    /** A new reason waits this long for its cause, which may be that of the page, and for its other symptoms. */
    private static final Duration GATHERING = Duration.ofSeconds(10);

    private final AlertTable table;
    private final DeliveryContext shared;
    private final KeyReceipts receipts;

    /** Since when each page has had a new reason. */
    private final Map<Delivery, Long> waitingSinceNanos = new HashMap<>();

    /** When each page has last woken a person, if that is within the gathering. */
    private final Map<Delivery, Long> triggeredNanos = new HashMap<>();

    /** What each page said when it became due under its first key, until a key has woken a person. */
    private final Map<Delivery, Alert> firstRevisions = new HashMap<>();

    FurtherAlerts(Outbox outbox, KeyReceipts receipts) {
        table = outbox.table();
        shared = outbox.shared();
        this.receipts = receipts;
    }

    /** Returns the delivery's next alert with the reasons so far. If that ends the page, it adds the resolutions of the further keys. */
    Alert continuing(Delivery delivery, Alert next) {
        Alert before = delivery.alert();
        if (before.outage()) {
            return next;
        }
        PageReasons reasons = recorded(delivery);
        if (next.pages()) {
            return next.withReasons(receipts.receipts().isResolvedSince(before) ? reasons.forgetting() : reasons);
        }
        Incident content = before.content();
        Alert resolved = next.resolved() ? next : before.resolve(next.content().at(), null, content.causes());
        for (String key : reasons.keys()) {
            table.save(delivery.furtherResolution(resolved.withReasons(PageReasons.NONE.sendingUnder(key))));
        }
        // The first key stays open until PagerDuty has its resolution, and would absorb a page that begins before that.
        return next.withReasons(next.resolved() ? reasons.withoutKeys() : PageReasons.NONE);
    }

    /** Returns the alert's reasons, with those that another agent or an earlier release has sent. */
    private PageReasons recorded(Delivery delivery) {
        Alert alert = delivery.alert();
        PageReasons reasons = alert.reasons();
        if (alert.pages() && !reasons.hasTriggered(null) && !delivery.opensOrRaises() && showsFault(alert)) {
            reasons = reasons.triggered(null, faults(alert)).adding(PageFault.traitsOf(alert.news()));
        }
        for (String key : delivery.isRetired() ? List.<String>of() : receipts.openReasons(alert)) {
            if (table.get(alert.alias(), delivery.slot() + "/" + key) == null && !reasons.hasTriggered(key)) {
                reasons = alert.pages() && receipts.isOpenInIncident(alert, key)
                        ? reasons.triggered(key, faults(alert))
                        : reasons.listing(key);
            }
        }
        // An outage moves a waiting page to a risk's key, although another agent may just have sent it under the first.
        Alert first = firstRevisions.get(delivery);
        if (first != null && alert.reasons().key() != null && !reasons.hasTriggered(null) && receipts.cover(first)) {
            reasons = reasons.triggered(null, faults(first));
        }
        return reasons;
    }

    /** An alert that is only assumed to be open may have the content of an incident that has ended. */
    private static boolean showsFault(Alert alert) {
        return alert.content().conditions().stream().anyMatch(IncidentCondition::firing);
    }

    void reviewAll() {
        waitingSinceNanos.keySet().removeIf(each -> !table.contains(each));
        firstRevisions.keySet().removeIf(each -> !table.contains(each));
        triggeredNanos.values().removeIf(this::hasGathered);
        table.all().forEach(this::review);
    }

    /** Chooses the key of a page, and revises the page if a new reason is due. */
    void review(Delivery delivery) {
        Alert alert = delivery.alert();
        boolean besideOutage = hasOpenOutage(alert);
        if (!alert.pages() || alert.outage() || alert.reasons().hasTriggered(null)) {
            firstRevisions.remove(delivery);
        } else if (!besideOutage && alert.reasons().key() == null) {
            firstRevisions.putIfAbsent(delivery, alert);
        }
        boolean needsFirstKey =
                !delivery.isOpened() && !besideOutage && alert.reasons().key() == null;
        if (!alert.pages() || alert.outage() || delivery.isRetired() || needsFirstKey) {
            waitingSinceNanos.remove(delivery);
            return;
        }
        PageReasons reasons = recorded(delivery);
        List<PageFault> faults = faults(alert);
        List<String> keys = List.of();
        if (reasons.hasTriggered(null) || besideOutage) {
            List<PageFault> own =
                    besideOutage ? faults.stream().filter(PageFault::risksData).toList() : faults;
            reasons = reasons.including(covered(delivery, own, reasons));
            keys = furtherKeys(own, reasons);
        }
        String due = dueKey(delivery, keys, reasons);
        Alert next = alert.withReasons(reasons.sendingUnder(due != null ? due : lastingKey(faults, reasons)));
        if (due != null && !(due.equals(alert.reasons().key()) && delivery.isPending())) {
            table.replace(delivery, next.revised(alert.content().at()));
        } else if (!next.equals(alert)) {
            table.amend(delivery, next);
        }
    }

    /** An outage's own alert reports on-call's faults, except for a new risk to data. */
    private boolean hasOpenOutage(Alert alert) {
        Delivery outage = table.get(alert.alias(), Channel.OUTAGE.key());
        return alert.channel().equals(Channel.ON_CALL)
                && outage != null
                && !outage.alert().resolved();
    }

    /**
     * A symptom stays covered when the diagnosis changes. Members are scraped in turn, so a fault that they share shows on the others
     * just after its page.
     */
    private List<PageFault> covered(Delivery delivery, List<PageFault> faults, PageReasons reasons) {
        Long triggered = triggeredNanos.get(delivery);
        boolean recent = triggered != null && !hasGathered(triggered);
        return faults.stream()
                .filter(each -> (recent && each.hasReportedCondition(reasons)) || each.furtherKey(reasons) == null)
                .toList();
    }

    private boolean hasGathered(long sinceNanos) {
        return shared.nanos() - sinceNanos >= GATHERING.toNanos();
    }

    private static List<String> furtherKeys(List<PageFault> faults, PageReasons reasons) {
        return faults.stream()
                .filter(PageFault::current)
                .flatMap(each -> Stream.ofNullable(each.furtherKey(reasons)))
                .toList();
    }

    /** Reasons that come together share one alert. A page's first trigger does not wait for them. */
    private @Nullable String dueKey(Delivery delivery, List<String> keys, PageReasons reasons) {
        if (keys.isEmpty()) {
            waitingSinceNanos.remove(delivery);
            return null;
        }
        long since = waitingSinceNanos.computeIfAbsent(delivery, first -> shared.nanos());
        String chosen = delivery.alert().reasons().key();
        if (chosen != null && keys.contains(chosen)) {
            return chosen;
        }
        return hasGathered(since) || !reasons.hasTriggered(null) ? keys.get(0) : null;
    }

    private static @Nullable String lastingKey(List<PageFault> faults, PageReasons reasons) {
        return reasons.keys().stream()
                .filter(reasons::hasTriggered)
                .filter(key -> faults.stream().anyMatch(each -> each.current() && each.hasKey(key)))
                .reduce((earlier, later) -> later)
                .orElse(reasons.openingKey());
    }

    /** Records a request that PagerDuty has accepted from any agent. */
    void arrived(Delivery delivery, Alert sent) {
        Alert alert = delivery.alert();
        if (sent.resolved() && !alert.resolved()) {
            table.amend(delivery, alert.withReasons(alert.reasons().forgetting()));
        }
        mayHaveArrived(delivery, sent);
    }

    /** The trigger that opens a key reports all faults of its time. A later one with that key wakes nobody. */
    void mayHaveArrived(Delivery delivery, Alert sent) {
        Alert alert = delivery.alert();
        String key = sent.reasons().key();
        if (table.contains(delivery)
                && sent.pages()
                && alert.pages()
                && !alert.outage()
                && !alert.reasons().hasTriggered(key)) {
            waitingSinceNanos.remove(delivery);
            triggeredNanos.put(delivery, shared.nanos());
            table.amend(delivery, alert.withReasons(alert.reasons().triggered(key, faults(sent))));
        }
    }

    private List<PageFault> faults(Alert alert) {
        return PageFault.of(alert, shared.context(alert).conditions());
    }
}
