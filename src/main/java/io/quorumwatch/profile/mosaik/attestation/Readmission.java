package io.quorumwatch.profile.mosaik.attestation;

import io.quorumwatch.internal.time.Instants;
import java.time.Duration;
import java.time.Instant;

/**
 * Whether a client or an aggregator, which has no bonds to show it, is admitted again: it has restarted, has worked since, and has not been
 * refused since. Work alone proves nothing, because a refused client keeps sealing. Only times are compared, so lines may come in any order.
 */
final class Readmission {

    /** A new process connects at once, so a restart that does not help is refused within this time. */
    private static final Duration FIRST_ATTEMPT = Duration.ofSeconds(10);

    private Instant startedAt = Instant.MIN;
    private Instant workedAt = Instant.MIN;

    void started(Instant at) {
        startedAt = Instants.later(startedAt, at);
    }

    void worked(Instant at) {
        workedAt = Instants.later(workedAt, at);
    }

    /** From when it counts as admitted after a refusal at this time; {@link Instant#MAX} while nothing shows that. */
    Instant after(Instant refusedAt) {
        return startedAt.isAfter(refusedAt) && !workedAt.isBefore(startedAt)
                ? startedAt.plus(FIRST_ATTEMPT)
                : Instant.MAX;
    }
}
