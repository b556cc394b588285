package io.quorumwatch.notify.pagerduty;

import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.notify.Alert;
import io.quorumwatch.notify.AlertText;
import io.quorumwatch.notify.Receipts;
import java.time.Instant;
import java.util.Objects;

/** Narrows a channel's {@link Receipts} to one deduplication key, so that the delivery of one key never settles another. */
record KeyReceipts(Receipts receipts) {

    // The times of these two marks are those in the outages' keys.
    private static final String TRIGGERED = "key-triggered";
    private static final String RESOLVED = "key-resolved";

    private static final String RESOLVED_WITH_LABELS = "resolved-with-labels";

    /** Records that this agent has delivered the alert. */
    void add(Alert sent) {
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

    /** Whether some agent has delivered this revision under its key. */
    boolean cover(Alert alert) {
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
