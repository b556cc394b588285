package io.quorumwatch.health;

import io.quorumwatch.bus.Audience;
import io.quorumwatch.catalogue.Availability;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.ConditionSpec;
import io.quorumwatch.catalogue.Limit;
import io.quorumwatch.catalogue.Timing;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.catalogue.runbook.CauseSpec;
import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.config.profile.ThresholdOverride;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** Internal: which other conditions wait when a cluster has a longer period for {@code cluster-not-ready} or {@code member-down}. */
public final class LongerWaits {

    /** The page period of a proven outage, unless there is a longer one. The election allowance has already passed when it begins. */
    public static final Duration PROVEN_OUTAGE_PERIOD = Duration.ofSeconds(10);

    /** No warning reaches a person sooner than this. */
    private static final Duration PROMPT = Duration.ofSeconds(10);

    private LongerWaits() {}

    /** How long a member may be absent without a warning; zero by default. */
    public static Duration forAbsence(WatchPlan plan) {
        Timing timing = plan.timing(Condition.MEMBER_DOWN);
        return timing == null ? Duration.ZERO : timing.first();
    }

    /** How long a member can be absent before {@code member-down} fires, which also takes several failed scrapes. */
    public static Duration untilMemberDown(WatchPlan plan) {
        return Collections.max(List.of(forAbsence(plan), failedScrapes(plan)));
    }

    private static Duration failedScrapes(WatchPlan plan) {
        return plan.cluster().pollEvery().multipliedBy((long) Math.ceil(plan.limit(Limit.FAILED_SCRAPES)));
    }

    /** Whether what follows from an absence can fire before {@code member-down} does. */
    public static boolean hidesAbsences(WatchPlan plan) {
        Duration usual = Collections.max(List.of(PROMPT, plan.cadence().usuallyStaleAfter()));
        return failedScrapes(plan).compareTo(usual) > 0 || !forAbsence(plan).isZero();
    }

    /** Whether a longer period can make the condition count for more or less than its verdict. */
    public static boolean appliesTo(WatchPlan plan, String key) {
        return pageMayWait(plan, key)
                || warningMayWait(plan, key)
                || (key.equals(Condition.MEMBER_DOWN.key()) && !forAbsence(plan).isZero());
    }

    /** Whether the condition's page waits if it comes with an outage. */
    public static boolean pageMayWait(WatchPlan plan, String key) {
        ConditionSpec condition = plan.condition(key);
        return condition != null
                && !plan.periods().toleratedOutage().isZero()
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
