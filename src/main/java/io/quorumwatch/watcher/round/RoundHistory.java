package io.quorumwatch.watcher.round;

import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Limit;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.watcher.rule.Evidence;
import io.quorumwatch.watcher.rule.History;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Everything that the round rules know: when the last round was final, whether the agent could have missed one, the pace and the participants.
 *
 * <p>Rounds are known from the members' counters and from their logs. The source with the newest round decides, so neither a lost line nor a
 * stuck counter causes or hides a stall. Without either, a commit index that does not advance proves a stall, because every round is
 * committed. One that advances proves nothing.
 */
final class RoundHistory implements History {

    private static final String PERCENTILE = "interval_p95_seconds";

    private WatchPlan plan;
    private final KnownRounds rounds;
    private RoundSight sight;
    private final RoundSteps steps = new RoundSteps();
    private final Attendance attendance = new Attendance();
    private final RoundPace pace;
    private List<String> committee;
    private long shownTotal;
    private @Nullable Instant shownLast;
    private long figuresMoved;

    /**
     * The wait for the next round.
     *
     * @param since when the last round was final, or when the agent began to watch, whichever counts
     * @param doubt why the agent could have missed a round since then; null if it could not
     * @param awaitsScrape whether the round became overdue between two scrapes, so that the next one may still show it
     */
    record Wait(Instant since, @Nullable UnknownReason doubt, boolean awaitsScrape) {}

    RoundHistory(WatchPlan plan) {
        this.plan = plan;
        Duration limit = plan.terms().roundPeriod().plus(plan.terms().foldDeadline());
        // A measured interval can be wrong by one scrape interval.
        Duration misread = plan.terms().pollEvery();
        this.rounds = new KnownRounds(
                plan.terms().roundPeriod(),
                limit.plus(misread),
                plan.terms().roundStallLimit(),
                plan.staleAfter(),
                plan.terms().pollEvery());
        this.sight = new RoundSight(plan.terms(), rounds);
        this.pace = new RoundPace(limit, misread, plan.terms().roundStallLimit());
        this.committee = committee(plan);
    }

    /** The logs decide if they can, because they have the exact time. One recent line is enough to show a round. */
    Wait currentWait(Instant now, ClusterView view) {
        if (rounds.loggedWithin(now)) {
            return new Wait(Objects.requireNonNull(rounds.lastFinalizedAt()), null, false);
        }
        if (sight.logsTell(now, view)) {
            Instant deadline = rounds.deadlineByLogs();
            int majority = view.picture(now).quorum().voters().majority();
            if (deadline == null || now.isBefore(deadline) || rounds.logsProve(deadline, now, view, majority)) {
                return new Wait(startOfWait(deadline, now), null, false);
            }
        }
        return waitByScrapes(now, view);
    }

    private Wait waitByScrapes(Instant now, ClusterView view) {
        Instant deadline = rounds.deadlineByPages();
        Instant since = startOfWait(deadline, now);
        UnknownReason blind = sight.blind(now, view);
        if (blind != null) {
            return new Wait(since, blind, false);
        }
        if (deadline == null || now.isBefore(deadline)) {
            return new Wait(since, rounds.counts() ? null : sight.silence(now, view), false);
        }
        if (sight.hidesNoRound(now, view, deadline)) {
            return new Wait(since, null, false);
        }
        return sight.awaitsLook(now, view) ? new Wait(since, null, true) : new Wait(since, UnknownReason.STALE, false);
    }

    private Instant startOfWait(@Nullable Instant deadline, Instant now) {
        return deadline == null ? now : deadline.minus(stallLimit());
    }

    Duration stallLimit() {
        return plan.terms().roundStallLimit();
    }

    /** Why no source shows the current rounds; null if one does. */
    @Nullable
    UnknownReason whyRoundsUnknown(Instant now, ClusterView view) {
        return sight.untold(now, view);
    }

    /** For how many consecutive rounds the pace has been too slow. */
    int slowRounds() {
        return pace.slowRounds();
    }

    /** How long an empty history needs to count enough rounds at the pace in this verdict. */
    Duration timeToMeasurePace(Verdict slow) {
        return pace.timeToCount(plan.limit(Limit.SLOW_ROUNDS), slow.number(PERCENTILE));
    }

    /** Why no source shows how many clients take part; null if one does. */
    @Nullable
    UnknownReason whyParticipantsUnknown(Instant now, ClusterView view) {
        if (attendance.known()) {
            return whyRoundsUnknown(now, view);
        }
        return rounds.awaitsFirstLine() && !attendance.isOutdated()
                ? UnknownReason.NEEDS_TIME
                : UnknownReason.NO_SIGNAL;
    }

    /** From when rounds should have participants; {@link Instant#MAX} if they need none. */
    Instant participantsDueAt() {
        Instant due = attendance.expectedFrom(rounds.runningSince());
        return due != null && plan.expectsParticipants() ? due : Instant.MAX;
    }

    /** How many consecutive rounds had no participants. */
    int emptyRounds() {
        return attendance.emptyRounds();
    }

    Map<String, Object> evidence(Instant now) {
        Evidence evidence = new Evidence()
                .number(Figures.PARTICIPANTS, attendance.participants())
                .seconds("stalls_after_seconds", plan.terms().roundStallLimit());
        Duration interval = rounds.interval();
        if (interval != null) {
            evidence = evidence.seconds(Figures.INTERVAL_SECONDS, interval).seconds(PERCENTILE, pace.percentile());
        }
        rounds.describe(evidence, now);
        steps.describe(evidence, rounds.heard(committee, now, true), rounds.heard(committee, now, false));
        return evidence.get();
    }

    @Override
    public void onScrape(ClusterView view, MemberView member, MemberReading reading) {
        rounds.looked(reading);
        if (!reading.seen()) {
            return;
        }
        if (reading.restarted()) {
            pace.memberRestarted();
        }
        attendance.shown(reading.signals().get(Signal.PARTICIPANTS));
        if (rounds.read(view, member, reading)) {
            finalized(rounds.countedInterval(), Double.NaN);
        }
        noteFigures();
    }

    @Override
    public boolean readsLogEvents() {
        return true;
    }

    @Override
    public void onLogEvent(ClusterView view, LogEvent event) {
        if (!plan.inCommittee(event.member())) {
            return;
        }
        steps.hear(event);
        if (rounds.hear(event)) {
            finalized(rounds.loggedInterval(), event.number("participants"));
            noteFigures();
        }
    }

    private void finalized(@Nullable Duration interval, double participants) {
        if (interval != null) {
            pace.finalized(interval);
        }
        attendance.finalized(participants);
    }

    /** Not called for old log lines, which arrive by the thousand. The next scrape covers them. */
    private void noteFigures() {
        long total = rounds.total();
        Instant last = rounds.lastFinalizedAt();
        if (total != shownTotal || !Objects.equals(last, shownLast)) {
            shownTotal = total;
            shownLast = last;
            figuresMoved++;
        }
    }

    @Override
    public long figureChanges() {
        return figuresMoved;
    }

    @Override
    public void onPlanChange(WatchPlan changed, Set<String> members) {
        plan = changed;
        sight = new RoundSight(changed.terms(), rounds);
        committee = committee(changed);
        rounds.keepOnly(members);
        steps.keepOnly(members);
    }

    private static List<String> committee(WatchPlan plan) {
        return plan.members().stream()
                .map(MemberConfig::name)
                .filter(plan::inCommittee)
                .toList();
    }

    @Override
    public Instant nextDeadline(Instant now) {
        return plan.terms().expectsRounds() ? rounds.nextChange(now) : Instant.MAX;
    }
}
