package io.quorumwatch.profile.etcd;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.desk.diagnosis.Diagnosis;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.desk.evidence.Fact;
import io.quorumwatch.desk.evidence.MemberCase;
import io.quorumwatch.desk.evidence.Truth;
import io.quorumwatch.incident.diagnosis.Cause;
import java.time.Instant;
import java.util.List;

/** One member's slow network raises the round-trip time of every peer. It has several slow links, while each peer has only one. */
public final class RoundTripDiagnosis implements Diagnosis {

    /** Links that differ by less are considered equally slow. */
    private static final double CLEARLY_SLOWER = 4;

    @Override
    public List<Hypothesis> consider(CaseFile file, Instant now) {
        return List.of();
    }

    @Override
    public List<Fact> excludes(Hypothesis other, CaseFile file, Instant now) {
        MemberCase member = file.member(other.subject());
        // A hypothesis that is placed in the network rests on late entries, not on round trips.
        if (member == null
                || !other.cause().equals(Cause.NETWORK_SLOW)
                || other.reach().inNetwork()) {
            return List.of();
        }
        return file.committee().stream()
                .filter(peer -> file.stands(Condition.PEER_ROUND_TRIP_SLOW, peer.name())
                        && secondSlowest(peer) > CLEARLY_SLOWER * secondSlowest(member))
                .map(peer -> new Fact(
                        Truth.TRUE,
                        () -> peer.name() + " has several slow links, and " + member.name() + " has only one"))
                .toList();
    }

    private static double secondSlowest(MemberCase member) {
        MemberReading reading = member.page();
        return reading == null ? Double.NaN : reading.signals().get(RoundTrips.SIGNAL);
    }
}
