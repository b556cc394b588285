package io.quorumwatch.judge.panel;

import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.judge.ConcernWatcher;
import io.quorumwatch.judge.Rules;
import io.quorumwatch.judge.attestation.AttestationWatcher;
import io.quorumwatch.judge.bond.BondWatcher;
import io.quorumwatch.judge.discovery.DiscoveryWatcher;
import io.quorumwatch.judge.escalation.EscalationWatcher;
import io.quorumwatch.judge.leader.LeaderWatcher;
import io.quorumwatch.judge.member.MemberWatcher;
import io.quorumwatch.judge.message.MessageWatcher;
import io.quorumwatch.judge.raft.RaftLagWatcher;
import io.quorumwatch.judge.round.RoundFinalityTimer;
import io.quorumwatch.judge.watcher.SightWatcher;
import io.quorumwatch.time.AgentClock;
import io.quorumwatch.time.SystemClock;
import java.util.List;

/** The one list of concerns. The agent deploys their watchers, and a replay evaluates the rules of the same watchers. */
public final class Concerns {

    private Concerns() {}

    /** A new watcher for each concern, in evaluation order. */
    public static List<ConcernWatcher> watchers(AgentClock clock) {
        return List.of(
                new LeaderWatcher(clock, List.of()),
                new BondWatcher(clock, List.of()),
                new RaftLagWatcher(clock, List.of()),
                new RoundFinalityTimer(clock, List.of()),
                new MemberWatcher(clock, List.of()),
                new DiscoveryWatcher(clock, List.of()),
                new AttestationWatcher(clock, List.of()),
                new EscalationWatcher(clock, List.of()),
                new MessageWatcher(clock, List.of()),
                new SightWatcher(clock, List.of()));
    }

    /** New rules for every concern in which the plan enables a condition. */
    public static List<Rules> of(WatchPlan plan) {
        // These watchers are never deployed, so they never read the clock.
        return watchers(new SystemClock()).stream()
                .map(watcher -> watcher.newRulesFor(plan))
                .filter(rules -> plan.concerns().contains(rules.concern()))
                .toList();
    }
}
