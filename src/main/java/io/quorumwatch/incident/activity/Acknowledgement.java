package io.quorumwatch.incident.activity;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.Severity;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A person's statement that they are working on an incident. It covers the incident only as it was then.
 *
 * @param incident the incident's id
 * @param author may be empty, and so may the note
 * @param seenAt the time of the incident's state that was acknowledged
 * @param extent everything that was wrong in that state
 * @param outages how often the cluster had gone down by then
 * @param lapsed whether it expired, was withdrawn or did not cover a later state. An improvement does not undo that
 * @param until when it expires, or null. Version 0.6.0 drops this field, and learns of the expiry from {@code lapsed}
 */
public record Acknowledgement(
        String incident,
        Instant at,
        String author,
        String note,
        Instant seenAt,
        Set<String> extent,
        int outages,
        boolean lapsed,

        @JsonSetter(nulls = Nulls.SET) @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
        Instant until) {

    public Acknowledgement {
        extent = Set.copyOf(extent);
    }

    static Acknowledgement of(Incident incident, String author, String note, Instant at, @Nullable Instant until) {
        return new Acknowledgement(
                incident.id(),
                at,
                author,
                note,
                incident.at(),
                Extent.of(incident),
                Extent.outagesOf(incident),
                false,
                until);
    }

    /** Whether the incident is no worse than it was. */
    public boolean covers(Incident current) {
        return !lapsed
                && current.id().equals(incident)
                && !current.resolved()
                && reasonToLapse(current).isEmpty();
    }

    /** Why it does not cover this state of its open incident. A page that has ended is not covered, so that the next one is reminded of again. */
    Optional<String> reasonToLapse(Incident current) {
        if (extent.contains(Severity.PAGE.word()) && !current.severity().pages()) {
            return Optional.of("The page ended.");
        }
        return Extent.growth(extent::contains, current)
                .or(() -> Extent.outagesOf(current) > outages
                        ? Optional.of("The cluster went down again.")
                        : Optional.empty());
    }

    /** Returns it as of this state. In a fleet, an acknowledgement can arrive before the state that it is about. */
    Acknowledgement after(Incident current) {
        return covers(current) || current.at().isBefore(seenAt) ? this : lapse();
    }

    Acknowledgement lapse() {
        return new Acknowledgement(incident, at, author, note, seenAt, extent, outages, true, until);
    }

    /** Picks between two of one incident, with the same result on every agent. A copy that has lost its expiry loses. */
    Acknowledgement merge(Acknowledgement other) {
        return Comparator.comparing(Acknowledgement::at)
                                .thenComparing(Acknowledgement::lapsed)
                                .thenComparing(Acknowledgement::author)
                                .thenComparing(Acknowledgement::note)
                                .thenComparing(Acknowledgement::until, Comparator.nullsFirst(Comparator.naturalOrder()))
                                .compare(this, other)
                        >= 0
                ? this
                : other;
    }
}
