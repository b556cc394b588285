package io.quorumwatch.health;

import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Availability;
import io.quorumwatch.catalogue.Catalogue;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.WatchPlan;
import java.util.Objects;

/**
 * Decides which of a cluster's conditions affect its availability.
 *
 * @param leaderBased whether the cluster needs a leader to serve
 * @param notReadyOnPage whether every page counts as an outage
 */
public record HealthPolicy(Catalogue catalogue, boolean leaderBased, boolean notReadyOnPage) {

    static final HealthPolicy DEFAULT = new HealthPolicy(Catalogue.DEFAULT, true, false);

    static HealthPolicy of(WatchPlan plan) {
        boolean leaderBased = plan.timing(Condition.LEADER_ABSENT) != null
                && plan.availability(Condition.LEADER_ABSENT.key()) == Availability.NOT_READY;
        return new HealthPolicy(
                plan.catalogue(), leaderBased, plan.cluster().options().notReadyOnPage());
    }

    /** Whether the condition can mean that the cluster does not serve, or that its data cannot be trusted. */
    boolean affectsAvailability(String condition) {
        return catalogue.availability(condition) == Availability.NOT_READY;
    }

    /** Whether this occurrence means so. A rule can state in its evidence that the cluster serves regardless. */
    boolean isOutage(Verdict verdict) {
        return affectsAvailability(verdict.condition())
                && !Objects.equals(verdict.evidence().get(Figures.CLUSTER_SERVING), true);
    }

    /** Whether availability is unknown while the condition is unknown. */
    boolean isPrimary(String condition) {
        return provesServing(condition) || (!leaderBased && affectsAvailability(condition));
    }

    /** Whether the condition must have been false once before the cluster counts as serving. */
    boolean provesServing(String condition) {
        boolean consensus =
                condition.equals(Condition.LEADER_ABSENT.key()) || condition.equals(Condition.QUORUM_LOST.key());
        return (consensus && affectsAvailability(condition)) || condition.equals(Condition.MEMBER_DOWN.key());
    }
}
