package io.quorumwatch.incident.activity;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;

/**
 * One entry of an incident's timeline.
 *
 * @param incident the incident's id
 * @param kind one of the constants. It is text, because a later release may add kinds
 * @param subject the condition, the receiver or the author
 * @param detail the condition's member, the message's status or the note; may be empty
 */
public record IncidentEvent(String incident, Instant at, String kind, String subject, String detail) {

    public static final String ENDED = "ended";
    public static final String NOTIFIED = "notified";
    public static final String ACKNOWLEDGED = "acknowledged";
    public static final String UNACKNOWLEDGED = "unacknowledged";
    public static final String ACKNOWLEDGEMENT_EXPIRED = "acknowledgement-expired";

    static final Comparator<IncidentEvent> OLDEST_FIRST = Comparator.comparing(IncidentEvent::at)
            .thenComparing(IncidentEvent::kind)
            .thenComparing(IncidentEvent::subject)
            .thenComparing(IncidentEvent::detail);

    /** JSON has milliseconds, and a copy from another agent must be equal. */
    public IncidentEvent {
        at = at.truncatedTo(ChronoUnit.MILLIS);
    }
}
