package io.quorumwatch.health;

import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Availability;
import io.quorumwatch.catalogue.Catalogue;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.catalogue.runbook.Runbook;
import java.util.Objects;
import java.util.Set;

/**
 * Decides which of a cluster's conditions affect its availability.
 *
 * @param notReadyOnPage whether every page counts as an outage
 */
public record HealthPolicy(Catalogue catalogue, boolean notReadyOnPage) {

    private static final Set<String> EXPLANATIONS = Set.of(
            Condition.LEADER_ABSENT.key(),
            Condition.QUORUM_LOST.key(),
            Condition.NO_SERVING_MEMBER.key(),
            Condition.WATCHER_BLIND.key());

    /** These put data at risk even in a profile that counts them as downtime. */
    static final Set<String> DIVERGENCE = Set.of(
            Condition.LEADER_MULTIPLE.key(),
            Condition.HISTORY_REWRITTEN.key(),
            Condition.HISTORY_DIVERGING.key(),
            Condition.HISTORY_LOST.key());

    public static HealthPolicy of(WatchPlan plan) {
        return new HealthPolicy(plan.catalogue(), plan.cluster().options().notReadyOnPage());
    }

    /** Whether the condition only says why there is no proof that the cluster serves, and so yields to such proof. */
    public static boolean explainsService(String condition) {
        return EXPLANATIONS.contains(condition);
    }

    /** Whether the condition is an outage of its own, and not only a reason why there is no proof of service. */
    public boolean meansOutage(String condition) {
        return catalogue.availability(condition) == Availability.NOT_READY
                && !explainsService(condition)
                && !condition.equals(Condition.CLUSTER_NOT_READY.key());
    }

    /** Whether clients fail in that outage. In the others, they may get wrong data. */
    public boolean stopsService(String condition) {
        // A full database needs the same care as damaged data, but what it serves is right.
        return meansOutage(condition)
                && (!Runbook.of(catalogue).isDataAtRisk(condition) || condition.equals(Condition.DATABASE_FULL.key()));
    }

    /** Whether the condition can mean that the cluster does not serve, or that its data cannot be trusted. */
    boolean affectsAvailability(String condition) {
        return catalogue.availability(condition) != Availability.AFFECTED;
    }

    /** Whether this is an outage even while members serve. A rule can state in its evidence that this occurrence is harmless. */
    public boolean addsOutage(Verdict verdict) {
        // The recovery period only prevents flapping. It holds a risk to data, but outlasts neither an outage nor a
        // mere doubt.
        boolean ended = verdict.recovering()
                && !DIVERGENCE.contains(verdict.condition())
                && (stopsService(verdict.condition())
                        || catalogue.availability(verdict.condition()) == Availability.UNKNOWN);
        return affectsAvailability(verdict.condition())
                && !ended
                && !explainsService(verdict.condition())
                && !Objects.equals(verdict.evidence().get(Figures.CLUSTER_SERVING), true);
    }
}
