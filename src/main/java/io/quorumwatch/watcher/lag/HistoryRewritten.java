package io.quorumwatch.watcher.lag;

import static io.quorumwatch.catalogue.Condition.HISTORY_REWRITTEN;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Limit;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.state.ReportedPeers;
import io.quorumwatch.state.SelfReport;
import io.quorumwatch.state.member.DiskSync;
import io.quorumwatch.state.picture.Claim;
import io.quorumwatch.watcher.lag.Falls.Fall;
import io.quorumwatch.watcher.rule.Evidence;
import io.quorumwatch.watcher.rule.Rule;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * True when committed entries were lost or skipped: a member's commit index fell without a restart, or followers stay ahead of their leader.
 *
 * <p>A follower is ahead only if its index was read before the leader's scrape began, and if it can follow no other leader
 * ({@link Followers}). With two leaders, {@link HistoryDiverging} applies instead.
 */
final class HistoryRewritten implements Rule {

    private WatchPlan plan;
    private final CommitLedger commits;
    private final Falls falls = new Falls();
    private @Nullable String leading;
    private int readingsAbove;
    private Instant aboveSince = Instant.MIN;
    private Instant aboveUntil = Instant.MIN;
    private List<String> above = List.of();

    /** The highest index of the followers when they were first seen above the leader. */
    private double followerIndexAtFirst;

    private double leaderIndex;

    /** How often the leader has advanced since then without reaching it. */
    private int advances;

    /** Whether a slow disk would explain the followers' lead. */
    private boolean leaderMayBeSyncing;

    HistoryRewritten(WatchPlan plan, CommitLedger commits) {
        this.plan = plan;
        this.commits = commits;
    }

    @Override
    public void evaluate(Instant now, ClusterView view, Findings findings) {
        Fall fall = falls.oldest(now);
        Supplier<Map<String, Object>> evidence = () -> evidence(fall);
        MemberView leader = view.singleLeader(now);
        UnknownReason hidden = Followers.hidden(now, view);
        if (fall != null) {
            findings.reportTrue(HISTORY_REWRITTEN, null, fall.at(), evidence);
        } else if (readingsAbove >= plan.limit(Limit.RAFT_READINGS) && areAboveForLong()) {
            findings.reportTrue(HISTORY_REWRITTEN, null, aboveSince, evidence);
        } else if (leading == null || leader == null) {
            findings.reportUnknown(HISTORY_REWRITTEN, null, Followers.noLeader(now, view), evidence);
        } else if (hidden != null) {
            findings.reportUnknown(HISTORY_REWRITTEN, null, hidden, evidence);
        } else if (Followers.hasStranger(leader, now, view)) {
            findings.reportUnknown(HISTORY_REWRITTEN, null, UnknownReason.MEMBER_UNSEEN, evidence);
        } else {
            findings.reportFalse(HISTORY_REWRITTEN, null, evidence);
        }
    }

    /**
     * An etcd leader announces a commit before its own disk has it, and seems to be behind its followers for as long as the fsync takes.
     * Its next step then reaches their index, so only a leader that keeps advancing and still falls short has lost entries.
     */
    private boolean areAboveForLong() {
        Duration shown =
                Duration.between(aboveSince, aboveUntil).plus(plan.terms().pollEvery());
        return !leaderMayBeSyncing && shown.compareTo(plan.terms().electionTimeout()) >= 0;
    }

    private Map<String, Object> evidence(@Nullable Fall fall) {
        Evidence evidence = (fall == null ? new Evidence() : fall.evidence()).with("leader", leading);
        return readingsAbove == 0
                ? evidence.get()
                : evidence.with("above_leader", above).get();
    }

    @Override
    public void onScrape(ClusterView view, MemberView member, MemberReading reading) {
        if (!reading.seen()) {
            return;
        }
        // A reply without an index or a start time can hide a restart, after which the commit index begins at 0.
        boolean mayRestart = SelfReport.transition(member.observed()) != null
                || (ReportedPeers.areRequired(plan.catalogue())
                        && !reading.signals().has(Signal.COMMIT_INDEX));
        // A former leader discards the entries that it could not commit, which loses nothing.
        falls.read(
                reading,
                member.observed().config().metrics(),
                plan.catalogue().has("uncommitted-index") ? Signal.APPLIED_INDEX : Signal.COMMIT_INDEX,
                mayRestart);
        MemberView leader = view.singleLeader(reading.answeredAt());
        if (leader == null || !leader.name().equals(leading)) {
            leading = leader == null ? null : leader.name();
            readingsAbove = 0;
        }
        if (leader == member && !reading.extra()) {
            if (settled(view, reading.answeredAt())) {
                readAbove(view, leader, reading);
            } else {
                readingsAbove = 0;
            }
        }
    }

    /** Whether every role is known. In an election, a member may be ahead of a leader that it has left, and an unseen member may lead. */
    private static boolean settled(ClusterView view, Instant now) {
        return Followers.hidden(now, view) == null
                && view.count(member -> member.joined(now) && roleUnknown(member)) == 0;
    }

    private static boolean roleUnknown(MemberView member) {
        Claim claim = member.claim();
        return !claim.reportsRole() || (claim.isFollower() && claim.lacksLeader());
    }

    private void readAbove(ClusterView view, MemberView leader, MemberReading reading) {
        double index = reading.signals().get(Signal.COMMIT_INDEX);
        TreeSet<String> higher = new TreeSet<>();
        double highest = index;
        for (MemberView follower : Followers.of(leader, reading.answeredAt(), view)) {
            CommitSeries.Point earlier = commits.of(follower.name()).before(reading.askedAt());
            // A follower in a later term has another leader, of which this one does not know yet.
            boolean hasMovedOn =
                    follower.signals().get(Signal.TERM) > reading.signals().get(Signal.TERM);
            if (earlier != null && earlier.index() > index && !hasMovedOn) {
                higher.add(follower.name());
                highest = Math.max(highest, earlier.index());
            }
        }
        above = List.copyOf(higher);
        if (above.isEmpty()) {
            readingsAbove = 0;
            return;
        }
        boolean commitsBeforeSync = reading.signals().has(Signal.MAJORITY_INDEX);
        if (readingsAbove == 0 || (commitsBeforeSync && index >= followerIndexAtFirst)) {
            readingsAbove = 0;
            aboveSince = reading.answeredAt();
            leaderIndex = index;
            advances = 0;
            followerIndexAtFirst = highest;
        }
        readingsAbove++;
        advances += index > leaderIndex ? 1 : 0;
        leaderIndex = index;
        leaderMayBeSyncing = commitsBeforeSync && advances < DiskSync.PROVING_ADVANCES;
        aboveUntil = reading.answeredAt();
    }

    @Override
    public void onPlanChange(WatchPlan changed, Set<String> members) {
        plan = changed;
        falls.keepOnly(members);
    }

    @Override
    public void restore(Verdict before, Instant now) {
        if (HISTORY_REWRITTEN.isOf(before)) {
            falls.resume(before, now);
        }
    }

    @Override
    public Duration timeToDetect(Verdict fired) {
        return HISTORY_REWRITTEN.isOf(fired) ? plan.terms().electionTimeout() : Duration.ZERO;
    }

    @Override
    public Instant nextDeadline(Instant now) {
        return falls.nextEnd(now);
    }
}
