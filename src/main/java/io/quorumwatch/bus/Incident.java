package io.quorumwatch.bus;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What is wrong with one cluster, as one thing: its firing conditions and their ranked causes. Sent when it opens, changes and
 * is resolved.
 *
 * @param watched the cluster, by its configured name
 * @param id stable from opening to resolution, unique among the cluster's incidents: cluster and opening time. It is
 *     kept when the cluster is renamed, so an id that appears under another {@code watched} has left the earlier one
 * @param state what has just happened to it
 * @param at when that was
 * @param openedAt when it opened
 * @param resolvedAt when it was resolved, or null
 * @param severity the loudest of its firing conditions; of a resolved one, the loudest it ever was
 * @param conditions its conditions, the loudest first, then the oldest
 * @param causes its causes, the likeliest first, then those that are over; never empty: the last resort is {@link RankedCause#UNKNOWN}
 * @param resolution why it was resolved; null while it is open, and when an older agent resolved it
 * @param impact what it means for clients; null once it is resolved, for the agent's own incidents, and from an older agent
 * @param durations how long the cluster was affected until {@code at}; null for the agent's own incidents, and from an older agent
 * @param facts what differs from a healthy cluster, then what has changed since just before the incident; only the latter once it is
 *     resolved. Empty for the agent's own incidents, and from an older agent
 * @param summary the text that states it. Null for the agent's own incidents, from an older agent, and in a copy with other content
 * @param outage its present or latest outage; null if it has had none, and from an older agent
 * @param situations the rows that match, in the order of the table; empty where {@link Situation#of} says so
 */
public record Incident(
        String watched,
        String id,
        IncidentState state,
        Instant at,
        Instant openedAt,
        @Nullable Instant resolvedAt,
        Severity severity,
        List<IncidentCondition> conditions,
        List<RankedCause> causes,
        @Nullable Resolution resolution,
        @Nullable Impact impact,
        @Nullable Durations durations,
        List<IncidentFact> facts,
        @Nullable String summary,
        @Nullable Outage outage,
        List<Situation> situations)
        implements BusMessage {

    private static final DateTimeFormatter ID_TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss.SSS'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    public Incident {
        conditions = List.copyOf(conditions);
        causes = List.copyOf(causes);
        facts = List.copyOf(facts);
        situations = List.copyOf(situations);
    }

    /** An incident without a resolution reason. */
    public Incident(
            String watched,
            String id,
            IncidentState state,
            Instant at,
            Instant openedAt,
            @Nullable Instant resolvedAt,
            Severity severity,
            List<IncidentCondition> conditions,
            List<RankedCause> causes) {
        this(
                watched,
                id,
                state,
                at,
                openedAt,
                resolvedAt,
                severity,
                conditions,
                causes,
                null,
                null,
                null,
                List.of(),
                null,
                null,
                List.of());
    }

    /** The same, with something else having just happened to it. */
    public Incident in(IncidentState happened) {
        return copy(next -> next.state = happened);
    }

    /** Returns this incident resolved because its cluster was removed. */
    public Incident closed(Instant time) {
        return resolvedAs(Resolution.REMOVED, time);
    }

    /** Returns this incident resolved; the reason is null if it is not known. */
    public Incident resolvedAs(@Nullable Resolution reason, Instant time) {
        return copy(next -> {
            next.state = IncidentState.RESOLVED;
            next.at = time;
            next.resolvedAt = time;
            next.conditions = conditions.stream().map(IncidentCondition::calmed).toList();
            next.resolution = reason;
            next.impact = null;
            next.facts = facts.stream().filter(fact -> fact.kind().isChange()).toList();
            next.summary = null;
            next.outage = outage == null ? null : outage.ended(time);
            next.situations = List.of();
        });
    }

    /** Returns this incident under its cluster's new name. The id stays. */
    public Incident renamed(String cluster) {
        return copy(next -> {
            next.watched = cluster;
            next.summary = null;
        });
    }

    /** Returns this incident with other causes. */
    public Incident withCauses(List<RankedCause> ranked) {
        return copy(next -> {
            next.causes = ranked;
            next.summary = null;
        });
    }

    /** Returns this incident with other situations. */
    public Incident withSituations(List<Situation> matches) {
        return copy(next -> {
            next.situations = matches;
            next.summary = null;
        });
    }

    /** Returns this incident with the text that states it. */
    public Incident withSummary(String text) {
        return copy(next -> next.summary = text);
    }

    /** Returns this incident with another outage. */
    public Incident withOutage(@Nullable Outage next) {
        return copy(copy -> copy.outage = next);
    }

    /** Returns the id of an incident that opens at this time. */
    public static String idOf(String cluster, Instant openedAt) {
        return cluster + "-" + ID_TIME.format(openedAt);
    }

    /** Whether it is over. */
    public boolean resolved() {
        return resolvedAt != null;
    }

    /** Whether any of its conditions is flapping. */
    public boolean flapping() {
        return conditions.stream().anyMatch(IncidentCondition::flapping);
    }

    /** The best-ranked cause that explains the condition; the first cause if none is linked to it. */
    public RankedCause causeOf(IncidentCondition condition) {
        return causes.stream()
                .filter(cause -> cause.explains().contains(condition.condition()))
                .findFirst()
                .orElse(firstCause());
    }

    /** The likeliest cause. */
    public RankedCause firstCause() {
        return causes.get(0);
    }

    private Incident copy(Consumer<Copy> change) {
        Copy copy = new Copy();
        change.accept(copy);
        return new Incident(
                copy.watched,
                id,
                copy.state,
                copy.at,
                openedAt,
                copy.resolvedAt,
                severity,
                copy.conditions,
                copy.causes,
                copy.resolution,
                copy.impact,
                durations,
                copy.facts,
                copy.summary,
                copy.outage,
                copy.situations);
    }

    /** The components that can change. */
    private final class Copy {
        String watched = Incident.this.watched;
        IncidentState state = Incident.this.state;
        Instant at = Incident.this.at;

        @Nullable
        Instant resolvedAt = Incident.this.resolvedAt;

        List<IncidentCondition> conditions = Incident.this.conditions;
        List<RankedCause> causes = Incident.this.causes;

        @Nullable
        Resolution resolution = Incident.this.resolution;

        @Nullable
        Impact impact = Incident.this.impact;

        List<IncidentFact> facts = Incident.this.facts;

        @Nullable
        String summary = Incident.this.summary;

        @Nullable
        Outage outage = Incident.this.outage;

        List<Situation> situations = Incident.this.situations;
    }
}
