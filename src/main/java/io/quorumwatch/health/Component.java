package io.quorumwatch.health;

import io.quorumwatch.bus.ComponentHealth;
import io.quorumwatch.bus.Concern;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** One line of the health report, whoever writes it. */
interface Component {

    /** Its name in the report. */
    String name();

    /** Its health at this time. Returns the very same record as before unless something has been said or has aged. */
    ComponentHealth health(Instant now);

    /** The earliest time at which the result of the latest {@link #health} can change by itself. */
    Instant nextReview();

    /** The concern whose watcher's heartbeats confirm it; null if there is none, or it has not reported yet. */
    default @Nullable Concern watcher() {
        return null;
    }
}
