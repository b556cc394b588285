package io.quorumwatch.watcher.round;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.verdict.VerdictUpdate;
import io.quorumwatch.watcher.rule.ConcernWatcher;
import io.quorumwatch.watcher.rule.ProfileRules;
import io.quorumwatch.watcher.rule.RuleSet;

/**
 * Watches whether each cluster that has a round period finalizes its rounds in time.
 *
 * <p>It receives each {@link ClusterState} and {@link LogEvent} over the event bus, and sets a timer for the moment at which the next round is
 * overdue. It publishes a {@link VerdictUpdate} to the health aggregator when a verdict changes. Each rule is a class in this package.
 * {@link Condition} says how long it must be true to warn or page.
 */
public final class RoundFinalityTimer extends ConcernWatcher {

    public RoundFinalityTimer(AgentClock clock) {
        super(clock, ProfileRules.with(RoundFinalityTimer::rules));
    }

    /** Creates the rules for one cluster. */
    public static RuleSet rules(WatchPlan plan) {
        RoundHistory rounds = new RoundHistory(plan);
        RuleSet rules = new RuleSet(Concern.ROUND, rounds);
        if (!plan.terms().expectsRounds()) {
            return rules;
        }
        return rules.continuously(
                new RoundStall(rounds), // no round was final for three periods and a round deadline
                new RoundSlow(rounds), // rounds keep taking longer than a period and a fold deadline
                new ParticipantsZero(rounds)); // rounds are final, but no client takes part
    }
}
