package io.quorumwatch.history;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import io.quorumwatch.history.Intervals.Interval;

/**
 * A time in which something was true of a cluster, in epoch milliseconds. Spans of different kinds may overlap.
 *
 * @param incident the id of an {@link Kind#INCIDENT}; otherwise empty
 */
@JsonFormat(shape = JsonFormat.Shape.ARRAY)
@JsonPropertyOrder({"kind", "from", "until", "incident"})
record Span(Kind kind, long from, long until, String incident) {

    /** The names are part of the stored format. */
    enum Kind {
        SERVING,
        DOWN,
        /** Another agent, which saw more of the cluster, had proof of service. */
        DISPUTED,
        /** A maintenance window expected an outage. */
        PLANNED,
        INCIDENT,
        /** Health was ready, and nothing is known of the service. Only older releases report that. */
        READY,
        AFFECTED,
        NOT_READY;

        boolean isHealth() {
            return this == READY || this == AFFECTED || this == NOT_READY;
        }
    }

    static Span of(Kind kind, long from, long until) {
        return new Span(kind, from, until, "");
    }

    Span between(long start, long end) {
        return new Span(kind, start, end, incident);
    }

    Interval interval() {
        return new Interval(from, until);
    }
}
