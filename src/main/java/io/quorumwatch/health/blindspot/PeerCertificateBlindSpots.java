package io.quorumwatch.health.blindspot;

import io.quorumwatch.bus.MemberStatus.Peer;
import io.quorumwatch.bus.MemberStatus.PeerCertificate;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Finds the members whose peers connect over TLS and whose peer certificate is not checked. */
final class PeerCertificateBlindSpots {

    private PeerCertificateBlindSpots() {}

    static List<BlindSpot> of(ClusterState state) {
        List<BlindSpot> spots = new ArrayList<>();
        for (ObservedMember member : state.members()) {
            PeerCertificate result = member.status().peerCertificate();
            for (Peer entry : Objects.requireNonNullElse(member.status().members(), List.<Peer>of())) {
                if (entry.usesTls()
                        && entry.id().equals(member.identity())
                        && (result == null || result.expiry() == null)) {
                    spots.add(
                            new BlindSpot(
                                    state.plan().watched(),
                                    member.name(),
                                    BlindSpots.keys(Condition.CERTIFICATE_EXPIRING),
                                    "the peer certificate at " + entry.peerUrl() + " is not checked"
                                            + (result == null ? "" : ": " + result.unchecked()),
                                    "Scrape the member at the host of its peer URL and let the agent reach that port, or monitor the certificate separately."));
                }
            }
        }
        return spots;
    }
}
