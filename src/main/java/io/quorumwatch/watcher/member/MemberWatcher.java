package io.quorumwatch.watcher.member;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.verdict.VerdictUpdate;
import io.quorumwatch.watcher.rule.ConcernWatcher;
import io.quorumwatch.watcher.rule.ProfileRules;
import io.quorumwatch.watcher.rule.RuleSet;

/**
 * Watches the process of each member, whether or not it belongs to the consensus group.
 *
 * <p>It receives each {@link ClusterState} and {@link LogEvent} over the event bus, and publishes a {@link VerdictUpdate} to the health
 * aggregator when a verdict changes. Each rule is a class in this package. {@link Condition} says how long it must be true to warn or page.
 */
public final class MemberWatcher extends ConcernWatcher {

    public MemberWatcher(AgentClock clock) {
        super(clock, ProfileRules.with(plan -> rules()));
    }

    /** Creates the rules for one cluster. */
    public static RuleSet rules() {
        return new RuleSet(Concern.MEMBER)
                .onEachScrape(
                        new CrashLoop(), // it keeps restarting
                        new MemberDown(), // its scrapes fail
                        new MemberUnstable(), // it keeps failing, briefly or in changing ways
                        new ConnectionsFailing(), // it accepts no new connections
                        new CertificateExpiring(), // a certificate expires soon, or has expired
                        new ClientCheckFailing(), // a client check fails without proving an outage
                        new MemberBooting(), // it responds, but has not joined its group
                        new MemberHung()); // it responds, but exchanges nothing with its peers
    }
}
