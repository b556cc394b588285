package io.quorumwatch.notify.alertmanager;

import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.internal.time.PauseDetector;
import io.quorumwatch.notify.Alert;
import io.quorumwatch.notify.AlertTable;
import io.quorumwatch.notify.Delivery;
import io.quorumwatch.notify.DeliveryContext;
import io.quorumwatch.notify.DeliveryHolds;
import io.quorumwatch.notify.Outages;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Holds the alerts that Alertmanager accepted before a restart or a long pause, until a scrape confirms their fault. They may have
 * expired meanwhile, or an independent agent may have ended them, and sending them again would page for a fault that is over. An alert that
 * still fires is sent before it expires.
 */
final class RestoredAlerts {

    /** Enough for a lookup that takes the whole timeout, and for the request after it. */
    private static final Duration BEFORE_EXPIRY = Duration.ofSeconds(13);

    /**
     * The times of one hold.
     *
     * @param otherNanos the end of a hold that the alert has for another reason
     * @param limitNanos the end of this one, unless the alert would expire first
     * @param scrapedAfter only scrapes that begin after this can confirm the alert; null after a restart, where all are new
     */
    private record Hold(
            long otherNanos, long limitNanos, @Nullable Instant scrapedAfter) {}

    /** A hold stays here after its limit until the alert is sent, so that a further pause cannot renew it. */
    private final Map<Delivery, Hold> holds = new HashMap<>();

    private final AlertTable table;
    private final DeliveryContext shared;
    private Instant ranAt;
    private long ranNanos;

    RestoredAlerts(AlertTable table, DeliveryContext shared) {
        this.table = table;
        this.shared = shared;
        ranAt = shared.clock().wall();
        ranNanos = shared.nanos();
    }

    void add(Delivery delivery, long limitNanos) {
        hold(delivery, limitNanos, null);
    }

    /** Call at least once a second. The wall clock counts too, because the monotonic one stands still while the host sleeps. */
    void holdAfterLongPause() {
        Instant now = shared.clock().wall();
        boolean paused = shared.nanos() - ranNanos >= PauseDetector.LONG_PAUSE.toNanos()
                || !now.isBefore(ranAt.plus(PauseDetector.LONG_PAUSE));
        ranAt = now;
        ranNanos = shared.nanos();
        if (paused) {
            // The rules evaluate nothing until the agent has settled.
            Instant settled = now.plus(PauseDetector.SETTLE);
            holds.replaceAll((delivery, hold) -> new Hold(hold.otherNanos(), hold.limitNanos(), settled));
            table.all().stream()
                    .filter(each -> !each.alert().resolved() && !holds.containsKey(each))
                    .forEach(each -> hold(each, ranNanos + DeliveryHolds.Reevaluation.LIMIT.toNanos(), settled));
        }
    }

    /** No scrape can confirm the agent's own alert, and no other agent has it. */
    private void hold(Delivery delivery, long limitNanos, @Nullable Instant scrapedAfter) {
        Instant expiry = delivery.expiresAt();
        if (expiry == null || delivery.alert().cluster().equals(ClusterConfig.AGENT)) {
            return;
        }
        holds.put(delivery, new Hold(delivery.holds.reevaluation.untilNanos(), limitNanos, scrapedAfter));
        delivery.holds.reevaluation.holdUntil(
                Math.min(limitNanos, shared.nanos() + longestHold(expiry).toNanos()));
    }

    private Duration longestHold(Instant expiry) {
        Duration left = Duration.between(shared.clock().wall(), expiry);
        if (left.isNegative()) {
            return AlertmanagerIntegration.EXPIRY;
        }
        // After a step back of the clock, the alert may expire at any time.
        return left.compareTo(AlertmanagerIntegration.EXPIRY) > 0 ? Duration.ZERO : left.minus(BEFORE_EXPIRY);
    }

    void sent(Delivery delivery) {
        holds.remove(delivery);
    }

    /** Ends the holds that are over. An alert that has got other labels or another destination is new to Alertmanager. */
    void release() {
        holdAfterLongPause();
        holds.entrySet().removeIf(each -> {
            Delivery delivery = each.getKey();
            Hold hold = each.getValue();
            if (delivery.expiresAt() == null) {
                delivery.holds.reevaluation.holdUntil(
                        Math.min(delivery.holds.reevaluation.untilNanos(), hold.otherNanos()));
                return true;
            }
            if (isConfirmed(delivery.alert(), hold.scrapedAfter())) {
                delivery.holds.reevaluation.end();
                return true;
            }
            return !table.contains(delivery);
        });
        Map.copyOf(holds).forEach((delivery, hold) -> {
            if (shared.nanos() >= hold.limitNanos() && onlyAwaitsItsEnd(delivery.alert())) {
                hold(delivery, shared.nanos() + DeliveryHolds.Reevaluation.LIMIT.toNanos(), hold.scrapedAfter());
            }
        });
    }

    /** After a relapse, an outage alert stays open for longer than one hold, although the cluster serves and nothing else pages. */
    private boolean onlyAwaitsItsEnd(Alert alert) {
        return alert.outage()
                && shared.health().serves(alert.cluster())
                && alert.content().conditions().stream()
                        .filter(each -> each.firing() && each.severity().pages())
                        .allMatch(each -> each.recovering() || Outages.isOutage(each));
    }

    private boolean isConfirmed(Alert alert, @Nullable Instant scrapedAfter) {
        if (scrapedAfter != null && !shared.health().wasScrapedSince(alert.cluster(), scrapedAfter)) {
            return false;
        }
        return alert.content().conditions().stream()
                .filter(each -> alert.outage()
                        ? Outages.isOutage(each)
                        : each.severity().pages() == alert.severity().pages())
                .map(IncidentCondition::topic)
                .anyMatch(topic -> shared.health().confirms(alert.cluster(), topic));
    }

    /** Whether no scrape has confirmed it, so that only its expiry can make it due. */
    boolean isUnconfirmed(Delivery delivery) {
        Hold hold = holds.get(delivery);
        return hold != null && shared.nanos() < hold.limitNanos();
    }

    /** An alert that has already ended at Alertmanager cannot expire, so it waits for the whole limit. */
    void update(ActiveAlerts active) {
        release();
        holds.forEach((delivery, hold) -> {
            if (active.expiryOf(delivery.alert()) == null) {
                delivery.holds.reevaluation.holdUntil(hold.limitNanos());
            }
        });
    }
}
