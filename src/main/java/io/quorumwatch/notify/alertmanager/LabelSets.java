package io.quorumwatch.notify.alertmanager;

import io.quorumwatch.bus.Resolution;
import io.quorumwatch.notify.Alert;
import io.quorumwatch.notify.AlertTable;
import io.quorumwatch.notify.AlertText;
import io.quorumwatch.notify.Delivery;
import io.quorumwatch.notify.LateAlerts;
import io.quorumwatch.notify.Receipts;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/** An Alertmanager alert whose severity or labels change ends, and another begins. Each ended alert moves to a slot of its own. */
record LabelSets(AlertTable table, Receipts receipts) {

    private static final String FAULT_START = "fault-start";
    private static final String ENDED_FAULT_START = "ended-fault-start";
    private static final String EPISODE_LABEL = "episode-label";

    /** Followed by the name of the store or the host. */
    private static final String CAUSED_BY = "caused-by/";

    /** Only a new label set gains the episode label. On an open alert, it would make Alertmanager notify again. */
    Alert labelled(@Nullable Delivery delivery, Alert next) {
        boolean open = delivery != null
                && !delivery.isUnannounced()
                && labelSet(delivery.alert()).equals(labelSet(next));
        return open ? next : next.withEpisodeLabel(true);
    }

    /** Ends the delivery's alert if the next one has other labels, and cancels the end of an earlier alert with those labels. */
    void replace(Delivery delivery, Alert next) {
        if (!labelSet(delivery.alert()).equals(labelSet(next))) {
            end(delivery, next.content().at(), null);
            delivery.expireAt(null);
        }
        Delivery ended = table.get(next.alias(), labelSet(next));
        if (ended != null) {
            table.remove(ended);
        }
    }

    void end(Delivery delivery, Instant at, @Nullable Resolution resolution) {
        // If Alertmanager's clock is a moment behind, the end of an alert that it never had would open that alert.
        boolean withheld =
                delivery.holds.late.hold() != LateAlerts.Hold.NONE && delivery.isPending() && !delivery.mayBeOpen();
        if (delivery.isUnannounced() || withheld) {
            return;
        }
        Alert alert = delivery.alert();
        table.addOpened(
                labelSet(alert), alert.resolve(at, resolution, alert.content().causes()));
    }

    /** Shares a delivery with the labels that the incident does not show, so that an agent that joins sends the same. */
    void addReceipt(Alert sent) {
        receipts.add(sent, true);
        Instant faultStart = sent.faultStart();
        if (faultStart != null) {
            receipts.mark(sent, sent.resolved() ? ENDED_FAULT_START : FAULT_START, faultStart);
        }
        if (sent.pages() && sent.reasons().causedBy() != null) {
            receipts.mark(
                    sent, CAUSED_BY + sent.reasons().causedBy(), sent.content().openedAt());
        }
        if (sent.episodeLabel()) {
            receipts.mark(sent, EPISODE_LABEL, sent.content().openedAt());
        }
    }

    /** Returns the alert with the labels that the fleet has sent in its incident. Those of an alert that has ended would page again. */
    Alert asSentByFleet(Alert alert) {
        Instant openedAt = alert.content().openedAt();
        Instant faultStart = receipts.lastMark(alert, FAULT_START);
        boolean current = faultStart.isAfter(openedAt) && !receipts.hasMark(alert, ENDED_FAULT_START, faultStart);
        String store = receipts.marksAfter(alert, CAUSED_BY).stream()
                .filter(each -> alert.pages()
                        && !receipts.lastMark(alert, CAUSED_BY + each)
                                .isBefore(openedAt.truncatedTo(ChronoUnit.MILLIS)))
                .findFirst()
                .orElse(null);
        return alert.withFaultStart(current ? faultStart : null)
                .withReasons(alert.reasons().withCausedBy(store))
                .withEpisodeLabel(
                        !receipts.lastMark(alert, EPISODE_LABEL).isBefore(openedAt.truncatedTo(ChronoUnit.MILLIS)));
    }

    private static String labelSet(Alert alert) {
        return AlertText.labels(alert).toString();
    }
}
