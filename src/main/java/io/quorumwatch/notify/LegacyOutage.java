package io.quorumwatch.notify;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.Outage;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The identity of an outage alert that a release before 0.10.0 opened. Later releases store and share it unchanged until the outage ends,
 * because another key or label would page again.
 */
public record LegacyOutage(Incident incident) {

    /** The time in the deduplication key, which only an outage that has got worse has. */
    public @Nullable Instant timeInKey() {
        Outage outage = incident.outage();
        return outage == null ? null : outage.escalatedAt();
    }

    /** The label {@code outage_start}, which a repeated outage has too. */
    public @Nullable Instant timeInLabels() {
        Outage outage = incident.outage();
        return outage != null && outage.repeated() ? outage.alertStart() : timeInKey();
    }
}
