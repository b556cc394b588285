package io.quorumwatch.state;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.Catalogue;
import java.time.Instant;

/** For a profile without a client check, whose members report their own role and peers. A role alone may be long out of date. */
public final class ReportedPeers {

    /** The signal that counts the peers which a member has heard from lately. */
    public static final String SIGNAL = "connected-peers";

    private ReportedPeers() {}

    public static boolean areRequired(Catalogue catalogue) {
        return catalogue.has("reports-peers");
    }

    /** Whether nothing but progress can show that this member is in contact with its group. */
    static boolean lacksContact(ClusterState cluster, ObservedMember member) {
        return areRequired(cluster.plan().catalogue())
                && cluster.membership().votes() > 1
                && !(member.signals().get(SIGNAL) > 0);
    }

    /** Whether a member that may lead says too little to show that the cluster serves, or that it does not. */
    static boolean leaveServiceOpen(ClusterState cluster, Instant now) {
        return areRequired(cluster.plan().catalogue())
                && cluster.members().stream()
                        .filter(member -> member.reachable(now))
                        .map(ObservedMember::signals)
                        .anyMatch(signals -> !signals.has(Signal.LEADS)
                                || (signals.isTrue(Signal.HEARS_LEADER) && !signals.has(SIGNAL)));
    }
}
