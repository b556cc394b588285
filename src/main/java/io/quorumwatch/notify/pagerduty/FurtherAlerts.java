package io.quorumwatch.notify.pagerduty;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.Topic;
import io.quorumwatch.notify.Alert;
import io.quorumwatch.notify.AlertTable;
import io.quorumwatch.notify.Channel;
import io.quorumwatch.notify.Delivery;
import io.quorumwatch.notify.DeliveryContext;
import io.quorumwatch.notify.Outbox;
import io.quorumwatch.notify.PageFault;
import io.quorumwatch.notify.PageReasons;
import io.quorumwatch.notify.Receipts;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An acknowledged alert absorbs every trigger with its key, so a {@linkplain PageFault new reason} for an open page gets another key. The
 * page stays one delivery. It is sent under the latest key whose reason lasts, so that no update reopens an alert that a person has resolved
 * after its repair. When it ends, each further key gets a resolution of its own.
 *
 * <p>A new reason waits 10 s, so that its symptoms share one alert.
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

    /** When each fault joined a page that had yet to wake a person. Another agent's trigger may precede that. */
    private final Map<Delivery, Map<Topic, Instant>> joinedAt = new HashMap<>();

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
        if (next.pages() && KeyReceipts.haveSameFirstKey(before, next)) {
            if (!reasons.hasTriggered(null)) {
                noteJoined(delivery, next.content());
            }
            return next.withReasons(reasons);
        }
        joinedAt.remove(delivery);
        Incident content = before.content();
        Alert resolved = next.resolved() ? next : before.resolve(next.content().at(), null, content.causes());
        for (String key : reasons.keys()) {
            table.save(delivery.furtherResolution(resolved.withReasons(PageReasons.NONE.sendingUnder(key))));
        }
        return next.withReasons(PageReasons.NONE);
    }

    private void noteJoined(Delivery delivery, Incident next) {
        Set<Topic> known = delivery.alert().content().conditions().stream()
                .map(IncidentCondition::topic)
                .collect(Collectors.toSet());
        next.conditions().stream()
                .map(IncidentCondition::topic)
                .filter(topic -> !known.contains(topic))
                .forEach(topic -> joinedAt.computeIfAbsent(delivery, first -> new HashMap<>())
                        .put(topic, next.at()));
    }

    /** Returns the alert's reasons, with those that another agent or an earlier release has sent. */
    private PageReasons recorded(Delivery delivery) {
        Alert alert = delivery.alert();
        PageReasons reasons = alert.reasons();
        if (alert.pages() && !reasons.hasTriggered(null) && !delivery.opensOrRaises() && showsFault(alert)) {
            reasons = reasons.triggered(null, faults(alert)).adding(PageFault.traitsOf(alert.news()));
        }
        for (String key : delivery.isRetired() ? List.<String>of() : receipts.openReasons(alert)) {
            if (table.get(alert.alias(), delivery.furtherSlot(alert, key)) == null && !reasons.hasTriggered(key)) {
                reasons = alert.pages() ? reasons.triggered(key, faults(alert)) : reasons.listing(key);
            }
        }
        return reasons;
    }

    /** An alert that is only assumed to be open may have the content of an incident that has ended. */
    private static boolean showsFault(Alert alert) {
        return alert.content().conditions().stream().anyMatch(IncidentCondition::firing);
    }

    void reviewAll() {
        waitingSinceNanos.keySet().removeIf(each -> !table.contains(each));
        joinedAt.keySet().removeIf(each -> !table.contains(each));
        triggeredNanos.values().removeIf(this::hasGathered);
        table.all().forEach(this::review);
    }

    /** Chooses the key of a page, and revises the page if a new reason is due. */
    void review(Delivery delivery) {
        Alert alert = delivery.alert();
        boolean needsFirstKey = !delivery.isOpened() && alert.reasons().key() == null;
        if (!alert.pages() || alert.outage() || delivery.isRetired() || needsFirstKey) {
            waitingSinceNanos.remove(delivery);
            return;
        }
        PageReasons reasons = recorded(delivery);
        List<PageFault> faults = faults(alert);
        List<String> keys = List.of();
        if (reasons.hasTriggered(null)) {
            List<PageFault> own = hasOpenOutage(alert)
                    ? faults.stream().filter(PageFault::risksData).toList()
                    : faults;
            reasons = reasons.including(covered(delivery, own, reasons));
            keys = furtherKeys(own, reasons);
        }
        String due = dueKey(delivery, keys);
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

    /** Reasons that come together share one alert. */
    private @Nullable String dueKey(Delivery delivery, List<String> keys) {
        if (keys.isEmpty()) {
            waitingSinceNanos.remove(delivery);
            return null;
        }
        long since = waitingSinceNanos.computeIfAbsent(delivery, first -> shared.nanos());
        String chosen = delivery.alert().reasons().key();
        if (chosen != null && keys.contains(chosen)) {
            return chosen;
        }
        return hasGathered(since) ? keys.get(0) : null;
    }

    private static @Nullable String lastingKey(List<PageFault> faults, PageReasons reasons) {
        return reasons.keys().stream()
                .filter(reasons::hasTriggered)
                .filter(key -> faults.stream().anyMatch(each -> each.current() && each.hasKey(key)))
                .reduce((earlier, later) -> later)
                .orElse(null);
    }

    /** Records a request of this agent that PagerDuty has accepted, or may have. */
    void mayHaveArrived(Delivery delivery, Alert sent) {
        recordTrigger(delivery, sent, faults(sent));
    }

    /** Records that another agent has delivered the alert, as it was at the time of that agent's receipt. */
    void deliveredByPeer(Delivery delivery, Alert alert) {
        Receipts.Receipt receipt = receipts.receipts().open(alert.content(), alert.channel());
        Map<Topic, Instant> joined = joinedAt.getOrDefault(delivery, Map.of());
        List<PageFault> stated = faults(alert).stream()
                .filter(each -> receipt == null
                        || !joined.getOrDefault(each.condition().topic(), Instant.MIN)
                                .truncatedTo(ChronoUnit.MILLIS)
                                .isAfter(receipt.at()))
                .toList();
        recordTrigger(delivery, alert, stated);
    }

    /** The trigger that opens a key reports these faults. A later one with that key wakes nobody. */
    private void recordTrigger(Delivery delivery, Alert sent, List<PageFault> stated) {
        Alert alert = delivery.alert();
        String key = sent.reasons().key();
        if (table.contains(delivery)
                && sent.pages()
                && alert.pages()
                && !alert.outage()
                && KeyReceipts.haveSameFirstKey(alert, sent)
                && !alert.reasons().hasTriggered(key)) {
            waitingSinceNanos.remove(delivery);
            triggeredNanos.put(delivery, shared.nanos());
            table.amend(delivery, alert.withReasons(alert.reasons().triggered(key, stated)));
        }
    }

    private List<PageFault> faults(Alert alert) {
        return PageFault.of(alert, shared.context(alert).conditions());
    }
}
