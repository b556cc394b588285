package io.quorumwatch.profile.etcd;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.MemberStatus.PeerCertificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The certificate at one member's peer port. A result from before its restart may describe a file that has since been replaced. */
final class OwnCertificate {

    private static final Duration HANDSHAKE = Duration.ofSeconds(10);

    /** A result has no time, but a restart has the port read again with one of the next two probes. */
    private final Duration rereadWithin;

    private List<PeerCertificate> outdated = List.of();
    private Instant rereadBy = Instant.MIN;
    private @Nullable PeerCertificate reported;

    OwnCertificate(Duration probeInterval) {
        rereadWithin = probeInterval.multipliedBy(2).plus(HANDSHAKE);
    }

    /**
     * Returns the certificate to report. While the result is outdated, that stays what it was, so no alert begins or ends.
     *
     * @param known the results for the whole cluster before this scrape
     */
    @Nullable
    PeerCertificate update(MemberReading reading, @Nullable PeerCertificate result, List<PeerCertificate> known) {
        if (reading.restarted()) {
            outdated = known;
            rereadBy = reading.answeredAt().plus(rereadWithin);
        }
        if (result == null) {
            return null;
        }
        if (!reading.answeredAt().isBefore(rereadBy) || !outdated.contains(result)) {
            reported = result;
        }
        return reported;
    }
}
