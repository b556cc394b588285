package io.quorumwatch.health;

import io.quorumwatch.bus.Audience;
import io.quorumwatch.catalogue.Availability;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.ConditionSpec;
import io.quorumwatch.catalogue.Timing;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.catalogue.runbook.CauseSpec;
import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.config.ThresholdOverride;
import java.time.Duration;
import java.util.Objects;

/** Internal: which other conditions wait when a cluster has a longer period for {@code cluster-not-ready} or {@code member-down}. */
public final class LongerWaits {

    /** The default page period of {@code cluster-not-ready}. */
    public static final Duration DEFAULT_OUTAGE_PERIOD =
            Objects.requireNonNull(Condition.CLUSTER_NOT_READY.page()).fixed();

    private LongerWaits() {}

    /** How long the cluster may be down without a page; zero unless that is longer than by default. */
    public static Duration forOutage(WatchPlan plan) {
        Timing timing = plan.timing(Condition.CLUSTER_NOT_READY);
        Duration period = timing == null ? null : timing.pageAfter();
        return period != null && period.compareTo(DEFAULT_OUTAGE_PERIOD) > 0 ? period : Duration.ZERO;
    }

    /** How long a member may be absent without a warning; zero by default. */
    public static Duration forAbsence(WatchPlan plan) {
        Timing timing = plan.timing(Condition.MEMBER_DOWN);
        return timing == null ? Duration.ZERO : timing.first();
    }

    /** Whether the condition's page waits if it comes with an outage. */
    public static boolean pageMayWait(WatchPlan plan, String key) {
        ConditionSpec condition = plan.condition(key);
        return condition != null
                && !forOutage(plan).isZero()
                && condition.audience() == Audience.ON_CALL
                && !condition.equals(Condition.CERTIFICATE_EXPIRING)
                && !risksData(plan, key)
                && !hasOwnPagePeriod(plan, key);
    }

    /** A user who wants a page for one stopped member must not get it later for two. */
    private static boolean hasOwnPagePeriod(WatchPlan plan, String key) {
        ThresholdOverride configured = plan.cluster().thresholds().get(key);
        return configured != null && configured.page() != null && plan.availability(key) == Availability.AFFECTED;
    }

    public static boolean risksData(WatchPlan plan, String key) {
        return HealthPolicy.DIVERGENCE.contains(key)
                || key.equals(Condition.SPLIT_BRAIN_RISK.key())
                || Runbook.of(plan.catalogue()).isDataAtRisk(key);
    }

    /** Whether the condition's warning waits if it comes with one member's absence. */
    public static boolean warningMayWait(WatchPlan plan, String key) {
        if (forAbsence(plan).isZero() || key.equals(Condition.MEMBER_DOWN.key())) {
            return false;
        }
        CauseSpec stopped = Runbook.of(plan.catalogue()).cause("member-stopped");
        return stopped != null && stopped.explains().contains(key) && plan.availability(key) == Availability.AFFECTED;
    }
}
