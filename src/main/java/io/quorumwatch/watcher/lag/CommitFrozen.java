package io.quorumwatch.watcher.lag;

import static io.quorumwatch.catalogue.Condition.COMMIT_FROZEN;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Timing;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.watcher.rule.Evidence;
import io.quorumwatch.watcher.rule.Rule;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** True when nothing has been committed for the condition's pending period, although there is one leader and work to do. */
final class CommitFrozen implements Rule {

    private WatchPlan plan;
    private final CommitLedger commits;
    private @Nullable Instant ledSince;
    private @Nullable Instant workSince;

    /** Whether the condition was true, and its recovery period has not passed since. */
    private boolean stoodStill;

    private @Nullable Instant goesOnSince;

    CommitFrozen(WatchPlan plan, CommitLedger commits) {
        this.plan = plan;
        this.commits = commits;
    }

    @Override
    public void evaluate(Instant now, ClusterView view, Findings findings) {
        Instant frozen = frozenSince();
        Supplier<Map<String, Object>> evidence = () ->
                new Evidence().with("last_commit_at", commits.lastAdvance()).get();
        Timing timing = plan.timing(COMMIT_FROZEN);
        if (timing == null) {
            return;
        }
        MemberView leader = view.singleLeader(now);
        if (leader == null || ledSince == null) {
            findings.reportUnknown(COMMIT_FROZEN, null, Followers.noLeader(now, view), evidence);
        } else if (!workIsKnown(now, view) || view.telling(Signal.COMMIT_INDEX, now) == 0) {
            findings.reportUnknown(COMMIT_FROZEN, null, UnknownReason.NO_SIGNAL, evidence);
        } else if (frozen == null || !workIsExpected(now, view) || now.isBefore(frozen.plus(patience(timing)))) {
            goesOnSince = goesOnSince == null ? now : goesOnSince;
            stoodStill &= now.isBefore(goesOnSince.plus(timing.clearAfter()));
            findings.reportFalse(COMMIT_FROZEN, null, evidence);
        } else if (!leader.lookedAtBy(deadline(frozen, timing), now)) {
            // It may have committed since.
            findings.reportUnknown(COMMIT_FROZEN, null, UnknownReason.STALE, evidence);
        } else {
            stoodStill = true;
            goesOnSince = null;
            // The pending period has already passed, so the finding is as old as the standstill.
            findings.reportTrue(COMMIT_FROZEN, null, frozen, evidence);
        }
    }

    /** The earliest scrape that can prove it. The one that showed the last commit cannot. */
    private Instant deadline(Instant frozen, Timing timing) {
        return Instants.later(
                frozen.plus(patience(timing)),
                MemberView.nextLookAfter(frozen, plan.terms().pollEvery()));
    }

    /** How long commits may pause. During recovery it is half as long, if scrapes are frequent enough, so that a few commits resolve nothing. */
    private Duration patience(Timing timing) {
        Duration sooner = timing.first().dividedBy(2);
        boolean seen = plan.terms().pollEvery().multipliedBy(2).compareTo(sooner) <= 0;
        return stoodStill && seen ? sooner : timing.first();
    }

    /** Since when nothing has been committed under the present leader although there is work; null without the one or the other. */
    private @Nullable Instant frozenSince() {
        if (ledSince == null || workSince == null) {
            return null;
        }
        return Instants.later(commits.lastAdvance(), Instants.later(ledSince, workSince));
    }

    /** Where rounds are expected there is always work, unless there are too few clients to open one. Only fresh scrapes count. */
    private boolean workIsExpected(Instant now, ClusterView view) {
        if (plan.terms().expectsRounds()) {
            return view.count(member -> member.seen(now)
                            && member.signals().get(Signal.CLIENTS_REGISTERED) < plan.minParticipants())
                    == 0;
        }
        return view.count(member -> member.seen(now) && member.signals().get(Signal.PROPOSALS_PENDING) > 0) > 0;
    }

    /** Whether the configuration or a responding member shows if there is work. */
    private boolean workIsKnown(Instant now, ClusterView view) {
        return plan.terms().expectsRounds()
                || view.count(member -> member.seen(now) && member.signals().has(Signal.PROPOSALS_PENDING)) > 0;
    }

    @Override
    public void onScrape(ClusterView view, MemberView member, MemberReading reading) {
        Instant now = reading.answeredAt();
        ledSince = Instants.since(ledSince, view.singleLeader(now) != null, now);
        workSince = Instants.since(workSince, workIsExpected(now, view), now);
    }

    @Override
    public void onPlanChange(WatchPlan changed, Set<String> members) {
        plan = changed;
    }

    @Override
    public Duration timeToDetect(Verdict fired) {
        Timing timing = plan.timing(COMMIT_FROZEN);
        return timing != null && COMMIT_FROZEN.isOf(fired) ? timing.first() : Duration.ZERO;
    }

    @Override
    public Instant nextDeadline(Instant now) {
        Instant frozen = frozenSince();
        Timing timing = plan.timing(COMMIT_FROZEN);
        return frozen == null || timing == null
                ? Instant.MAX
                : Instants.earlierAfter(now, Instant.MAX, frozen.plus(patience(timing)));
    }
}
