package io.quorumwatch.incident.activity;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.quorumwatch.bus.Durations;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.Outage;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.catalogue.Condition;
import java.time.Instant;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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

    /** These begin to page one after another in the same outage. */
    private static final Set<String> OF_ANY_OUTAGE = Stream.of(
                    Condition.LEADER_ABSENT,
                    Condition.QUORUM_LOST,
                    Condition.NO_SERVING_MEMBER,
                    Condition.MEMBER_NOT_SERVING,
                    Condition.CLUSTER_NOT_READY)
            .map(Condition::key)
            .collect(Collectors.toUnmodifiableSet());

    private static final String DOWN = Impact.Service.NOT_SERVING.word();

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
                extentOf(incident, Set.of()),
                outagesOf(incident),
                false,
                until);
    }

    /** Whether the incident is no worse than it was. A page that has ended is not covered, so that the next one is reminded of again. */
    public boolean covers(Incident current) {
        return !lapsed
                && current.id().equals(incident)
                && !current.resolved()
                && current.severity().pages() == extent.contains(Severity.PAGE.word())
                && outagesOf(current) <= outages
                && extent.containsAll(extentOf(current, extent.contains(DOWN) ? OF_ANY_OUTAGE : Set.of()));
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

    private static int outagesOf(Incident incident) {
        return Objects.requireNonNullElse(incident.durations(), Durations.ZERO).outages();
    }

    /** An unknown impact is left out, because every restart of the agent has one. If it lasts, it becomes an outage. */
    private static Set<String> extentOf(Incident incident, Set<String> ignoredConditions) {
        Set<String> extent = new HashSet<>();
        EnumSet.range(Severity.INFO, incident.severity()).forEach(severity -> extent.add(severity.word()));
        Impact impact = incident.impact();
        if (impact != null
                && (impact.service() == Impact.Service.NOT_SERVING
                        || impact.service() == Impact.Service.DATA_AT_RISK)) {
            extent.add(impact.service().word());
        }
        Outage outage = Outage.of(incident);
        if (outage != null && outage.open()) {
            extent.add("outage " + outage.alertStart());
        }
        for (IncidentCondition each : incident.conditions()) {
            boolean serious = each.severity().pages() || each.condition().equals(Condition.MEMBER_DOWN.key());
            if (each.firing() && serious && !ignoredConditions.contains(each.condition())) {
                extent.add(each.condition() + " on " + Objects.requireNonNullElse(each.subject(), "the cluster"));
            }
        }
        return extent;
    }
}
