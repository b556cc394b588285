package io.quorumwatch.watcher.lag;

import static io.quorumwatch.catalogue.Condition.MEMBER_LAGGING;

import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.catalogue.Limit;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.state.ReportedPeers;
import io.quorumwatch.watcher.rule.Evidence;
import io.quorumwatch.watcher.rule.MemberRule;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * True for a follower that was more than {@link Limit#RAFT_LAG_ENTRIES} (by default 5) behind its leader in {@link Limit#RAFT_READINGS} (3)
 * consecutive scrapes. It can page only while the lag grows. It is unknown without a single leader, or without a commit index from both.
 *
 * <p>The follower is compared with what the leader had committed before the follower's scrape began, so the time between scrapes cannot make
 * it true at any write rate. The figures that are shown interpolate the leader's index instead.
 *
 * <p>That proves only a lag of about one scrape interval or more. A slow disk keeps its member near that boundary, so a proven lag continues
 * until it is half as long.
 */
final class MemberLagging implements MemberRule {

    /** Bounds how long a latency figure can delay recovery. */
    private static final double MAX_FSYNC_SECONDS = 30;

    private final CommitLedger commits;
    private final LagTrend trend;
    private final Map<String, Lag> lags = new HashMap<>();
    private WatchPlan plan;
    private boolean figuresChanged;

    MemberLagging(WatchPlan plan, CommitLedger commits) {
        this.plan = plan;
        this.commits = commits;
        trend = new LagTrend(plan);
    }

    @Override
    public void evaluate(Instant now, ClusterView view, MemberView member, Findings findings) {
        MemberView leader = view.singleLeader(now);
        Lag lag = lags.get(member.name());
        Supplier<Map<String, Object>> evidence = () -> evidence(member, leader, lag);
        UnknownReason why = unknown(now, view, member, leader);
        if (why != null) {
            findings.reportUnknown(MEMBER_LAGGING, member.name(), why, evidence);
        } else if (lag != null && isProven(lag)) {
            findings.reportTrue(MEMBER_LAGGING, member.name(), lag.since, maxSeverity(lag), evidence);
        } else {
            findings.reportFalse(MEMBER_LAGGING, member.name(), evidence);
        }
    }

    private boolean isProven(Lag lag) {
        return lag.readings >= plan.limit(Limit.RAFT_READINGS);
    }

    private static @Nullable UnknownReason unknown(
            Instant now, ClusterView view, MemberView member, @Nullable MemberView leader) {
        if (!member.joined(now)) {
            return Followers.notJoined(member, now);
        }
        if (leader == null) {
            return UnknownReason.NO_SINGLE_LEADER;
        }
        boolean nothingToCompare =
                !member.signals().has(Signal.COMMIT_INDEX) || !leader.signals().has(Signal.COMMIT_INDEX);
        if (!nothingToCompare || member.signals().has(Signals.PROVEN_LAG)) {
            return null;
        }
        // Every round is committed, so a leader that has finalized one would show an index if it exported any.
        // A reply with peers has its index from the start.
        boolean notExported = view.telling(Signal.COMMIT_INDEX, now) == 0
                && (leader.signals().get(Signal.ROUNDS_FINALIZED) > 0
                        || ReportedPeers.areRequired(view.plan().catalogue()));
        return notExported ? UnknownReason.NO_SIGNAL : UnknownReason.NO_COMMIT_YET;
    }

    /** A lag that does not grow, because nothing is written or the member is catching up, is no reason to page. */
    private static Severity maxSeverity(Lag lag) {
        return lag.grows ? Severity.CRITICAL : Severity.WARNING;
    }

    private static Map<String, Object> evidence(MemberView member, @Nullable MemberView leader, @Nullable Lag lag) {
        Evidence evidence = new Evidence()
                .with(Figures.LEADER, leader == null ? null : leader.name())
                .number("commit_index", member.signals().get(Signal.COMMIT_INDEX))
                .number(
                        "leader_commit_index",
                        leader == null ? Double.NaN : leader.signals().get(Signal.COMMIT_INDEX));
        if (leader == member) {
            evidence = evidence.number(Figures.LAG_ENTRIES, 0).number(Figures.LAG_SECONDS, 0);
        } else if (lag != null) {
            evidence = evidence.number(Figures.LAG_ENTRIES, lag.shown).number(Figures.LAG_SECONDS, lag.seconds);
        }
        return evidence.get();
    }

    /** Metrics and charts show each member's lag. */
    @Override
    public void refreshFigures(Instant now, ClusterView view, Findings findings) {
        if (figuresChanged) {
            figuresChanged = false;
            evaluate(now, view, findings);
        }
    }

    @Override
    public void onScrape(ClusterView view, MemberView member, MemberReading reading) {
        if (!reading.seen()) {
            return;
        }
        MemberView leader = view.singleLeader(reading.answeredAt());
        double index = reading.signals().get(Signal.COMMIT_INDEX);
        double proven = reading.signals().get(Signals.PROVEN_LAG);
        if (leader == null
                || leader == member
                || ReportedPeers.isOutOfService(view.state(), member.name())
                || (Double.isNaN(index) && Double.isNaN(proven))) {
            figuresChanged |= lags.remove(member.name()) != null;
            return;
        }
        CommitSeries leaderCommits = commits.of(leader.name());
        Lag lag = lags.computeIfAbsent(member.name(), name -> new Lag());
        if (!Double.isNaN(proven)) {
            readProven(lag, proven, reading);
            return;
        }
        measure(lag, leaderCommits, reading, index);
        CommitSeries.Point earlier = leaderCommits.before(reading.askedAt());
        if (reading.extra() || earlier == null) {
            return;
        }
        boolean behind = earlier.index() - index > plan.limit(Limit.RAFT_LAG_ENTRIES);
        if (!behind && !(isProven(lag) && goesOn(leaderCommits, commits.of(member.name())))) {
            if (!reading.answeredAt().isBefore(lag.lastBehind.plus(slowSyncCycle(reading)))) {
                lag.readings = 0;
            }
            return;
        }
        lag.lastBehind = reading.answeredAt();
        lag.readings++;
        if (lag.readings == 1) {
            lag.since = reading.answeredAt();
        }
        lag.grows = trend.grows(leaderCommits, commits.of(member.name()));
    }

    /** Stale indexes move in steps, so a lag counts as growing while it is more than twice what it was when it began. */
    private void readProven(Lag lag, double entries, MemberReading reading) {
        show(lag, entries, Double.NaN);
        if (entries <= plan.limit(Limit.RAFT_LAG_ENTRIES)) {
            lag.readings = 0;
        } else if (!reading.extra() && ++lag.readings == 1) {
            lag.since = reading.answeredAt();
            lag.initial = entries;
        }
        lag.grows = lag.readings > 0 && entries > 2 * lag.initial;
    }

    /**
     * A member with a slow disk catches up after each fsync and falls behind during the next, so it has recovered only once it has kept up
     * for two of them. Zero if its disk is not known to be slow.
     */
    private Duration slowSyncCycle(MemberReading reading) {
        double seconds = reading.signals().get(Signal.FSYNC_P99);
        return seconds > plan.limit(Limit.FSYNC_SECONDS)
                ? Duration.ofMillis((long) (2000 * Math.min(seconds, MAX_FSYNC_SECONDS)))
                        .plus(plan.terms().pollEvery())
                : Duration.ZERO;
    }

    /** Whether the follower's last scrape between two of the leader shows it behind the leader's index of half an interval earlier. */
    private boolean goesOn(CommitSeries leaderCommits, CommitSeries own) {
        CommitSeries.Point known = leaderCommits.last();
        CommitSeries.Point sample = known == null ? null : own.before(known.answered());
        if (sample == null) {
            return false;
        }
        Instant before = sample.middle().minus(plan.terms().pollEvery().dividedBy(2));
        return leaderCommits.at(before) - sample.index() > plan.limit(Limit.RAFT_LAG_ENTRIES);
    }

    private void measure(Lag lag, CommitSeries leaderCommits, MemberReading reading, double index) {
        Duration took = Duration.between(reading.askedAt(), reading.answeredAt());
        double leaderIndex = leaderCommits.at(reading.askedAt().plusNanos(took.toNanos() / 2));
        double entries = Double.isNaN(leaderIndex) ? Double.NaN : Math.max(0, Math.floor(leaderIndex - index));
        Instant passed = leaderCommits.exceeded(index);
        double seconds = passed == null || entries == 0
                ? 0
                : Math.max(0, Duration.between(passed, reading.answeredAt()).toMillis() / 1000.0);
        show(lag, entries, seconds);
    }

    private void show(Lag lag, double entries, double seconds) {
        figuresChanged |= Double.compare(entries, lag.shown) != 0 || Double.compare(seconds, lag.seconds) != 0;
        lag.shown = entries;
        lag.seconds = seconds;
    }

    @Override
    public void onPlanChange(WatchPlan changed, Set<String> members) {
        plan = changed;
        lags.keySet().retainAll(members);
    }

    /** How far behind a member is, for how many consecutive scrapes, since when, and whether the lag grows. */
    private static final class Lag {
        private int readings;
        private Instant since = Instant.MIN;
        private Instant lastBehind = Instant.MIN;
        private boolean grows;
        private double initial;
        private double shown = Double.NaN;
        private double seconds = Double.NaN;
    }
}
