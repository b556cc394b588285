package io.quorumwatch.profile.mosaik.attestation;

import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.state.history.RefusalHistory;
import java.time.Instant;

/**
 * Whether a client or an aggregator, which has no bonds to show it, is admitted again: it has restarted, has worked since, and has not been
 * refused since. Work alone proves nothing, because a refused client keeps sealing. Only times are compared, so lines may come in any order.
 */
final class Readmission {

    private Instant startedAt = Instant.MIN;
    private Instant workedAt = Instant.MIN;

    /** Its first work since the start, which slow discovery can delay by minutes. It precedes the start while there is none. */
    private Instant firstWorkedAt = Instant.MIN;

    void started(Instant at) {
        startedAt = Instants.later(startedAt, at);
        noteFirstWork();
    }

    void worked(Instant at) {
        workedAt = Instants.later(workedAt, at);
        noteFirstWork();
    }

    private void noteFirstWork() {
        if (firstWorkedAt.isBefore(startedAt)) {
            firstWorkedAt = workedAt;
        }
    }

    /** From when it counts as admitted after a refusal at this time; {@link Instant#MAX} while nothing shows that. A restart that did not help has been refused by then. */
    Instant after(Instant refusedAt) {
        return startedAt.isAfter(refusedAt) && !firstWorkedAt.isBefore(startedAt)
                ? firstWorkedAt.plus(RefusalHistory.LONGEST_RETRY)
                : Instant.MAX;
    }
}
