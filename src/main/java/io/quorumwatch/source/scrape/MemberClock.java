package io.quorumwatch.source.scrape;

import io.netty.handler.codec.DateFormatter;
import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.MemberStatus.Connection;
import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.bus.TlsFault;
import io.quorumwatch.client.TlsFailures;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.source.check.Checker;
import io.quorumwatch.source.scrape.probe.ProbeResult;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Date;
import org.jspecify.annotations.Nullable;

/**
 * One member's time, from the {@code Date} header of its latest response. A certificate that is valid at that time, and not at the agent's,
 * proves nothing about other clients. Used from one event loop only.
 */
final class MemberClock {

    /** Smaller differences only shift the moment of an expiry, and may be the header's rounding or a slow response. */
    private static final Duration TOLERANCE = Duration.ofSeconds(30);

    private final AgentClock clock;
    private @Nullable String date;
    private long receivedNanos;

    MemberClock(AgentClock clock) {
        this.clock = clock;
    }

    void onResponse(@Nullable String dateHeader) {
        if (dateHeader != null) {
            date = dateHeader;
            receivedNanos = clock.nanos();
        }
    }

    /** The header of the latest response that came after this time; null if there is none, or it is no date. */
    @Nullable
    Instant dateSince(long nanos) {
        Date sent = date == null || receivedNanos - nanos < 0 ? null : DateFormatter.parseHttpDate(date);
        return sent == null ? null : sent.toInstant();
    }

    /** Returns the failure itself, unless only the agent's clock makes the certificate invalid. */
    RequestFailure review(RequestFailure failure) {
        Instant limit = TlsFailures.validityLimit(failure);
        Date sent = limit == null || date == null ? null : DateFormatter.parseHttpDate(date);
        if (limit == null || sent == null) {
            return failure;
        }
        Instant theirs = sent.toInstant().plusNanos(clock.nanos() - receivedNanos);
        boolean valid = failure.tls() == TlsFault.EXPIRED ? theirs.isBefore(limit) : theirs.isAfter(limit);
        if (!valid || Duration.between(theirs, clock.wall()).abs().compareTo(TOLERANCE) <= 0) {
            return failure;
        }
        return RequestFailure.of(
                RequestFailure.Kind.AGENT_CLOCK,
                "its certificate is valid by its own clock (" + theirs.truncatedTo(ChronoUnit.SECONDS)
                        + "), but not by the agent's (" + clock.wall().truncatedTo(ChronoUnit.SECONDS) + ")");
    }

    @Nullable
    ProbeResult review(@Nullable ProbeResult probe) {
        RequestFailure cause = probe == null ? null : probe.connection().cause();
        RequestFailure reviewed = cause == null ? null : review(cause);
        if (probe == null || reviewed == null || reviewed.equals(cause)) {
            return probe;
        }
        Connection failed = probe.connection();
        return new ProbeResult(
                new Connection(
                        failed.at(),
                        reviewed.reason(),
                        reviewed.detail(),
                        failed.certificateExpiry(),
                        failed.clientCertificateExpiry(),
                        reviewed),
                probe.responses(),
                probe.peerCertificates(),
                probe.authorityExpiry(),
                probe.peerIssuer());
    }

    ClientCheck review(ClientCheck check) {
        RequestFailure cause = check.cause();
        RequestFailure reviewed = cause == null ? null : review(cause);
        return reviewed == null || reviewed.equals(cause)
                ? check
                : Checker.reevaluate(check, reviewed, reviewed.detail());
    }
}
