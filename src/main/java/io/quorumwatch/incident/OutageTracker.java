package io.quorumwatch.incident;

import io.quorumwatch.bus.HeldBackBy;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.Outage;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.Periods;
import io.quorumwatch.catalogue.Timing;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.health.LongerWaits;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.Service;
import io.quorumwatch.state.ServiceTimeline;
import io.quorumwatch.state.verdict.WaitResult;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Owns a cluster's {@link Outage}, and the condition {@code cluster-not-ready} that fires during it. It alone decides when an outage pages,
 * pages again and ends. Other conditions can make it page earlier, but cannot hold it back. Not thread-safe.
 *
 * <p>An outage ends with proof of service, but waits up to 30 s for its other pages to end. A relapse within the flap period pages once.
 * Its alert then stays open until the cluster has served for that period, and a further failure pages again only if it lasts as long.
 */
final class OutageTracker {

    private static final Condition CONDITION = Condition.CLUSTER_NOT_READY;

    private final OutageWait wait = new OutageWait();

    /** The present or latest outage. It outlives its incident. */
    private @Nullable Outage outage;

    private @Nullable Interruption interruption;

    /** The severity of the condition; null unless it fires. A threshold can make it warn before there is an outage. */
    private @Nullable Severity firing;

    /** Whether the outage is a relapse or intermittent, and so ends only when the cluster has been stable. */
    private boolean damped;

    private boolean planned;
    private @Nullable Instant watchedSince;

    /** Downtime before this has paged, or was planned. */
    private Instant accountedUntil = Instant.MIN;

    /** Continues a pending period or a firing condition. The time without an agent does not count as pending. */
    void restore(Verdict verdict, Instant seenUntil, Instant now) {
        firing = verdict.firing() ? verdict.severity() : null;
        interruption = new Interruption(now.minus(Duration.between(verdict.since(), seenUntil)), true);
        wait.restore(verdict.since(), seenUntil, now);
    }

    /** Continues the outage of an incident that another evaluation had. */
    void restore(Incident incident) {
        outage = Optional.ofNullable(Outage.of(incident)).orElse(outage);
        for (IncidentCondition condition : incident.conditions()) {
            if (condition.firing() && condition.condition().equals(CONDITION.key())) {
                firing = condition.severity();
                damped = condition.flapping();
                planned = !condition.unplanned();
            }
        }
    }

    /** Excludes a pause of the agent, or a jump of its clock, from the pending period. */
    void skip(Duration gap) {
        watchedSince = watchedSince == null ? null : watchedSince.plus(gap);
        wait.skip(gap);
        if (interruption != null) {
            interruption.skip(gap);
        }
    }

    /** Restarts the pending period and the warm-up, unless the outage is proven, has fired or began under an earlier agent. */
    void postpone() {
        if (firing == null && (interruption == null || interruption.mayBeDelay())) {
            watchedSince = null;
            interruption = null;
        }
    }

    /** The stage of {@link Waits} for a longer page period. It must run before each evaluation. */
    List<WaitResult> delayPages(List<Verdict> verdicts, Wait.Evaluation evaluation) {
        ClusterState state = evaluation.file().state();
        WatchPlan plan = state.plan();
        Instant now = evaluation.now();
        if (plan.periods().toleratedOutage().isZero() && !wait.isDue()) {
            return verdicts.stream().map(WaitResult::of).toList();
        }
        wait.observe(state, OutageSigns.of(state, evaluation.readiness(), verdicts, now), isWarmedUp(plan, now), now);
        return wait.apply(
                plan, verdicts, each -> isOpenAndUnplanned() || evaluation.isReported(each, Severity.PAGE), now);
    }

    private boolean isOpenAndUnplanned() {
        return outage != null && outage.open() && !planned;
    }

    private boolean isWarmedUp(WatchPlan plan, Instant now) {
        return watchedSince != null && !now.isBefore(watchedSince.plus(Interruption.warmUp(plan)));
    }

    /** The condition's timing, with the default page period once a longer one is used up. Null if the condition is off. */
    private @Nullable Timing timing(WatchPlan plan, List<Verdict> others) {
        Timing timing = plan.timing(CONDITION);
        return timing == null || plan.periods().toleratedOutage().isZero() || wait.lasts(plan, others)
                ? timing
                : new Timing(timing.warningAfter(), Periods.DEFAULT_OUTAGE, timing.loudest(), timing.clearAfter());
    }

    /**
     * Evaluates the cluster.
     *
     * @param others its firing verdicts
     * @param earlyPage whether one of them has just begun to page, and belongs to the outage if clients are failing
     * @param witnessed whether the cluster is unseen, and its dependents cannot reach it either. That proves no outage, but shortens the
     *     wait to that of a proven one
     * @param expected whether a maintenance window expects an outage
     */
    void evaluate(
            ClusterState state,
            Readiness readiness,
            List<Verdict> others,
            boolean earlyPage,
            boolean witnessed,
            boolean expected,
            Instant now) {
        WatchPlan plan = state.plan();
        Timing timing = timing(plan, others);
        if (timing == null) {
            end(now);
            return;
        }
        watchedSince = Instants.earlier(Objects.requireNonNullElse(watchedSince, now), now);
        accountedUntil = expected ? now : Instants.earlier(accountedUntil, now);
        if (expected) {
            wait.excuse();
        }
        OutageSigns signs =
                earlyPage && isFailing(state, now) ? OutageSigns.PAGING : OutageSigns.of(state, readiness, others, now);
        boolean lasting = interruption != null && interruption.hasLasted(LongerWaits.PROVEN_OUTAGE_PERIOD, now);
        if (witnessed && lasting && signs.present() && !wait.lasts(plan, others)) {
            signs = new OutageSigns(true, signs.proven(), true);
        }
        if (signs.present()) {
            interruption = Objects.requireNonNullElseGet(interruption, () -> new Interruption(now, false));
            interruption.observe(signs.proven(), now);
            if (signs.proven() || signs.paged() || isWarmedUp(plan, now)) {
                restartStablePeriod();
                pageIfDue(interruption, signs, state, others, now);
            }
        } else if (firing == null) {
            interruption = null;
        } else if (state.timeline().isDown()) {
            restartStablePeriod();
        } else {
            recover(state, others, now);
        }
        pageForShortDowntimes(state, timing, now);
        if (firing != null) {
            // A planned outage that is over must not page when its window ends.
            planned = expected || (planned && interruption == null);
            damped &= !planned;
        }
    }

    /** An agent that has just taken over has no downtime yet, but has scraped every member without finding proof of service. */
    private static boolean isFailing(ClusterState state, Instant now) {
        return state.timeline().isDown()
                || (state.allScraped() && state.service(now).reason() == Service.Reason.NOT_SCRAPED);
    }

    private void pageIfDue(
            Interruption current, OutageSigns signs, ClusterState state, List<Verdict> others, Instant now) {
        WatchPlan plan = state.plan();
        Timing timing = Objects.requireNonNull(timing(plan, others));
        Duration pageAfter = timing.pageAfter();
        if (firing == null && current.hasLasted(timing.warningAfter(), now)) {
            firing = Severity.WARNING;
        }
        if (pageAfter == null || (state.failsProvisionally() && !signs.paged())) {
            return;
        }
        boolean proven = signs.proven()
                && current.isProvenFor(Interruption.provenPending(plan, pageAfter), state.timeline(), now);
        if (outage != null && outage.open()) {
            boolean lasts = current.hasLasted(plan.periods().flapPeriod(), now)
                    || current.isProvenFor(plan.periods().flapPeriod(), state.timeline(), now);
            if ((proven && !outage.proven()) || (lasts && outage.intermittent())) {
                outage = outage.escalated(signs.proven(), now);
            }
        } else if (proven
                || signs.paged()
                || current.hasLasted(pageAfter, now)
                || (signs.proven() && anyPageBeganWith(current.since(), others))) {
            damped = !planned
                    && outage != null
                    && outage.endedWithin(plan.periods().flapPeriod(), now);
            open(Outage.starting(current.since(), signs.proven()), timing);
        }
    }

    private void pageForShortDowntimes(ClusterState state, Timing timing, Instant now) {
        Duration pageAfter = timing.pageAfter();
        boolean alreadyPaged = outage != null && outage.open() && outage.proven();
        Instant since = pageAfter == null || alreadyPaged
                ? null
                : DowntimeBudget.exceededSince(state, pageAfter, accountedUntil, now);
        if (since == null) {
            return;
        }
        damped = true;
        interruption = new Interruption(since, false);
        if (outage != null && outage.open()) {
            outage = outage.escalated(true, now);
        } else {
            open(Outage.starting(since, true), timing);
        }
    }

    private void open(Outage next, Timing timing) {
        outage = next.after(outage);
        firing = timing.loudest();
    }

    private void restartStablePeriod() {
        outage = outage == null ? null : outage.withServingSince(null);
    }

    /** Outlasts the pages of the outage for a moment, so that they do not wake anyone again just before they end. */
    private void recover(ClusterState state, List<Verdict> others, Instant now) {

        interruption = null;
        if (outage == null || !outage.open()) {
            end(now);
            return;
        }
        ServiceTimeline.Period downtime = state.timeline().latestDowntime();
        Instant since = Objects.requireNonNullElse(outage.servingSince(), now);
        Instant servingSince = Instants.earlier(Instants.later(downtime == null ? null : downtime.until(), since), now);
        boolean unstable =
                damped && now.isBefore(servingSince.plus(state.plan().periods().flapPeriod()));
        if (unstable
                || (now.isBefore(servingSince.plus(Timing.SOON)) && anyPageBeganWith(outage.startedAt(), others))) {
            outage = outage.withServingSince(servingSince);
        } else {

            end(now);
        }
    }

    private void end(Instant now) {
        outage = outage == null ? null : outage.ended(now);
        accountedUntil = now;
        interruption = null;
        firing = null;
        damped = false;
    }

    /** A page of any kind that begins with an outage shares its alert. Its symptoms can precede the 503. */
    private static boolean anyPageBeganWith(Instant start, List<Verdict> verdicts) {
        return verdicts.stream()
                .anyMatch(each -> each.severity().pages()
                        && !each.recovering()
                        && !each.since().isBefore(start.minus(Timing.SOON)));
    }

    /** Whether time alone can change the result, even if the cluster is ready. */
    boolean isDue(ClusterState state, Instant now) {
        return firing != null || wait.isDue() || DowntimeBudget.isBeingSpent(state, now);
    }

    /** The present outage, or the latest if it ended after the given time. */
    @Nullable
    Outage since(Instant time) {
        return outage != null && (outage.open() || outage.endedWithin(Duration.ZERO, time)) ? outage : null;
    }

    /** The condition; null unless it fires. */
    @Nullable
    IncidentCondition condition(Instant now) {
        if (firing == null) {
            return null;
        }
        HeldBackBy heldBackBy = planned ? HeldBackBy.PLANNED_WORK : null;
        return new IncidentCondition(
                CONDITION.key(), null, firing, start(now), true, heldBackBy, damped, interruption == null);
    }

    private Instant start(Instant now) {
        if (outage != null && outage.open()) {
            return outage.startedAt();
        }
        return interruption == null ? now : interruption.since();
    }

    /** The verdict on the present interruption. Null without one, and while it is too short to be worth persisting. */
    @Nullable
    Verdict verdict(WatchPlan plan, Instant now) {
        if (interruption == null || (firing == null && !interruption.hasLasted(Interruption.WARM_UP, now))) {
            return null;
        }
        VerdictState state = firing == null ? VerdictState.PENDING : VerdictState.FIRING;
        Severity severity = Objects.requireNonNullElse(firing, Severity.PAGE);
        return new Verdict(
                plan.watched(),
                CONDITION.concern(),
                CONDITION.key(),
                null,
                state,
                state,
                severity,
                now,
                interruption.since(),
                CONDITION.key(),
                Map.of());
    }
}
