package io.quorumwatch.watcher.lag;

import static io.quorumwatch.catalogue.Condition.HISTORY_LOST;

import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.StoredPosition;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.catalogue.runbook.RecoveryBook;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.state.member.DiskSync;
import io.quorumwatch.state.picture.Claim;
import io.quorumwatch.watcher.rule.Evidence;
import io.quorumwatch.watcher.rule.Rule;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * True when the leader and a majority have restarted, and stay below the commit index that they had. Such a cluster looks healthy otherwise.
 *
 * <p>A follower that has less than before its restart catches up. A leader has all that was ever committed (Raft's leader completeness), so
 * if it has less, another history has begun.
 */
final class HistoryLost implements Rule {

    /** The loss may have been intended, so it is reported only for as long as an index that fell. */
    private static final Duration REPORTED_FOR = Falls.MOST;

    private static final String INDEX_BEFORE = "commit_index_before";

    private static final String IDENTITY_CHANGED = "identity_changed";

    private static final String MEMBERS = "members";

    /** The restarted members that have not reached their former index again. */
    private final Map<String, FormerIndex> former = new TreeMap<>();

    /** The latest index of each member. It outlasts scrapes without one, as of a sealed Vault. */
    private final Map<String, LastIndex> last = new HashMap<>();

    /** How often each restarted member has advanced as the leader. */
    private final Map<String, Integer> advances = new HashMap<>();

    /** The latest index of any leader. A member that was stopped or behind has lost that much if it comes to lead with less. */
    private double leaderIndex;

    /** What {@link #leaderIndex} was before it fell. Members that return later lack the same, and do not prolong the report. */
    private @Nullable FormerIndex lost;

    /** The cluster's {@link StoredPosition}, until a leader has reached it or its loss has been reported; otherwise 0. */
    private long storedPosition;

    /** When that report ends. Null until a leader has been seen. */
    private @Nullable Instant storedUntil;

    @Override
    public void evaluate(Instant now, ClusterView view, Findings findings) {
        MemberView leader = view.singleLeader(now);
        if (leader == null) {
            findings.reportUnknown(HISTORY_LOST, null, Followers.noLeader(now, view), Map::of);
            return;
        }
        FormerIndex had = former.get(leader.name());
        if (Double.isNaN(index(leader, view))) {
            findings.reportUnknown(HISTORY_LOST, null, UnknownReason.NO_SIGNAL, Map::of);
        } else if (had == null || !view.isMajority(member -> former.containsKey(member.name()))) {
            findings.reportFalse(HISTORY_LOST, null, Map::of);
        } else if (index(leader, view) == 0 || (!had.identityChanged() && mayAwaitFirstCommit(leader, now, view))) {
            // What a new process shows until its first commit is on the disk.
            findings.reportUnknown(HISTORY_LOST, null, UnknownReason.NO_COMMIT_YET, Map::of);
        } else {
            findings.reportTrue(HISTORY_LOST, null, now, () -> evidence(leader, had, view));
        }
    }

    /** The commit index is not synced to disk. After a restart it is too low until the leader's first entry is on a majority of disks. */
    private boolean mayAwaitFirstCommit(MemberView leader, Instant now, ClusterView view) {
        return advances.getOrDefault(leader.name(), 0) < DiskSync.PROVING_ADVANCES
                && (Objects.equals(leader.observed().status().healthy(), false)
                        || view.count(member ->
                                        member.seen(now) && DiskSync.mayDelayGauges(member.signals(), view.plan()))
                                > 0);
    }

    private Map<String, Object> evidence(MemberView leader, FormerIndex had, ClusterView view) {
        return new Evidence()
                .with(Figures.LEADER, leader.name())
                .with(MEMBERS, List.copyOf(former.keySet()))
                .number("commit_index", index(leader, view))
                .number(INDEX_BEFORE, had.index())
                .with(IDENTITY_CHANGED, had.identityChanged())
                .with(Figures.STANDS_UNTIL, had.until())
                .get();
    }

    private static double index(MemberView member, ClusterView view) {
        double committed = committed(member, view);
        double applied = member.signals().get(Signal.APPLIED_INDEX);
        return applied > committed ? applied : committed;
    }

    /** A log's last index also counts entries that a former leader could not commit, and may discard. */
    private static double committed(MemberView member, ClusterView view) {
        return member.signals()
                .get(view.plan().catalogue().has("uncommitted-index") ? Signal.APPLIED_INDEX : Signal.COMMIT_INDEX);
    }

    @Override
    public void onScrape(ClusterView view, MemberView member, MemberReading reading) {
        Instant now = reading.answeredAt();
        if (storedPosition > 0 && reading.seen()) {
            compareWithStored(view, member, reading);
        }
        trackRestart(view, member, reading);
        advances.keySet().retainAll(former.keySet());
        if (reading.restarted() || Claim.of(reading.signals()).isFollower()) {
            advances.remove(member.name());
        } else if (reading.seen() && member.observed().increase(Signal.COMMIT_INDEX) > 0) {
            advances.merge(member.name(), 1, Integer::sum);
        }
        FormerIndex had = former.get(member.name());
        if (had != null && (index(member, view) >= had.index() || now.isAfter(had.until()))) {
            former.remove(member.name());
        }
    }

    /**
     * Judges a member's first index after the agent's start. A position can include uncommitted entries, so only the loss of most of it counts.
     * Each missing position stands for at least one entry of the log.
     */
    private void compareWithStored(ClusterView view, MemberView member, MemberReading reading) {
        double position = RecoveryBook.of(view.plan().catalogue()).data().position().stream()
                .findFirst()
                .map(signal -> reading.signals().get(signal))
                .orElse(Double.NaN);
        double required = committed(member, view) + storedPosition - position;
        Instant until =
                Objects.requireNonNullElse(storedUntil, reading.answeredAt().plus(REPORTED_FOR));
        boolean leads = Claim.of(reading.signals()).leads();
        if (leads) {
            storedUntil = until;
        }
        if ((leads && position >= storedPosition) || reading.answeredAt().isAfter(until)) {
            storedPosition = 0;
        } else if (position < storedPosition / 2.0 && required > 0 && !last.containsKey(member.name())) {
            former.putIfAbsent(member.name(), new FormerIndex(required, until, false));
        }
    }

    /** Without a start time, any gap can hide a restart. An index that falls without a gap is {@link HistoryRewritten}. */
    private void trackRestart(ClusterView view, MemberView member, MemberReading reading) {
        LastIndex before = last.get(member.name());
        double index = reading.seen() ? committed(member, view) : Double.NaN;
        Double ledIn = Claim.of(reading.signals()).leads() ? reading.signals().get(Signal.TERM) : null;
        if (lost != null && (leaderIndex >= lost.index() || reading.answeredAt().isAfter(lost.until()))) {
            lost = null;
        }
        double reached = lost == null ? leaderIndex : lost.index();
        double required = before == null ? reached : Math.max(before.index(), reached);
        if (before != null && !reading.restarted() && ledIn != null && ledIn.equals(before.ledIn())) {
            // It has won no new election, and may not know yet that it was replaced.
            required = before.index();
        }
        if (before != null && (reading.restarted() || (before.interrupted() && index < required))) {
            Instant until = lost == null ? reading.answeredAt().plus(REPORTED_FOR) : lost.until();
            boolean identityChanged = !Objects.equals(before.identity(), reading.identity());
            former.putIfAbsent(member.name(), new FormerIndex(required, until, identityChanged));
        }
        if (!Double.isNaN(index)) {
            last.put(member.name(), new LastIndex(index, reading.identity(), ledIn, false));
            if (member.equals(view.singleLeader(reading.answeredAt()))) {
                FormerIndex had = former.get(member.name());
                if (lost == null && had != null && index < leaderIndex) {
                    lost = new FormerIndex(leaderIndex, had.until(), had.identityChanged());
                }
                leaderIndex = index;
            }
        } else if (before != null) {
            last.put(member.name(), new LastIndex(before.index(), before.identity(), before.ledIn(), true));
        }
    }

    @Override
    public void onPlanChange(WatchPlan changed, Set<String> members) {
        former.keySet().retainAll(members);
        last.keySet().retainAll(members);
    }

    @Override
    public void restore(Verdict before, Instant now) {
        storedPosition = StoredPosition.of(before).orElse(storedPosition);
        Instant until = before.standsUntil(now.plus(REPORTED_FOR));
        if (HISTORY_LOST.isOf(before) && until != null) {
            FormerIndex left = new FormerIndex(
                    before.number(INDEX_BEFORE),
                    until,
                    Boolean.TRUE.equals(before.evidence().get(IDENTITY_CHANGED)));
            before.texts(MEMBERS).forEach(member -> former.put(member, left));
        }
    }

    /** A member's latest report. {@code ledIn} is its term if it led, {@code NaN} in a system that reports none. */
    private record LastIndex(
            double index,
            @Nullable String identity,
            @Nullable Double ledIn,
            boolean interrupted) {}

    /** What a member had committed before its restart, and until when that is held against it. */
    private record FormerIndex(double index, Instant until, boolean identityChanged) {}
}
