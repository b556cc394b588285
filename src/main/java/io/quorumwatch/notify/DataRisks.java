package io.quorumwatch.notify;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.Outage;
import java.time.Instant;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A risk to data is new unless the outage's page stated it when it woke the person. A new risk belongs to on-call's alert, as it would
 * without an outage, so every release can resolve it. Pure.
 */
public final class DataRisks {

    private DataRisks() {}

    /** Returns the keys of the incident's conditions that page for a risk to data. */
    public static Set<String> paging(Incident incident, ConditionLookup lookup) {
        Set<String> risks =
                lookup.summarize(incident, summary -> summary.dataConditions().collect(Collectors.toSet()), Set::of);
        return incident.conditions().stream()
                .filter(each -> each.unplanned() && each.severity().pages())
                .map(IncidentCondition::condition)
                .filter(risks::contains)
                .collect(Collectors.toSet());
    }

    /**
     * Returns the risks that the page of the incident's outage stands for.
     *
     * @param open the outage alert that is open so far. A folded one has woken nobody
     */
    static Set<String> ofOutagePage(Incident incident, @Nullable Alert open, ConditionLookup lookup) {
        if (open == null
                || open.reasons().causedBy() != null
                || !Objects.equals(alertStart(open.content()), alertStart(incident))) {
            return paging(incident, lookup);
        }
        // An earlier release or another agent has left only the alert's content.
        return open.reasons().hasTriggered(null) ? open.reasons().risks() : paging(open.content(), lookup);
    }

    /** Returns the incident's risks that are not among the stated ones, and no further sign of one. */
    static Set<String> beyond(Set<String> stated, Incident incident, ConditionLookup lookup) {
        return paging(incident, lookup).stream()
                .filter(risk -> stated.stream().noneMatch(each -> lookup.areOneRisk(each, risk)))
                .filter(risk -> !isStatedLoss(risk, stated, incident, lookup))
                .collect(Collectors.toSet());
    }

    /** The signs of one loss have different pending periods. A sign that became true after the outage began may be another loss. */
    private static boolean isStatedLoss(String risk, Set<String> stated, Incident incident, ConditionLookup lookup) {
        Instant start = alertStart(incident);
        return start != null
                && lookup.isLossOfData(risk)
                && stated.stream().anyMatch(lookup::isLossOfData)
                && incident.conditions().stream()
                        .filter(each -> each.condition().equals(risk))
                        .allMatch(each -> lookup.wasPendingAt(each, start));
    }

    private static @Nullable Instant alertStart(Incident incident) {
        Outage outage = Outage.of(incident);
        return outage == null ? null : outage.alertStart();
    }
}
