package io.quorumwatch.cli.demo;

import io.quorumwatch.cli.demo.simulation.CommitteeOptions;
import io.quorumwatch.cli.demo.simulation.SimulatedCommittee;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.runtime.AgentRuntime;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Starts the demo again with a healthy committee. Repairing the faults is not enough for that, because the agent counts restarts and
 * outages over ten minutes. So the cluster is taken out of the agent's configuration, replaced, and put back.
 */
public final class DemoReset {

    /** By then a new committee has a leader and finalizes rounds. */
    private static final Duration WARM_UP = Duration.ofSeconds(30);

    private final Vertx vertx;
    private final SimulatedMembers members;
    private final CommitteeOptions options;
    private final MemberLogFiles logs;
    private final AgentClock clock;

    public DemoReset(
            Vertx vertx, SimulatedMembers members, CommitteeOptions options, MemberLogFiles logs, AgentClock clock) {
        this.vertx = vertx;
        this.members = members;
        this.options = options;
        this.logs = logs;
        this.clock = clock;
    }

    /** Resets the demo, and leaves no incident or outage in the agent's history. Calls must not overlap. */
    public Future<Void> run(AgentConfig config, AgentRuntime agent) {
        return agent.reconfiguration()
                .reload(config.withClusters(List.of()), null)
                .compose(removed -> members.replace(runningCommittee(options, logs, clock.wall())))
                .compose(replaced -> vertx.executeBlocking(() -> clearHistory(agent)))
                .eventually(() -> agent.reconfiguration().reload(config, null))
                .mapEmpty();
    }

    /** Returns a committee that already serves, so that its first election is no outage. */
    public static SimulatedCommittee runningCommittee(CommitteeOptions options, MemberLogFiles logs, Instant now) {
        SimulatedCommittee committee = new SimulatedCommittee(options, now.minus(WARM_UP), event -> {
            if (event.at().isAfter(now)) {
                logs.accept(event);
            }
        });
        committee.advanceTo(now);
        return committee;
    }

    /** Also empties the logs, because the agent would otherwise read the previous committee's last lines. */
    private boolean clearHistory(AgentRuntime agent) throws Exception {
        logs.clear();
        agent.clearHistory();
        return true;
    }
}
