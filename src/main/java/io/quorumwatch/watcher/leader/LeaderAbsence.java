package io.quorumwatch.watcher.leader;

import static io.quorumwatch.catalogue.Condition.LEADER_ABSENT;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.Reachability;
import io.quorumwatch.time.Instants;
import java.time.Instant;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates {@code leader-absent}. Once a cluster has served, all time without a sign of a leader counts, even while members are
 * starting or do not respond. If the silent member is the last known leader, it may still lead: the result is then unknown, for a reason
 * that makes health stale.
 */
final class LeaderAbsence {
    private Instant lastProgress = Instant.MIN;
    private @Nullable Instant majorityReachableSince;

    /** A restored alert shows that start-up was over before the agent restarted. */
    private boolean restored;

    void resume(Verdict before) {
        restored |= LEADER_ABSENT.isOf(before) && before.firing();
    }

    void read(ClusterView view, MemberView member, MemberReading reading) {
        Instant now = reading.answeredAt();
        if (reading.seen()
                && (member.observed().increase(Signal.COMMIT_INDEX) > 0
                        || member.observed().increase(Signal.ROUNDS_FINALIZED) > 0)) {
            lastProgress = now;
        }
        majorityReachableSince = Instants.since(majorityReachableSince, view.majoritySeen(now), now);
    }

    /** Until when the latest commit proves that there is a leader. */
    Instant progressExpiry(WatchPlan plan) {
        return lastProgress.plus(plan.staleAfter());
    }

    void assess(
            Instant now,
            ClusterView view,
            @Nullable Instant leaderlessSince,
            Findings findings,
            Supplier<Map<String, Object>> evidence) {
        // An unreachable leader still shows: followers hear it, or the log advances.
        boolean proven = Leaderless.heard(view, now) || now.isBefore(progressExpiry(view.plan()));
        UnknownReason blind = view.blind(now);

        if (!view.leaders(now).isEmpty() || (blind == null && proven) || HiddenLeader.isUnwatched(now, view)) {
            // Leaders that keep falling, and one that stalled followers only remember, do not end the absence.
            boolean lacking = view.state().lacksLeader(now) && !now.isBefore(progressExpiry(view.plan()));
            findings.reportSeen(lacking, LEADER_ABSENT, null, now, evidence);
            return;
        }
        boolean started = restored || view.state().hasServed();
        if (started && blind == UnknownReason.BOOTING) {
            blind = proven ? UnknownReason.MAJORITY_UNSEEN : null;
        }
        UnknownReason unknown = blind != null && (proven || !HiddenLeader.isRuledOut(now, view))
                ? blind
                : whyAMemberMayLead(now, view, started);
        if (unknown != null) {
            findings.reportUnknown(LEADER_ABSENT, null, unknown, evidence);
        } else {
            findings.reportTrue(LEADER_ABSENT, null, started ? absentSince(now, view, leaderlessSince) : now, evidence);
        }
    }

    private static @Nullable UnknownReason whyAMemberMayLead(Instant now, ClusterView view, boolean started) {
        if (view.notTelling(Signal.LEADS, now) > 0) {
            return UnknownReason.LEADER_UNKNOWN;
        }
        if (!HiddenLeader.isPossible(now, view)) {
            return null;
        }
        if (!started || view.unnamed() > 0) {
            return UnknownReason.MEMBER_HIDDEN;
        }
        ObservedMember last = view.state().lastLeader();
        return last == null || last.reachability(now) == Reachability.UNKNOWN ? UnknownReason.LEADER_UNKNOWN : null;
    }

    /** Leaves out time in which a leader could have gone unnoticed: among unmonitored members, or an unreachable majority. */
    private Instant absentSince(Instant now, ClusterView view, @Nullable Instant leaderlessSince) {
        if (leaderlessSince == null || majorityReachableSince == null || view.unnamed() > 0) {
            return now;
        }
        return Instants.later(progressExpiry(view.plan()), Instants.later(leaderlessSince, majorityReachableSince));
    }
}
