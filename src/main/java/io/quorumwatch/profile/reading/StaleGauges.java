package io.quorumwatch.profile.reading;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The links that one member's metrics show as down, and which of those are known to work. A gauge can drop when an old connection times
 * out after its replacement was made, and then stays at zero until the next reconnection.
 */
final class StaleGauges {

    /** TCP retransmits for about this long on a connection from before a fault. */
    private static final Duration OLD_CONNECTIONS_LAST = Duration.ofMinutes(2);

    private Instant suspectUntil = Instant.MIN;
    private final Map<String, Instant> downSince = new HashMap<>();
    private final Set<String> stale = new HashSet<>();

    /** Records that the gauge is zero, and returns since when. */
    Instant down(String peer, Instant at) {
        if (downSince.size() >= Peers.MOST_PEERS && !downSince.containsKey(peer)) {
            clear();
        }
        return downSince.computeIfAbsent(peer, key -> at);
    }

    void markStale(String peer) {
        stale.add(peer);
    }

    boolean isStale(String peer) {
        return stale.contains(peer);
    }

    /** The link has really failed. */
    void failed(String peer, Instant at) {
        reset(peer);
        suspectUntil = at.plus(OLD_CONNECTIONS_LAST);
    }

    /** Whether a link failed so recently that a gauge is likely to drop for an old connection. */
    boolean areSuspect(Instant now) {
        return now.isBefore(suspectUntil);
    }

    /** The gauge is right again. */
    void reset(String peer) {
        downSince.remove(peer);
        stale.remove(peer);
    }

    void clear() {
        suspectUntil = Instant.MIN;
        downSince.clear();
        stale.clear();
    }
}
