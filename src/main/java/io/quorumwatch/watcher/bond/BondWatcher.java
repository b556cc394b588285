package io.quorumwatch.watcher.bond;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.verdict.VerdictUpdate;
import io.quorumwatch.watcher.rule.ConcernWatcher;
import io.quorumwatch.watcher.rule.ProfileRules;
import io.quorumwatch.watcher.rule.RuleSet;

/**
 * Watches the bonds of each cluster, which are the connections between its members, and the quorum that depends on them.
 *
 * <p>It receives each {@link ClusterState} over the event bus, and publishes a {@link VerdictUpdate} to the health aggregator when a verdict
 * changes. Each rule is a class in this package. {@link Condition} says how long it must be true to warn or page.
 */
public final class BondWatcher extends ConcernWatcher {

    public BondWatcher(AgentClock clock) {
        super(clock, ProfileRules.with(plan -> rules()));
    }

    /** Creates the rules for one cluster. */
    public static RuleSet rules() {
        QuorumHistory quorum = new QuorumHistory();
        return new RuleSet(Concern.BOND, quorum)
                .onChange(
                        new BondMissing(), // one member has fewer bonds than running peers
                        new BondFlapping(), // a member keeps losing bonds
                        new Partition(), // a bond between two running members has dropped
                        new QuorumLost(quorum), // no majority of the voters is connected
                        new QuorumMargin(quorum), // one more failure would lose the quorum
                        new VotersShareHost(), // the loss of one host would lose the quorum
                        new VoterUnwatched()); // the cluster lists a voter that the agent does not scrape
    }
}
