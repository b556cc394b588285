package io.quorumwatch.desk.evidence;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import java.util.EnumSet;
import java.util.Objects;
import java.util.Set;

/** What of a look is evidence for the cause of an incident. */
final class LookEvidence {

    /** The signals that are. All others may move with every look, and say nothing about what is wrong. */
    private static final Set<Signal> SIGNALS = EnumSet.of(
            Signal.LEADS,
            Signal.IN_GROUP,
            Signal.BONDS,
            Signal.COMMITTEE_SIZE,
            Signal.ATTESTATION_EXPIRY,
            Signal.CLIENTS_REGISTERED);

    private LookEvidence() {}

    /** Whether the later look is the same evidence as the one before it. */
    static boolean isSame(MemberReading before, MemberReading later) {
        for (Signal signal : SIGNALS) {
            if (Double.compare(before.signals().get(signal), later.signals().get(signal)) != 0) {
                return false;
            }
        }
        return !later.restarted()
                && before.failure() == later.failure()
                && before.reachesNobody() == later.reachesNobody()
                && before.links().equals(later.links())
                && Objects.equals(before.identity(), later.identity())
                && Objects.equals(before.group(), later.group())
                && Objects.equals(before.network(), later.network());
    }
}
