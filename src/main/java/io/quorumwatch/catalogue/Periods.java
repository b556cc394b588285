package io.quorumwatch.catalogue;

import io.quorumwatch.bus.Verdict;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;

/**
 * The waits that follow from a cluster's interval and the pending periods of its conditions.
 *
 * @hidden
 */
public final class Periods {

    /** The default page period of {@code cluster-not-ready}. */
    public static final Duration DEFAULT_OUTAGE =
            Objects.requireNonNull(Condition.CLUSTER_NOT_READY.page()).fixed();

    /** A scrape is stale after this many intervals, but not before {@link #LEAST_STALE}. */
    private static final int STALE_PERIODS = 3;

    private static final Duration LEAST_STALE = Duration.ofSeconds(3);

    /** The default pending period of {@code member-booting}. */
    private static final Duration BOOTS_WITHIN = Duration.ofMinutes(2);

    private final WatchPlan plan;
    private final Thresholds thresholds;

    Periods(WatchPlan plan, Thresholds thresholds) {
        this.plan = plan;
        this.thresholds = thresholds;
    }

    /** How long an election may interrupt service without counting as an outage: the pending period of {@code leader-absent}. */
    public Duration electionAllowance() {
        Timing absent = plan.timing(Condition.LEADER_ABSENT);
        return absent == null ? tellsAfter() : absent.first();
    }

    /** How long the cluster may be down without a page; zero unless that is longer than by default. */
    public Duration toleratedOutage() {
        Condition notReady = Condition.CLUSTER_NOT_READY;
        Timing timing = plan.timing(notReady);
        Duration period = timing == null ? null : timing.pageAfter();
        // The default period is extended to the next scrape, which is no request to tolerate an outage.
        boolean extended = !plan.cluster().thresholds().containsKey(notReady.key())
                && plan.cadence().interval().plus(Cadence.JITTER).equals(period);
        return period != null && !extended && period.compareTo(DEFAULT_OUTAGE) > 0 ? period : Duration.ZERO;
    }

    /** Whether a long interval has extended the condition's pending period to just after the next scrape. */
    public boolean awaitsNextScrape(Condition condition) {
        Timing timing = plan.timing(condition);
        return timing != null
                && plan.cadence().isSlow()
                && timing.first().compareTo(thresholds.unextended(condition, plan.cluster(), plan.terms())) > 0;
    }

    /** Whether a pending condition will have fired by then, if it stays true. */
    public boolean firesBy(Verdict pending, Instant time) {
        ConditionSpec condition = plan.condition(pending.condition());
        Timing timing = condition == null ? null : plan.timing(condition);
        return timing != null && !pending.since().plus(timing.first()).isAfter(time);
    }

    /** A condition that returns within this time is flapping, and keeps firing until it has been absent for as long. */
    public Duration flapPeriod() {
        return Duration.ofMillis(Math.round(1000 * plan.limit(Limit.FLAP_SECONDS)));
    }

    /** How long a member may take to join its group after a start. */
    public Duration bootsWithin() {
        Timing booting = plan.timing(Condition.MEMBER_BOOTING);
        return booting == null ? BOOTS_WITHIN : booting.first();
    }

    /** How long a new agent must scrape the cluster before any fault shows. */
    public Duration tellsAfter() {
        return plan.staleAfter().plus(plan.terms().pollEvery());
    }

    static Duration staleAfter(Duration pollEvery) {
        Duration periods = pollEvery.multipliedBy(STALE_PERIODS);
        return periods.compareTo(LEAST_STALE) > 0 ? periods : LEAST_STALE;
    }
}
