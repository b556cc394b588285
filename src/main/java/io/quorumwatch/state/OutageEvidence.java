package io.quorumwatch.state;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.ClientCheck.Fault;
import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.TlsFault;
import java.util.EnumSet;
import java.util.Set;

/**
 * Lists the failures of the agent's requests that prove that a member fails its other clients too: its own error, a closed port, a timeout,
 * and a certificate that every client rejects. Nothing else does, so a failure that nobody foresaw is a warning.
 */
final class OutageEvidence {

    /** Gateways respond with 502 to 504 in a server's place. */
    private static final int SERVER_ERROR = 500;

    /**
     * Faults that the server has for every new client, and that open connections outlast. A used-up connection limit is not one: a slot
     * is free whenever a client leaves. Neither is a closed port, which a firewall can show to the agent alone.
     */
    private static final Set<Fault> OF_EVERY_NEW_CLIENT =
            EnumSet.of(Fault.CERTIFICATE_EXPIRED, Fault.DATA_FILES, Fault.POOL_DISABLED);

    private OutageEvidence() {}

    /** Whether the check proves an outage even while other clients write. */
    static boolean failsEveryNewClient(ClientCheck check) {
        return OF_EVERY_NEW_CLIENT.contains(check.fault());
    }

    /** For a request that got no response. */
    static boolean isProof(RequestFailure failure) {
        return switch (failure.kind()) {
            case REFUSED, CONNECT_TIMEOUT, TIMEOUT -> true;
            case TLS ->
                failure.tls() == TlsFault.SERVER_ERROR
                        || (failure.tls() != null && failure.tls().affectsEveryClient());
            default -> false;
        };
    }

    /** A check without a cause got the server's own response, which its protocol has classified. */
    static boolean isProof(ClientCheck check) {
        return check.failed() && (check.cause() == null || isProof(check.cause()));
    }

    /** Whether the member responds to both scrapes and client checks with an error of its own. */
    static boolean respondsOnlyWithErrors(ObservedMember member) {
        RequestFailure scrape = member.scrapeFailure();
        return scrape != null
                && scrape.status() == SERVER_ERROR
                && scrape.reason() != ScrapeFailure.UNAUTHORIZED
                && member.checkFailures().stream()
                        .anyMatch(failure -> failure.meaning() == CheckFailure.Meaning.OUTAGE && failure.isRepeated());
    }
}
