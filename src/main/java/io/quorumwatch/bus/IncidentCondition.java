package io.quorumwatch.bus;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * One condition that belongs to an incident.
 *
 * @param condition its key in the catalogue
 * @param subject a member, a link {@code a->b}, or null for the cluster as a whole
 * @param severity the loudest it was
 * @param since since when it has been true
 * @param firing whether it fires at present
 * @param heldBackBy why nobody is told of it by itself while it fires; null when people are
 * @param flapping whether it returned soon after it cleared; it then keeps firing until it has been stable
 * @param recovering whether it is no longer observed, and fires only until its recovery is certain
 */
public record IncidentCondition(
        String condition,
        @Nullable String subject,
        Severity severity,
        Instant since,
        boolean firing,
        @Nullable HeldBackBy heldBackBy,
        boolean flapping,
        boolean recovering) {

    /** A condition that is not flapping. */
    public IncidentCondition(
            String condition,
            @Nullable String subject,
            Severity severity,
            Instant since,
            boolean firing,
            @Nullable HeldBackBy heldBackBy) {
        this(condition, subject, severity, since, firing, heldBackBy, false, false);
    }

    /** What it is about, as verdicts have it. */
    public Topic topic() {
        return new Topic(condition, subject);
    }

    /** Whether it fires and is more than work that is declared. */
    public boolean unplanned() {
        return firing && heldBackBy != HeldBackBy.PLANNED_WORK;
    }

    /** The same, when it is over. */
    public IncidentCondition calmed() {
        return new IncidentCondition(condition, subject, severity, since, false, null);
    }
}
