package io.quorumwatch.notify.pagerduty;

import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.notify.Alert;
import io.quorumwatch.notify.AlertText;
import io.quorumwatch.notify.Receipts;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;

/** Narrows a channel's {@link Receipts} to one deduplication key, so that the delivery of one key never settles another. */
record KeyReceipts(Receipts receipts) {

    // The times of these two marks are those in the outages' keys.
    private static final String TRIGGERED = "key-triggered";
    private static final String RESOLVED = "key-resolved";

    private static final String RESOLVED_WITH_LABELS = "resolved-with-labels";

    // Each is followed by the key of a further reason.
    private static final String REASON_TRIGGERED = "reason-triggered/";
    private static final String REASON_RESOLVED = "reason-resolved/";

    /** Records that this agent has delivered the alert. */
    void add(Alert sent) {
        String reason = sent.reasons().key();
        if (reason != null) {
            addReason(sent, reason);
            return;
        }
        if (sent.outage()) {
            receipts.mark(sent, state(sent), timeInKey(sent));
        }
        String installation = AlertText.installation(sent);
        if (sent.resolved() && !installation.isEmpty()) {
            Instant at = Instants.later(sent.content().at(), sent.firedAt());
            receipts.mark(sent, RESOLVED_WITH_LABELS, at);
            receipts.mark(sent, RESOLVED_WITH_LABELS + installation, at);
        }
    }

    /** This agent's mark becomes the later of the two, whatever the other agents' clocks say. */
    private void addReason(Alert sent, String reason) {
        Instant opposite = receipts.lastMark(sent, (sent.resolved() ? REASON_TRIGGERED : REASON_RESOLVED) + reason);
        Instant at = Instants.later(Instants.later(sent.content().at(), sent.firedAt()), opposite.plusMillis(1));
        receipts.mark(sent, (sent.resolved() ? REASON_RESOLVED : REASON_TRIGGERED) + reason, at);
    }

    /** Returns the keys of further reasons that the fleet has left open in the alert's channel. */
    List<String> openReasons(Alert alert) {
        return receipts.marksAfter(alert, REASON_TRIGGERED).stream()
                .filter(reason -> isOpen(alert, reason))
                .toList();
    }

    /** Whether the fleet has opened this key in the alert's incident. A person may have closed one that an earlier incident left behind. */
    boolean isOpenInIncident(Alert alert, String reason) {
        Instant openedAt = alert.content().openedAt().truncatedTo(ChronoUnit.MILLIS);
        return isOpen(alert, reason)
                && !receipts.lastMark(alert, REASON_TRIGGERED + reason).isBefore(openedAt);
    }

    private boolean isOpen(Alert alert, String reason) {
        return receipts.lastMark(alert, REASON_TRIGGERED + reason)
                .isAfter(receipts.lastMark(alert, REASON_RESOLVED + reason));
    }

    private boolean coverReason(Alert alert, String reason) {
        if (!alert.resolved()) {
            return isOpenInIncident(alert, reason) && receipts.cover(alert);
        }
        // A later trigger makes the resolution obsolete.
        return isOpen(alert, reason)
                ? receipts.lastMark(alert, REASON_TRIGGERED + reason)
                        .isAfter(Instants.later(alert.content().at(), alert.firedAt()))
                : !receipts.lastMark(alert, REASON_RESOLVED + reason).isBefore(alert.firedAt());
    }

    /** Whether some agent has delivered this revision under its key. */
    boolean cover(Alert alert) {
        String reason = alert.reasons().key();
        if (reason != null) {
            return coverReason(alert, reason);
        }
        if (alert.outage() && !haveKeyOf(alert)) {
            return false;
        }
        if (receipts.supersede(alert)) {
            return true;
        }
        return !isResolvedWithOtherLabels(alert) && receipts.cover(alert);
    }

    private boolean haveKeyOf(Alert outage) {
        return receipts.hasMark(outage, state(outage), timeInKey(outage));
    }

    /** Agents that reload {@code notify.labels} at different times may know one alert by different keys. Each key needs its resolution. */
    private boolean isResolvedWithOtherLabels(Alert alert) {
        String installation = AlertText.installation(alert);
        boolean withLabels =
                !receipts.lastMark(alert, RESOLVED_WITH_LABELS + installation).isBefore(alert.firedAt());
        return alert.resolved() && installation.isEmpty() == withLabels;
    }

    /** Returns an adopted outage alert under the key that the fleet has left open, which may be that of an earlier outage. */
    Alert underOpenKey(Alert outage) {
        Instant time = receipts.lastMark(outage, TRIGGERED);
        boolean open = time.isAfter(Instant.EPOCH)
                && time.isBefore(outage.content().at())
                && !receipts.hasMark(outage, RESOLVED, time);
        return open && !haveKeyOf(outage) ? outage.withOutageStart(time) : outage;
    }

    private static String state(Alert alert) {
        return alert.resolved() ? RESOLVED : TRIGGERED;
    }

    private static Instant timeInKey(Alert outage) {
        return Objects.requireNonNullElse(outage.outageStart(), Instant.EPOCH);
    }
}
