package io.quorumwatch.desk.evidence;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.TlsFault;
import java.time.Instant;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What the last look at a member has brought, a page or none.
 *
 * @hidden
 */
public final class LastLook {

    private static final Set<Integer> WRONG_ENDPOINT = Set.of(400, 404, 405);

    private final @Nullable MemberReading reading;

    LastLook(@Nullable MemberReading reading) {
        this.reading = reading;
    }

    @Nullable
    public ScrapeFailure failure() {
        return reading == null ? null : reading.failure();
    }

    /** Why the scrape failed; null if it did not, and before the first. */
    public @Nullable RequestFailure cause() {
        return reading == null ? null : reading.cause();
    }

    private int status() {
        RequestFailure cause = cause();
        return cause == null ? 0 : cause.status();
    }

    private @Nullable TlsFault tls() {
        RequestFailure cause = cause();
        return cause == null ? null : cause.tls();
    }

    /** In what way it failed, for people; null when it gave a page. */
    @Nullable
    public String failureText() {
        return reading == null ? null : reading.failureText();
    }

    /** Whether something answers in the member's place, and gives no page that can be read: then we are not the ones who cannot see. */
    public boolean isUnusable() {
        ScrapeFailure failure = failure();
        return failure != null && failure.provesAnAnswer();
    }

    /**
     * Whether somebody takes the member's connections and cannot reach it: a proxy, or the port that a container publishes. The member's own
     * process may do the same, so this says nothing without its peers.
     */
    public boolean mayBeAStandIn() {
        RequestFailure cause = cause();
        return cause != null && cause.mayComeFromProxy();
    }

    /** The profile that fits the response, if the configured one does not. */
    @Nullable
    public String otherProfile() {
        RequestFailure cause = cause();
        return cause == null ? null : cause.otherProfile();
    }

    /** Whether a server responds, but has nothing in the profile's format at this path. */
    public boolean isWrongEndpoint() {
        return failure() == ScrapeFailure.REDIRECT
                || failure() == ScrapeFailure.BAD_BODY
                || (WRONG_ENDPOINT.contains(status()) && !suggestsOtherScheme());
    }

    /** Whether the server reacted as one does to HTTP on a TLS port, or to TLS on an HTTP port. */
    public boolean suggestsOtherScheme() {
        return tls() == TlsFault.MAY_BE_REQUIRED || tls() == TlsFault.NO_TLS;
    }

    /** Whether nothing came from the host, not even a refusal. */
    public boolean isSilent() {
        return failure() == ScrapeFailure.TIMEOUT || reachesNobody();
    }

    /** Whether the member does not even take connections. */
    public boolean reachesNobody() {
        return reading != null && reading.reachesNobody();
    }

    /** When the member was asked; null before the first look. */
    @Nullable
    public Instant askedAt() {
        return reading == null ? null : reading.askedAt();
    }
}
