package io.quorumwatch.fleet;

import io.quorumwatch.fleet.transport.Membership;
import java.time.Duration;
import java.util.Collection;

/**
 * Tracks whether an agent must still wait for the fleet's state before it acts on its own. Without that state, it would open a second
 * incident for a fault that the fleet has reported.
 *
 * <p>An agent that starts waits for a peer that has joined, even if none is reachable yet. An agent that was paused has the fleet's earlier
 * state, and waits only for the peers that are connected. Nobody waits once every expected agent has responded.
 */
final class JoinState {

    /** Shorter than the time after which other agents consider this one failed. */
    static final Duration PAUSE = Duration.ofSeconds(4);

    static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** The limit while the transport still joins. Peers hold the connection of a new agent until their DNS has its address. */
    static final Duration ADMISSION_TIMEOUT = Duration.ofMinutes(1);

    private boolean joining = true;
    private boolean starting = true;
    private boolean awaitedAdmission;
    private int configuredSize;
    private long waitedNanos;

    /** Sets {@code fleet.size}, which counts the agents that a DNS name does not list yet. */
    void expect(int agents) {
        configuredSize = agents;
    }

    boolean joining() {
        return joining;
    }

    /**
     * Advances the state.
     *
     * @param peers the agents whose state has arrived
     * @param holdsIncidents whether the agent has open incidents, which the fleet may have resolved meanwhile
     */
    void update(long elapsedNanos, Membership membership, Collection<AgentStatus> peers, boolean holdsIncidents) {
        boolean paused = elapsedNanos >= PAUSE.toNanos();
        if (!joining) {
            joining = paused;
            waitedNanos = 0;
            return;
        }
        // Further pauses do not restart the wait, so an overloaded agent still notifies.
        waitedNanos += Math.min(elapsedNanos, PAUSE.toNanos());
        boolean connected = !paused
                && !membership.joining()
                && peers.size() + 1 >= membership.agents().size();
        boolean informed = !starting
                || peers.size() + 1 >= Math.max(membership.expected(), configuredSize)
                || peers.stream().anyMatch(peer -> !peer.joining());
        boolean unconfirmed = holdsIncidents && peers.isEmpty();
        awaitedAdmission |= starting && membership.joining() && waitedNanos >= TIMEOUT.toNanos();
        Duration limit = starting && awaitedAdmission ? ADMISSION_TIMEOUT : TIMEOUT;
        joining = (!connected || !informed || unconfirmed) && waitedNanos < limit.toNanos();
        starting &= joining;
    }
}
