package io.quorumwatch.profile.reading;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.source.scrape.probe.ProbeResult;
import io.quorumwatch.source.scrape.probe.ProbeResult.PeerIssuer;
import io.quorumwatch.state.member.AuthorityExpiry;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds that an expired {@code ca-file} is only an old copy: a member that started after the expiry has peer links, and every peer port has a
 * certificate from that CA. Such a member cannot trust the expired copy. The proof is kept, so that it outlasts that member's next restart.
 */
final class OutdatedAuthority {

    private @Nullable Instant disproven;

    /** Until the peer ports have been read. */
    private boolean doubted;

    void addTo(Signals.Builder signals, ProbeResult probe, Map<String, Boolean> links) {
        Instant expiry = probe.authorityExpiry();
        if (expiry == null) {
            return;
        }
        boolean witness = signals.get(Signal.START_TIME) > expiry.getEpochSecond() && links.containsValue(true);
        boolean allUseTls = probe.peerCertificates().size() > links.size();
        if (witness && allUseTls && probe.peerIssuer() == PeerIssuer.SAME) {
            disproven = expiry;
        }
        doubted = probe.peerIssuer() == PeerIssuer.PENDING && (doubted || witness);
        if (expiry.equals(disproven) || doubted) {
            AuthorityExpiry.setOutdated(signals, expiry.equals(disproven));
        }
    }
}
