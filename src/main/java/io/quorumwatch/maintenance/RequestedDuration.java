package io.quorumwatch.maintenance;

import io.quorumwatch.config.DurationText;
import io.quorumwatch.maintenance.MaintenanceException.Kind;
import java.time.Duration;

/** Reads the field {@code for} of a window or an acknowledgement. Its errors also suit a dialog and a command, which show them unchanged. */
public final class RequestedDuration {

    private RequestedDuration() {}

    /**
     * Reads a duration as people write it.
     *
     * @throws MaintenanceException if it is ambiguous or too short
     */
    public static Duration parse(Object value, Duration shortest) {
        Duration duration = DurationText.parseTyped(value.toString());
        if (duration == null) {
            throw invalid(value, "give each number its unit, largest first, such as 90 min or 1 h 30 min");
        }
        if (duration.compareTo(shortest) < 0) {
            throw invalid(value, "use at least " + DurationText.format(shortest));
        }
        return duration;
    }

    private static MaintenanceException invalid(Object value, String remedy) {
        return new MaintenanceException(Kind.INVALID, "invalid duration \"" + value + "\"", remedy);
    }
}
