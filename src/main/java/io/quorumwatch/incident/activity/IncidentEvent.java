package io.quorumwatch.incident.activity;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One entry of an incident's timeline.
 *
 * @param incident the incident's id
 * @param kind one of the constants. It is text, because a later release may add kinds
 * @param subject the condition, the receiver, the author, or what a page was folded into
 * @param detail the condition's member, the message's status, the note or why an acknowledgement lapsed; may be empty. For a held or failed message it is never a bare
 *     status, which an earlier release would take for the record of a delivery
 * @param reason the key of a message's reason, or null. Earlier releases drop it, so it has no part in {@link #OLDEST_FIRST}
 * @param message null unless the entry is about a message. Where an earlier release has dropped it, it is read from the texts
 */
public record IncidentEvent(
        String incident,
        Instant at,
        String kind,
        String subject,
        String detail,

        @JsonSetter(nulls = Nulls.SET) @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
        String reason,

        @JsonSetter(nulls = Nulls.SET) @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
        MessageStatus message) {

    public static final String ENDED = "ended";
    public static final String NOTIFIED = "notified";
    public static final String HELD = "notification-held";
    public static final String FAILED = "notification-failed";
    public static final String ACKNOWLEDGED = "acknowledged";
    public static final String UNACKNOWLEDGED = "unacknowledged";
    public static final String ACKNOWLEDGEMENT_EXPIRED = "acknowledgement-expired";
    public static final String ACKNOWLEDGEMENT_LAPSED = "acknowledgement-lapsed";

    public static final String SILENCED = "silenced";
    public static final String FOLDED = "folded";
    public static final String INHIBITION_ENDED = "inhibition-ended";

    public static final Set<String> MESSAGE_KINDS = Set.of(NOTIFIED, HELD, FAILED);

    static final Comparator<IncidentEvent> OLDEST_FIRST = Comparator.comparing(IncidentEvent::at)
            .thenComparing(IncidentEvent::kind)
            .thenComparing(IncidentEvent::subject)
            .thenComparing(IncidentEvent::detail);

    /** JSON has milliseconds, and a copy from another agent must be equal. */
    public IncidentEvent {
        at = at.truncatedTo(ChronoUnit.MILLIS);
        if (message == null && MESSAGE_KINDS.contains(kind)) {
            message = MessageStatus.fromText(subject, detail);
        }
    }

    public IncidentEvent(String incident, Instant at, String kind, String subject, String detail) {
        this(incident, at, kind, subject, detail, null, null);
    }
}
