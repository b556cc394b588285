package io.quorumwatch.incident;

import io.quorumwatch.bus.Topic;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Availability;
import io.quorumwatch.catalogue.Timing;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.health.HealthPolicy;
import io.quorumwatch.health.LongerWaits;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ServiceTimeline;
import io.quorumwatch.state.verdict.WaitResult;
import io.quorumwatch.state.verdict.WaitResult.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The downtime that a longer page period of {@code cluster-not-ready} tolerates. Until it is used up, the pages that come with an outage
 * are only warnings. From then on the cluster pages as by default, until it has served for a whole period. Not thread-safe.
 */
final class OutageWait {

    private final Set<Topic> held = new HashSet<>();
    private Duration used = Duration.ZERO;
    private boolean counting;

    /** When the first of the recent interruptions began; null once the cluster has served for the period. */
    private @Nullable Instant since;

    private Instant interruptedUntil = Instant.MIN;

    /** Continues an interruption that an earlier evaluation saw. */
    void restore(Instant began, Instant seenUntil, Instant now) {
        since = began;
        used = Duration.between(began, seenUntil);
        interruptedUntil = now;
    }

    /** Excludes a pause of the agent, or a jump of its clock. */
    void skip(Duration gap) {
        if (since != null) {
            interruptedUntil = interruptedUntil.plus(gap);
        }
    }

    /** Forgets the downtime so far, because it was planned. */
    void excuse() {
        used = Duration.ZERO;
    }

    /** Adds the time since the last call. The warm-up of an evaluation counts only if the cluster is proven to be down. */
    void observe(ClusterState state, OutageSigns signs, boolean warmedUp, Instant now) {
        ServiceTimeline timeline = state.timeline();
        // With a long interval, a relapse is confirmed long after the latest proof of service.
        Instant servedUntil = Objects.requireNonNullElse(timeline.servedUntil(), now);
        if (!counting
                && since != null
                && !servedUntil.isBefore(
                        interruptedUntil.plus(state.plan().periods().toleratedOutage()))) {
            since = null;
            used = Duration.ZERO;
        }
        ServiceTimeline.Period latest = timeline.latestDowntime();
        if (counting) {
            add(Instants.earlier(interruptedUntil, now), now);
        } else if (latest != null && !timeline.isDown() && latest.from().isAfter(interruptedUntil)) {
            // The failover of a leader that hangs shows only when it is complete.
            add(latest.from(), latest.until());
        }
        if (signs.present() || timeline.isDown()) {
            markInterrupted(now, now);
        }
        counting = timeline.isDown() || signs.proven() || (signs.present() && warmedUp);
    }

    private void add(Instant from, Instant until) {
        used = used.plus(Duration.between(from, until));
        markInterrupted(from, until);
    }

    private void markInterrupted(Instant from, Instant until) {
        since = Objects.requireNonNullElse(since, from);
        interruptedUntil = until;
    }

    /** Whether the next evaluation must not wait for a change. */
    boolean isDue() {
        return counting || !held.isEmpty();
    }

    /** Whether downtime is still tolerated. A cluster that may serve wrong data gets none. */
    boolean lasts(WatchPlan plan, List<Verdict> firing) {
        HealthPolicy policy = HealthPolicy.of(plan);
        return used.compareTo(plan.periods().toleratedOutage()) < 0
                && firing.stream()
                        .noneMatch(each -> policy.addsOutage(each) && LongerWaits.risksData(plan, each.condition()));
    }

    /**
     * Returns the verdicts, with a warning in place of each page that waits.
     *
     * @param paging whether a verdict has paged already, which is never taken back
     */
    List<WaitResult> apply(WatchPlan plan, List<Verdict> firing, Predicate<Verdict> paging, Instant now) {
        boolean holding = lasts(plan, firing) || !counting;
        List<Topic> waiting = firing.stream()
                .filter(each -> each.severity().pages()
                        && !paging.test(each)
                        && LongerWaits.pageMayWait(plan, each.condition()))
                // A lesser page joins the outage's once that has paged. Any earlier, it would wake a person by itself.
                .filter(each ->
                        each.recovering() || holding || plan.availability(each.condition()) == Availability.AFFECTED)
                .filter(each ->
                        held.contains(each.topic()) ? mayStillEnd(each, plan, now) : comesWithOutage(each, plan, now))
                .map(Verdict::topic)
                .toList();
        held.clear();
        held.addAll(waiting);
        return firing.stream()
                .map(WaitResult::of)
                .map(each -> held.contains(each.verdict().topic())
                        ? each.asWarning(Reason.OUTAGE, until(each.verdict(), plan, now))
                        : each)
                .toList();
    }

    private Instant until(Verdict page, WatchPlan plan, Instant now) {
        Instant end = counting ? now.plus(plan.periods().toleratedOutage().minus(used)) : symptomEndsBy(page, plan);
        return Instants.later(now, end);
    }

    /** A fault that began well before the outage would have paged without it. */
    private boolean comesWithOutage(Verdict page, WatchPlan plan, Instant now) {
        return since != null
                && now.isBefore(interruptedUntil.plus(plan.periods().tellsAfter()))
                && (plan.availability(page.condition()) != Availability.AFFECTED
                        || !page.since().isBefore(since.minus(Timing.SOON)));
    }

    /** A symptom needs its recovery period after service has returned. One that outlasts that is a fault of its own. */
    private boolean mayStillEnd(Verdict page, WatchPlan plan, Instant now) {
        return page.recovering() || now.isBefore(symptomEndsBy(page, plan));
    }

    private Instant symptomEndsBy(Verdict page, WatchPlan plan) {
        Timing timing = plan.timing(Objects.requireNonNull(plan.condition(page.condition())));
        Duration recovery = timing == null ? Duration.ZERO : timing.clearAfter();
        return interruptedUntil.plus(recovery).plus(Timing.SOON);
    }
}
