package io.quorumwatch.fleet;

import io.quorumwatch.fleet.transport.Membership;
import java.time.Duration;
import java.util.Set;

/** Tracks whether an agent that has started or was paused must still wait for the fleet's state before it acts on its own. */
final class JoinState {

    /** Shorter than the time after which other agents consider this one failed. */
    static final Duration PAUSE = Duration.ofSeconds(4);

    static final Duration TIMEOUT = Duration.ofSeconds(30);

    private boolean joining = true;
    private long waitedNanos;

    boolean joining() {
        return joining;
    }

    /**
     * Advances the state.
     *
     * @param peers the agents whose state has arrived
     * @param holdsIncidents whether the agent has open incidents, which the fleet may have resolved meanwhile
     */
    void update(long elapsedNanos, Membership membership, Set<String> peers, boolean holdsIncidents) {
        boolean paused = elapsedNanos >= PAUSE.toNanos();
        if (!joining) {
            joining = paused;
            waitedNanos = 0;
            return;
        }
        // Further pauses do not restart the wait, so an overloaded agent still notifies.
        waitedNanos += Math.min(elapsedNanos, PAUSE.toNanos());
        boolean complete = !paused
                && !membership.joining()
                && peers.size() + 1 >= membership.agents().size();
        boolean unconfirmed = holdsIncidents && peers.isEmpty();
        joining = (!complete || unconfirmed) && waitedNanos < TIMEOUT.toNanos();
    }
}
