package io.quorumwatch.notify.pagerduty;

import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.notify.Alert;
import io.quorumwatch.notify.AlertText;
import io.quorumwatch.notify.Receipts;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Narrows a channel's {@link Receipts} to one deduplication key, so that the delivery of one key never settles another. */
record KeyReceipts(Receipts receipts) {

    // The times of these two marks are those in the keys. The mark of a further key adds a slash and its reason.
    private static final String TRIGGERED = "key-triggered";
    private static final String RESOLVED = "key-resolved";

    private static final String RESOLVED_WITH_LABELS = "resolved-with-labels";

    // How a 0.15.0 agent of the fleet shares its further keys, which have no time. Each is followed by the reason.
    private static final String REASON_TRIGGERED = "reason-triggered/";
    private static final String REASON_RESOLVED = "reason-resolved/";

    /** Whether two alerts of one channel are states of the same page. */
    static boolean haveSameFirstKey(Alert one, Alert other) {
        return Objects.equals(one.start(), other.start()) && Objects.equals(one.keyLabels(), other.keyLabels());
    }

    /** Records that this agent has delivered the alert. */
    void add(Alert sent) {
        receipts.mark(sent, markOf(sent), sent.timeInKey());
        String installation = AlertText.installation(sent);
        if (sent.resolved() && sent.reasons().key() == null && !installation.isEmpty()) {
            Instant at = Instants.later(sent.content().at(), sent.firedAt());
            receipts.mark(sent, RESOLVED_WITH_LABELS, at);
            receipts.mark(sent, RESOLVED_WITH_LABELS + installation, at);
        }
    }

    /** Returns the reasons of the further keys that the fleet has left open in the alert's page. */
    List<String> openReasons(Alert alert) {
        Stream<String> withTime = receipts.marksAfter(alert, TRIGGERED + "/").stream()
                .filter(reason -> isOpen(alert, "/" + reason, alert.timeInKey()));
        Stream<String> withoutTime = receipts.marksAfter(alert, REASON_TRIGGERED).stream()
                .filter(reason -> alert.start() == null && isOpenWithoutTime(alert, reason));
        return Stream.concat(withTime, withoutTime).toList();
    }

    private boolean isOpen(Alert alert, String suffix, Instant time) {
        return receipts.hasMark(alert, TRIGGERED + suffix, time) && !receipts.hasMark(alert, RESOLVED + suffix, time);
    }

    private boolean isOpenWithoutTime(Alert alert, String reason) {
        Instant triggered = receipts.lastMark(alert, REASON_TRIGGERED + reason);
        return !triggered.isBefore(alert.content().openedAt().truncatedTo(ChronoUnit.MILLIS))
                && triggered.isAfter(receipts.lastMark(alert, REASON_RESOLVED + reason))
                && !receipts.hasMark(alert, RESOLVED + "/" + reason, alert.timeInKey());
    }

    /** Whether some agent has delivered this revision under its key. */
    boolean cover(Alert alert) {
        String reason = alert.reasons().key();
        if (reason != null) {
            return alert.resolved() ? haveKeyOf(alert) : openReasons(alert).contains(reason) && receipts.cover(alert);
        }
        if ((alert.outage() || alert.start() != null) && !haveKeyOf(alert)) {
            return false;
        }
        if (receipts.supersede(alert)) {
            return true;
        }
        return !isResolvedWithOtherLabels(alert) && receipts.cover(alert);
    }

    private boolean haveKeyOf(Alert alert) {
        return receipts.hasMark(alert, markOf(alert), alert.timeInKey());
    }

    /** Agents that reload their labels at different times may know one alert by different keys. Each key needs its resolution. */
    private boolean isResolvedWithOtherLabels(Alert alert) {
        String installation = AlertText.installation(alert);
        boolean withLabels =
                !receipts.lastMark(alert, RESOLVED_WITH_LABELS + installation).isBefore(alert.firedAt());
        return alert.resolved() && installation.isEmpty() == withLabels;
    }

    /** Returns an adopted alert under the key that the fleet has left open, which may be that of an earlier page. */
    Alert underOpenKey(Alert alert) {
        Instant time = receipts.lastMark(alert, TRIGGERED);
        boolean open =
                time.isAfter(Instant.EPOCH) && time.isBefore(alert.content().at()) && isOpen(alert, "", time);
        return open && !haveKeyOf(alert) ? alert.identifiedBy(time, null) : alert;
    }

    private static String markOf(Alert alert) {
        String reason = alert.reasons().key();
        return (alert.resolved() ? RESOLVED : TRIGGERED) + (reason == null ? "" : "/" + reason);
    }
}
