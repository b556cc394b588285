package io.quorumwatch.watcher;

import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.DroppedVoter;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.SystemClock;
import io.quorumwatch.state.ClusterStateTracker;
import io.quorumwatch.state.data.DataLedger;
import io.quorumwatch.watcher.agent.WatcherRules;
import io.quorumwatch.watcher.bond.BondWatcher;
import io.quorumwatch.watcher.lag.RaftLagWatcher;
import io.quorumwatch.watcher.leader.LeaderWatcher;
import io.quorumwatch.watcher.member.MemberWatcher;
import io.quorumwatch.watcher.round.RoundFinalityTimer;
import io.quorumwatch.watcher.rule.ConcernRule;
import io.quorumwatch.watcher.rule.ConcernWatcher;
import io.quorumwatch.watcher.rule.ProfileRules;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** The verticles that evaluate clusters. This is the one list of concerns: a replay evaluates the rules of the same watchers. */
public final class Watchers {

    private final ClusterStateTracker tracker;
    private final List<ConcernWatcher> concerns;
    private final UniverseWatcher universes;
    private final SelfWatcher self;

    /**
     * Creates the verticles, which watch no cluster yet.
     *
     * @param profileConcerns the rules of the concerns that belong to one family of systems; each gets a watcher
     * @param crossCluster evaluates what several clusters share
     */
    public Watchers(
            AgentClock clock,
            List<Function<WatchPlan, ConcernRule>> profileConcerns,
            CrossClusterEvaluator crossCluster) {
        tracker = new ClusterStateTracker(clock);
        concerns = perConcern(clock, profileConcerns);
        universes = new UniverseWatcher(clock, crossCluster);
        self = new SelfWatcher(clock);
    }

    private static List<ConcernWatcher> perConcern(
            AgentClock clock, List<Function<WatchPlan, ConcernRule>> profileConcerns) {
        List<ConcernWatcher> watchers = new ArrayList<>(List.of(
                new LeaderWatcher(clock),
                new BondWatcher(clock),
                new RaftLagWatcher(clock),
                new RoundFinalityTimer(clock),
                new MemberWatcher(clock)));
        profileConcerns.forEach(rules -> watchers.add(new ProfileWatcher(clock, rules)));
        watchers.add(new ProfileWatcher(clock, plan -> new WatcherRules()));
        return watchers;
    }

    /** New rules for every concern in which the plan enables a condition. */
    public static List<ProfileRules> rulesFor(WatchPlan plan, List<Function<WatchPlan, ConcernRule>> profileConcerns) {
        // These watchers are never deployed, so they never read the clock.
        return perConcern(new SystemClock(), profileConcerns).stream()
                .map(watcher -> watcher.newRulesFor(plan))
                .filter(rules -> plan.concerns().contains(rules.concern()))
                .toList();
    }

    public List<Deployable> verticles() {
        return Stream.<Deployable>concat(concerns.stream(), Stream.of(universes, self, tracker))
                .toList();
    }

    /** Makes the next {@link #watch} continue from an earlier agent's verdicts; see {@link ConcernWatcher#resume}. */
    public Future<Void> resume(Map<String, List<Verdict>> standing, Instant until) {
        return Future.join(concerns.stream()
                        .map(watcher -> watcher.resume(standing, until))
                        .toList())
                .mapEmpty();
    }

    /** See {@link ClusterStateTracker#useDroppedVoters}. */
    public void useDroppedVoters(Function<WatchPlan, List<DroppedVoter>> stored) {
        tracker.useDroppedVoters(stored);
    }

    /** Evaluates exactly these clusters from now on; see {@link ClusterStateTracker#watch}. */
    public Future<Void> watch(List<WatchPlan> plans, Map<String, DataLedger> ledgers) {
        List<Future<Void>> changes = new ArrayList<>();
        concerns.forEach(watcher -> changes.add(watcher.watch(plans)));
        changes.add(universes.watch(plans));
        changes.add(tracker.watch(plans, ledgers));
        return Future.join(changes).mapEmpty();
    }

    /** The watcher of the agent itself. */
    public SelfWatcher self() {
        return self;
    }
}
