package io.quorumwatch.notify;

import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.Outage;
import io.quorumwatch.bus.PrivateJson;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.incident.OutageIdentity;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.notify.agent.DeliveryGate;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Gives each alert at a pager an identity that no earlier alert had: the time at which its fault began, and its cluster's labels. So
 * nothing that the pager remembers of an earlier page, or of another site, can absorb a new one.
 *
 * <p>An open alert keeps its identity, unless it begins to page or its outage gets worse. A fleet shares its choices as receipts.
 */
final class AlertIdentities {

    // The times of these three marks are those in the identities.
    private static final String CHOSEN = "key-chosen";
    private static final String ENDED = "key-ended";
    private static final String LABELS = "key-labels/";

    /** The time of the incident change that ended an identity. */
    private static final String ENDED_AT = "key-ended-at";

    private record KnownOutage(Instant alertStart, OutageIdentity identity) {}

    private record Slot(String alias, String receiver, Channel channel) {

        static Slot of(Alert alert, Receipts receipts) {
            return new Slot(alert.alias(), receipts.receiver().id(), alert.channel());
        }
    }

    /** The latest outage of each alias, which has one identity at all receivers. */
    private final Map<String, KnownOutage> outages = new HashMap<>();

    /** The time in the latest identity that has ended, for alerts other than an outage's. */
    private final Map<Slot, Instant> ended = new HashMap<>();

    private final DeliveryGate gate;
    private final Instant startedAt;

    AlertIdentities(DeliveryGate gate, Instant startedAt) {
        this.gate = gate;
        this.startedAt = startedAt;
    }

    /**
     * Returns the next state of an alert with its identity.
     *
     * @param open the alert that is open so far
     */
    Alert identify(@Nullable Alert open, Alert next, Receipts receipts) {
        if (next.outage()) {
            return next.resolved() ? next : identifyOutage(open, next, receipts);
        }
        boolean needed = needsIdentity(next, receipts);
        if (open != null && needsIdentity(open, receipts)) {
            boolean beginsToPage = next.pages() && !open.pages();
            if (needed && !beginsToPage && !isEndedByFleet(open, next, receipts)) {
                return shared(next, receipts);
            }
            end(open, next.content().at(), receipts);
        }
        if (next.resolved()) {
            return next;
        }
        return needed ? begin(next, timeOfPage(next, receipts), receipts) : next.identifiedBy(null, null);
    }

    /** Alertmanager gets warnings too, but routes none of them to a pager. */
    private static boolean needsIdentity(Alert alert, Receipts receipts) {
        ReceiverRole role = receipts.receiver().role();
        return (role == ReceiverRole.PAGER && !alert.resolved()) || (role == ReceiverRole.ROUTER && alert.pages());
    }

    private Alert identifyOutage(@Nullable Alert open, Alert next, Receipts receipts) {
        Outage outage = Outage.of(next.content());
        if (outage == null || (open != null && hasUnroundedIdentity(open, outage))) {
            return next;
        }
        Instant time = timeOfOutage(next, outage);
        return open != null && time.equals(open.start()) ? shared(next, receipts) : begin(next, time, receipts);
    }

    /** Releases before 0.10.0 stored this outage without a time, or with its exact one. */
    private static boolean hasUnroundedIdentity(Alert open, Outage outage) {
        Outage stored = Outage.of(open.content());
        return open.keyLabels() == null
                && stored != null
                && stored.alertStart().equals(outage.alertStart())
                && (open.start() == null || outage.alertStart().equals(open.start()));
    }

    /** Uses the identity that this agent or its fleet has given the outage, and chooses one if neither has. */
    private Instant timeOfOutage(Alert alert, Outage outage) {
        KnownOutage known = outages.get(alert.alias());
        OutageIdentity identity = known != null && known.alertStart().equals(outage.alertStart())
                ? known.identity()
                : gate.identityOf(alert.cluster(), outage);
        if (identity == null) {
            Instant earlierUntil = Instants.later(known == null ? null : known.alertStart(), startedAt);
            identity = OutageIdentity.choose(outage.alertStart(), earlierUntil);
        }
        remember(alert, outage, identity);
        return identity.timeOf(outage.alertStart());
    }

    private void remember(Alert alert, Outage outage, OutageIdentity identity) {
        outages.put(alert.alias(), new KnownOutage(outage.alertStart(), identity));
        gate.shareIdentity(alert.cluster(), outage, identity);
    }

    /**
     * Connected agents share the incident, so they agree on the second. An agent that is alone rounds the time to agree with independent
     * ones, and stays after its own start, because it may have lost the record of an earlier page.
     */
    private Instant timeOfPage(Alert page, Receipts receipts) {
        List<Instant> starts = page.content().conditions().stream()
                .filter(each -> each.severity().pages() || !page.pages())
                .map(IncidentCondition::since)
                .sorted()
                .toList();
        Instant previous = Instants.later(ended.get(Slot.of(page, receipts)), receipts.lastMark(page, ENDED));
        Instant chosen = receipts.lastMark(page, CHOSEN);
        if (chosen.isAfter(previous) && !chosen.isBefore(starts.get(0).truncatedTo(ChronoUnit.MINUTES))) {
            return chosen;
        }
        boolean alone = gate.isAlone();
        Instant taken = alone ? Instants.later(previous, startedAt) : previous;
        Instant start = Instants.later(starts.get(starts.size() - 1), taken);
        return (alone ? OutageIdentity.choose(start, taken) : OutageIdentity.NEXT_SECOND).timeOf(start);
    }

    private static Alert begin(Alert alert, Instant time, Receipts receipts) {
        Map<String, String> ofFleet = labelsOfFleet(alert, time, receipts);
        return shared(alert.identifiedBy(time, ofFleet != null ? ofFleet : keyLabels(alert)), receipts);
    }

    /** Receipts are only in memory, so an open alert shares its identity again after a restart. */
    private static Alert shared(Alert alert, Receipts receipts) {
        Map<String, String> labels = alert.keyLabels();
        if (labels != null) {
            receipts.mark(alert, CHOSEN, alert.timeInKey());
            receipts.mark(alert, LABELS + PrivateJson.encode(new TreeMap<>(labels)), alert.timeInKey());
        }
        return alert;
    }

    /** Returns the labels that the fleet has given the identity with this time, or null. The cluster's may have changed since. */
    private static @Nullable Map<String, String> labelsOfFleet(Alert alert, Instant time, Receipts receipts) {
        return receipts.marksAfter(alert, LABELS).stream()
                .filter(json -> receipts.hasMark(alert, LABELS + json, time))
                .findFirst()
                .map(json -> PrivateJson.object(json).stream()
                        .collect(Collectors.toMap(Map.Entry::getKey, label -> String.valueOf(label.getValue()))))
                .orElse(null);
    }

    /** The only label of the agent's own alert is its name, which the alias has already. */
    private static Map<String, String> keyLabels(Alert alert) {
        return alert.cluster().equals(ClusterConfig.AGENT) ? Map.of() : alert.labels();
    }

    /** An agent that has yet to get the fleet's incidents may know only an earlier one, so it ends no identity for the others. */
    private void end(Alert open, Instant at, Receipts receipts) {
        if (!gate.isCurrent()) {
            return;
        }
        ended.merge(Slot.of(open, receipts), open.timeInKey(), Instants::later);
        if (!receipts.hasMark(open, ENDED, open.timeInKey())) {
            receipts.mark(open, ENDED, open.timeInKey());
            receipts.mark(open, ENDED_AT, at);
        }
    }

    /** Whether this agent has missed the alert's end, as in a pause. A state of the incident from before that end is no new fault. */
    private static boolean isEndedByFleet(Alert open, Alert next, Receipts receipts) {
        return receipts.hasMark(open, ENDED, open.timeInKey())
                && !next.content().at().isBefore(receipts.lastMark(open, ENDED_AT));
    }

    /** Returns an alert that another agent has opened, with the time that the fleet has chosen. A release before 0.16.0 chose none for a page. */
    Alert withTimeOfFleet(Alert adopted, Receipts receipts) {
        if (adopted.outage()) {
            Outage outage = Outage.of(adopted.content());
            return outage == null ? adopted : adopted.identifiedBy(timeOfOutage(adopted, outage), null);
        }
        Instant chosen = receipts.lastMark(adopted, CHOSEN);
        boolean ofEarlierIncident = adopted.firedAt().isBefore(adopted.content().openedAt());
        boolean isOfAlert = needsIdentity(adopted, receipts)
                && chosen.isAfter(Instant.EPOCH)
                && (ofEarlierIncident || !receipts.hasMark(adopted, ENDED, chosen));
        return isOfAlert ? adopted.identifiedBy(chosen, null) : adopted;
    }

    /** Completes the identity of such an alert. It has the cluster's labels unless a release before 0.16.0 opened it. */
    static Alert withLabelsOfFleet(Alert adopted, Receipts receipts) {
        return adopted.identifiedBy(adopted.start(), labelsOfFleet(adopted, adopted.timeInKey(), receipts));
    }

    /** Keeps the identity of an outage alert that an earlier run has left open, unless this run has reported another outage. */
    void restore(Alert open) {
        Outage outage = Outage.of(open.content());
        if (!open.outage() || outage == null || outages.containsKey(open.alias())) {
            return;
        }
        OutageIdentity identity = OutageIdentity.sentAs(outage, open.start());
        if (identity != null) {
            remember(open, outage, identity);
        }
    }

    /** Forgets the clusters that are gone. */
    void retain(Predicate<String> aliases) {
        outages.keySet().removeIf(aliases.negate());
        ended.keySet().removeIf(slot -> !aliases.test(slot.alias()));
    }
}
