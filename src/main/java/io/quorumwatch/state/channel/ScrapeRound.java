package io.quorumwatch.state.channel;

import io.quorumwatch.state.ClusterState;
import java.util.List;

/**
 * A cluster's state after each scrape since the previous message, the oldest first. A subscriber that keeps no history of its own needs
 * only the {@link #latest}.
 */
public record ScrapeRound(List<ClusterState> states) {
    public ScrapeRound {
        if (states.isEmpty()) {
            throw new IllegalArgumentException("a round has at least one scrape");
        }
        states = List.copyOf(states);
    }

    public static ScrapeRound of(ClusterState state) {
        return new ScrapeRound(List.of(state));
    }

    public ClusterState latest() {
        return states.get(states.size() - 1);
    }
}
