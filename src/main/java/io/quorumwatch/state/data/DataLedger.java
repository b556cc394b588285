package io.quorumwatch.state.data;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.StoredPosition;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.SelfReport;
import io.quorumwatch.state.member.DiskSync;
import io.quorumwatch.state.member.Serving;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The proven position of each member and of the cluster, and who has fallen below it. It is part of a {@link ClusterState}, and does not
 * change once that has it.
 *
 * <p>A follower that has less than before its restart catches up. A leader has all that was ever committed (Raft's leader completeness), so
 * if it and a majority have less, another history has begun.
 */
public final class DataLedger {

    /** A loss may have been intended, so it is reported only for this long. */
    public static final Duration REPORTED_FOR = Duration.ofMinutes(15);

    public static final DataLedger EMPTY = new DataLedger();

    /** What the ledger proves about the leader's data. */
    public enum Finding {
        INTACT,
        LOST,
        /** The leader reports no index. */
        NO_INDEX,
        /** The leader has less, as it would until it has committed and applied an intact log. */
        UNPROVEN
    }

    final Map<String, MemberPosition> positions = new HashMap<>();
    final Map<String, Shortfall> shortfalls = new TreeMap<>();
    final Map<String, LeaderProgress> progress = new HashMap<>();

    /** The members that have led or followed without some of the data. */
    final Set<String> lacking = new TreeSet<>();

    /** When a leader was last seen without some of the data. */
    Instant lackingAt = Instant.MIN;

    /** The latest index of any leader. A member that was stopped or behind has lost that much if it comes to lead with less. */
    double leaderIndex;

    /** What {@link #leaderIndex} was before it fell. Members that return later lack the same, and do not prolong the report. */
    @Nullable
    Shortfall fall;

    /** Whether the shortfalls were proven to be a loss, which later terms cannot disprove. */
    boolean lossProven;

    /** The index that the log had before a restore that lost nothing. */
    @Nullable
    Shortfall restartedLog;

    /** The position of the latest leader whose data was not in doubt. */
    @Nullable
    StoredPosition proven;

    /** What an earlier agent stored, until a leader has reached it or its loss has been reported. */
    @Nullable
    StoredPosition inherited;

    /** When that report ends. Null until a leader has been seen. */
    @Nullable
    Instant inheritedUntil;

    private DataLedger() {}

    /** Continues from what an earlier agent stored, if anything, and from the verdicts that were true. */
    public static DataLedger restored(@Nullable StoredPosition stored, List<Verdict> active, Instant now) {
        DataLedger ledger = new DataLedger();
        ledger.proven = stored != null && stored.committed() ? stored : null;
        ledger.inherited = stored;
        if (stored != null) {
            ledger.lacking.addAll(stored.lacking());
        }
        ledger.lackingAt = now;
        active.forEach(verdict -> LossEvidence.restore(verdict, ledger, now));
        return ledger;
    }

    /** The ledger after the reading that produced this state. */
    public DataLedger with(ClusterState state) {
        DataLedger next = copy();
        new LedgerUpdate(next, state).apply();
        return next;
    }

    /** The ledger of only these members. If there are none, as before discovery has answered, it keeps all. */
    public DataLedger retain(Set<String> members) {
        if (members.isEmpty()) {
            return this;
        }
        DataLedger next = copy();
        next.positions.keySet().retainAll(members);
        next.shortfalls.keySet().retainAll(members);
        next.lacking.retainAll(members);
        return next;
    }

    private DataLedger copy() {
        DataLedger next = new DataLedger();
        next.positions.putAll(positions);
        next.shortfalls.putAll(shortfalls);
        next.progress.putAll(progress);
        next.lacking.addAll(lacking);
        next.lackingAt = lackingAt;
        next.leaderIndex = leaderIndex;
        next.fall = fall;
        next.lossProven = lossProven;
        next.restartedLog = restartedLog;
        next.proven = proven;
        next.inherited = inherited;
        next.inheritedUntil = inheritedUntil;
        return next;
    }

    /** Judges the state's sole leader. */
    public Finding finding(ClusterState state, ObservedMember leader, Instant now) {
        Positions signals = Positions.of(state.plan().catalogue());
        double index = signals.index(leader.signals());
        Shortfall shortfall = shortfalls.get(leader.name());
        if (Double.isNaN(index)) {
            return Finding.NO_INDEX;
        }
        long shortVoters = state.membership().voters().stream()
                .filter(shortfalls::containsKey)
                .count();
        if (shortfall == null || shortVoters < majority(state, leader)) {
            return Finding.INTACT;
        }
        // A new process shows 0 until its first commit is on the disk.
        // A library can number that entry 0, so other proof decides there.
        boolean proves = (index != 0 || !signals.commitsWholeLog())
                && (lossProven || SelfReport.transition(leader) != Serving.Reason.STARTING)
                && (shortfall.identityChanged()
                        || !(mayAwaitFirstCommit(state, leader, now) || mayReplay(leader, shortfall, signals)));
        return proves ? Finding.LOST : Finding.UNPROVEN;
    }

    /** Without a member list, metrics can still show that an emptied leader is the only member of the only cluster that runs. */
    private int majority(ClusterState state, ObservedMember leader) {
        boolean onlyIds =
                !state.membership().listed() && !leader.status().knownIds().isEmpty();
        boolean onlyMember = leader.current(Signal.COMMITTEE_SIZE) == 1
                && state.members().stream().allMatch(member -> member.equals(leader) || member.failingSince() != null);
        return onlyIds && (lossProven || (onlyMember && wasEmptied(leader.name())))
                ? 1
                : state.membership().majority();
    }

    /** The commit index is not synced to disk. After a restart it is too low until the leader's first entry is on a majority of disks. */
    private boolean mayAwaitFirstCommit(ClusterState state, ObservedMember leader, Instant now) {
        return progressOf(leader).advances() < DiskSync.PROVING_ADVANCES
                && (Objects.equals(leader.status().healthy(), false)
                        || state.members().stream()
                                .anyMatch(member -> state.membership().group().contains(member.name())
                                        && member.reachable(now)
                                        && DiskSync.mayDelayGauges(member.signals(), state.plan())));
    }

    /**
     * A revision rises with the replay of the log, and in some libraries the commit index does too. An emptied group rises in the same way,
     * so that takes other proof: the member says that it runs, or its term is not new. An election on intact data raises the term.
     */
    private boolean mayReplay(ObservedMember leader, Shortfall shortfall, Positions signals) {
        if (signals.commitsWholeLog()) {
            return shortfall.signal() != null && progressOf(leader).isApplyingLog(leader);
        }
        return !lossProven
                && !SelfReport.saysItRuns(leader)
                && !(leader.signals().get(Signal.TERM) <= shortfall.term());
    }

    LeaderProgress progressOf(ObservedMember member) {
        return progress.getOrDefault(member.name(), LeaderProgress.NONE);
    }

    /** Whether the leader is still below the index that the log had before a restore that lost nothing. */
    public boolean hasRestartedLog() {
        return restartedLog != null;
    }

    /** The evidence of {@link Condition#HISTORY_LOST} or {@link Condition#LOG_RESTARTED}, while that is true. */
    public Map<String, Object> evidence(Condition condition, ClusterState state, ObservedMember leader) {
        boolean lost = condition == Condition.HISTORY_LOST;
        return LossEvidence.of(
                leader,
                Objects.requireNonNull(lost ? shortfalls.get(leader.name()) : restartedLog),
                List.copyOf(shortfalls.keySet()),
                Positions.of(state.plan().catalogue()));
    }

    /** Whether the member has led or followed without some of the data, and that loss is still reported. */
    public boolean lacksData(String member) {
        return lacking.contains(member);
    }

    /** The first revision that the member reported after its latest restart or gap; NaN if unknown. */
    public double firstRevision(String member) {
        MemberPosition position = positions.get(member);
        return position == null ? Double.NaN : position.firstRevision();
    }

    /** Whether the member lost over half of its revision, and has had no peer since. */
    public boolean wasEmptied(String member) {
        MemberPosition position = positions.get(member);
        return position != null && position.emptied();
    }

    /** What to keep for the next agent; null if nothing is known. */
    public @Nullable StoredPosition toStore() {
        return proven == null ? null : proven.withLacking(List.copyOf(lacking));
    }
}
