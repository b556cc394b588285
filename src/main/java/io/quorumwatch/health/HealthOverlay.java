package io.quorumwatch.health;

import io.quorumwatch.bus.HealthReport;

/** Adjusts the health report before it is served and published. */
public interface HealthOverlay {

    /** Returns the report to show instead of the agent's own. */
    HealthReport apply(HealthReport own);

    /** Increases whenever {@link #apply} returned another status or reason for a component. */
    default long edition() {
        return 0;
    }
}
