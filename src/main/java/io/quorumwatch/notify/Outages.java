package io.quorumwatch.notify;

import io.quorumwatch.bus.Durations;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.Outage;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.state.StalledChain;
import org.jspecify.annotations.Nullable;

/** Reads an incident's outage. Every outage has the condition {@code cluster-not-ready}, which only an outage window silences. */
public final class Outages {

    private Outages() {}

    public static boolean isOutage(IncidentCondition condition) {
        return condition.condition().equals(Condition.CLUSTER_NOT_READY.key());
    }

    /** Returns the condition of the present or latest outage, or null if the incident has had none. */
    static @Nullable IncidentCondition conditionOf(Incident incident) {
        return incident.conditions().stream()
                .filter(Outages::isOutage)
                .findFirst()
                .orElse(null);
    }

    /** Whether an outage pages, or would without a window. */
    static boolean pages(Incident incident) {
        IncidentCondition condition = conditionOf(incident);
        Outage outage = Outage.of(incident);
        return outage != null
                && outage.open()
                && condition != null
                && condition.severity().pages();
    }

    /** Whether clients cannot use the cluster, or an outage pages. */
    static boolean isDown(Incident incident) {
        Impact impact = incident.impact();
        return pages(incident) || (impact != null && impact.service() == Impact.Service.NOT_SERVING);
    }

    /** Whether the cluster was seen to be down, and has not merely been out of the agent's sight. */
    public static boolean isProvenDown(Incident incident) {
        Outage outage = Outage.of(incident);
        Impact impact = incident.impact();
        return (outage != null && outage.proven() && pages(incident))
                || (impact != null && impact.service() == Impact.Service.NOT_SERVING);
    }

    /** Whether a proven outage pages that follows another, or that adds up several short ones. */
    static boolean isRepeated(Incident incident) {
        Outage outage = Outage.of(incident);
        IncidentCondition condition = conditionOf(incident);
        Durations durations = incident.durations();
        return outage != null
                && condition != null
                && outage.proven()
                && pages(incident)
                && (outage.repeated() || condition.flapping() || (durations != null && durations.outages() > 1));
    }

    /** Whether the cluster is down or a chain may have stalled, and the page is still to come. */
    static boolean isAboutToPage(Incident incident) {
        boolean stalled = incident.conditions().stream()
                .anyMatch(each ->
                        each.firing() && !each.recovering() && each.condition().equals(StalledChain.CONDITION));
        return (isDown(incident) || stalled) && !incident.severity().pages();
    }
}
