package io.quorumwatch.web;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.incident.IncidentBoard;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Resolves an ID that one agent put into an alert link before the fleet settled on another agent's ID. An ID consists of the cluster and
 * the opening time, and a cluster has one incident at a time, so no table of aliases has to be replicated or stored.
 */
final class SupersededIncidents {

    private static final DateTimeFormatter ID_TIME = DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss.SSSX", Locale.ROOT);

    /** Agents scrape at different times, and their clocks differ. */
    private static final Duration TOLERANCE = Duration.ofMinutes(1);

    private SupersededIncidents() {}

    /** Returns the cluster's incident that was open when the ID was issued, or null. */
    static @Nullable Incident find(IncidentBoard.Picture picture, String id) {
        int separator = id.lastIndexOf('-');
        if (separator < 0) {
            return null;
        }
        try {
            Instant issued = ID_TIME.parse(id.substring(separator + 1), Instant::from);
            return Stream.concat(picture.open().stream(), picture.recent().stream())
                    .filter(incident -> incident.watched().equals(id.substring(0, separator)))
                    .filter(incident -> distance(incident, issued).compareTo(TOLERANCE) <= 0)
                    .min(Comparator.comparing(incident -> distance(incident, issued)))
                    .orElse(null);
        } catch (DateTimeParseException notAnId) {
            return null;
        }
    }

    private static Duration distance(Incident incident, Instant time) {
        if (time.isBefore(incident.openedAt())) {
            return Duration.between(time, incident.openedAt());
        }
        Instant resolved = incident.resolvedAt();
        return resolved != null && time.isAfter(resolved) ? Duration.between(resolved, time) : Duration.ZERO;
    }
}
