package io.quorumwatch.state.channel;

import io.quorumwatch.state.ClusterState;
import java.util.HashSet;
import java.util.Set;

/**
 * Holds back the evaluation of a new cluster until each voter has been scraped. Before that, nearly every result would be unknown, and
 * would be replaced a moment later.
 */
public final class FirstRound {

    /** A cluster that is not scraped at all is evaluated after a minute. */
    private static final int MAX_SKIPPED_HEARTBEATS = 12;

    private final Set<String> scraped = new HashSet<>();
    private int skippedHeartbeats;

    /** A failed scrape ends the wait, and so does a member's second one. */
    public boolean endsWith(ClusterState state) {
        return areVotersScraped(state)
                || !state.reading().seen()
                || !scraped.add(state.reading().member());
    }

    /** Once the round has begun, the next heartbeat is its timeout. */
    public boolean endsAtHeartbeat() {
        return !scraped.isEmpty() || ++skippedHeartbeats > MAX_SKIPPED_HEARTBEATS;
    }

    /** Restart advice waits only for the voters, and must not take the lack of verdicts for the lack of faults. */
    private static boolean areVotersScraped(ClusterState state) {
        return state.members().stream()
                .filter(member -> state.membership().voters().contains(member.name()))
                .allMatch(member -> member.latest() != null || member.config().isKnownFromLogAlone());
    }
}
