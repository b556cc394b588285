package io.quorumwatch.history;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import java.time.Instant;

/** Something that happened to a member, at the time of the first scrape that showed it. */
@JsonFormat(shape = JsonFormat.Shape.ARRAY)
@JsonPropertyOrder({"kind", "at", "member"})
public record MemberEvent(Kind kind, Instant at, String member) {

    /** The names are part of the stored format. */
    public enum Kind {
        /** Its process is proven to have ended. */
        STOPPED,
        /** It does not respond, and may still run. */
        UNREACHABLE,
        /** It responds again. */
        RETURNED,
        /** It responds as a new process. */
        RESTARTED,
        /** It replaced another member as the leader. */
        ELECTED;

        public boolean isAbsence() {
            return this == STOPPED || this == UNREACHABLE;
        }
    }
}
