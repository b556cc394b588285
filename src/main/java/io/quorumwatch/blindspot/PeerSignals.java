package io.quorumwatch.blindspot;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import java.util.Set;

/** The signals that describe a member's peers. A cluster of one cannot have them, so their absence is nothing to fix. */
public final class PeerSignals {

    private static final Set<String> NAMES =
            Set.of(Signal.BONDS.word(), Signal.GROUP_ACTIVITY.word(), Signal.PEER_ROUND_TRIP_P99.word());

    private PeerSignals() {}

    /** Whether the signal needs peers and the member itself reports a cluster of one. The configuration is no proof: it may be incomplete. */
    public static boolean cannotExist(String signal, Signals member) {
        return NAMES.contains(signal) && member.get(Signal.COMMITTEE_SIZE) == 1;
    }
}
