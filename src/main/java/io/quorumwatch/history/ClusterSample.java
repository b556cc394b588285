package io.quorumwatch.history;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ServiceTimeline.Period;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What an agent knows of one cluster at one moment.
 *
 * @param periods the recent periods of service, which replace those that were sampled before
 * @param state null unless this agent watches the cluster
 * @param disputed whether another agent, which sees more of the cluster, has proof of service
 * @param planned whether a maintenance window expects an outage
 * @param incident the open incident
 */
public record ClusterSample(
        List<Period> periods,
        @Nullable ClusterState state,
        boolean disputed,
        boolean planned,
        @Nullable Incident incident) {}
