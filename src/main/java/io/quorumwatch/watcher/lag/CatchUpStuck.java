package io.quorumwatch.watcher.lag;

import static io.quorumwatch.catalogue.Condition.CATCH_UP_STUCK;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.catalogue.Limit;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.state.ReportedPeers;
import io.quorumwatch.state.picture.Claim;
import io.quorumwatch.watcher.rule.Evidence;
import io.quorumwatch.watcher.rule.MemberRule;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** True for a follower that is more than {@link Limit#RAFT_LAG_ENTRIES} behind its leader, and whose commit index does not advance. */
final class CatchUpStuck implements MemberRule {

    private final Map<String, Instant> stuckSince = new HashMap<>();
    private final Map<String, Double> leaderIndexAtStart = new HashMap<>();

    @Override
    public void evaluate(Instant now, ClusterView view, MemberView member, Findings findings) {
        Instant since = stuckSince.get(member.name());
        Supplier<Map<String, Object>> evidence = () -> new Evidence()
                .number("commit_index", member.signals().get(Signal.COMMIT_INDEX))
                .with("stuck_since", since)
                .get();
        if (!member.joined(now)) {
            findings.reportUnknown(CATCH_UP_STUCK, member.name(), Followers.notJoined(member, now), evidence);
        } else if (view.singleLeader(now) == null) {
            findings.reportUnknown(CATCH_UP_STUCK, member.name(), UnknownReason.NO_SINGLE_LEADER, evidence);
        } else if (since != null) {
            findings.reportTrue(CATCH_UP_STUCK, member.name(), since, evidence);
        } else {
            findings.reportFalse(CATCH_UP_STUCK, member.name(), evidence);
        }
    }

    @Override
    public void onScrape(ClusterView view, MemberView member, MemberReading reading) {
        if (!reading.seen()) {
            return;
        }
        MemberView leader = view.singleLeader(reading.answeredAt());
        String name = member.name();
        double leaderCommits = leader == null ? Double.NaN : leader.signals().get(Signal.COMMIT_INDEX);
        double own = reading.signals().get(Signal.COMMIT_INDEX);
        if (reading.restarted() || !Claim.of(reading.signals()).isInGroup()) {
            leaderIndexAtStart.remove(name);
        }
        if (leader == null
                || leader == member
                || Double.isNaN(leaderCommits)
                || ReportedPeers.isOutOfService(view.state(), name)) {
            stuckSince.remove(name);
            return;
        }
        double atStart = leaderIndexAtStart.computeIfAbsent(name, key -> leaderCommits);
        MemberReading before = member.pageBefore();
        boolean moved = before != null && own > before.signals().get(Signal.COMMIT_INDEX);
        // An index that is absent says nothing until the leader has committed something in this member's lifetime.
        double behind = Double.isNaN(own) ? leaderCommits - atStart : leaderCommits - own;
        if (moved || behind <= view.plan().limit(Limit.RAFT_LAG_ENTRIES)) {
            stuckSince.remove(name);
        } else {
            stuckSince.putIfAbsent(name, reading.answeredAt());
        }
    }

    @Override
    public void onPlanChange(WatchPlan changed, Set<String> members) {
        stuckSince.keySet().retainAll(members);
        leaderIndexAtStart.keySet().retainAll(members);
    }
}
