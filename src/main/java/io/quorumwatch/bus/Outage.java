package io.quorumwatch.bus;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The present or latest outage of an incident, from its first page on. The identity of the outage alert follows from its
 * {@link #alertStart}. Its times have a precision of milliseconds, so that a copy from the journal or another agent is equal.
 *
 * @param startedAt when the cluster stopped being ready
 * @param repeated whether another outage ended in the hour before it
 * @param proven whether the cluster has been seen to fail; otherwise the agent only cannot see it
 * @param intermittent whether the cluster has served since the person was last woken, but not for long enough to end the outage
 * @param servingSince since when the cluster has served again while the outage stays open; otherwise null
 * @param escalatedAt when it last got so much worse that it woke the person again; null if it has not
 * @param endedAt null while it lasts
 */
public record Outage(
        Instant startedAt,
        boolean repeated,
        boolean proven,
        boolean intermittent,
        @Nullable Instant servingSince,
        @Nullable Instant escalatedAt,
        @Nullable Instant endedAt) {

    /** The condition that fires in every outage. */
    public static final String CONDITION = "cluster-not-ready";

    /** Alertmanager misses that an alert has ended and returned within its {@code group_interval}, which is rarely longer than this. */
    private static final Duration REPEAT_PERIOD = Duration.ofHours(1);

    public Outage {
        startedAt = startedAt.truncatedTo(ChronoUnit.MILLIS);
        servingSince = servingSince == null ? null : servingSince.truncatedTo(ChronoUnit.MILLIS);
        escalatedAt = escalatedAt == null ? null : escalatedAt.truncatedTo(ChronoUnit.MILLIS);
        endedAt = endedAt == null ? null : endedAt.truncatedTo(ChronoUnit.MILLIS);
    }

    /** A first outage. */
    public static Outage starting(Instant at, boolean proven) {
        return new Outage(at, false, proven, false, null, null, null);
    }

    /** Returns the incident's outage, or null if it has had none. An agent before 0.6.0 reports only the condition. */
    public static @Nullable Outage of(Incident incident) {
        if (incident.outage() != null) {
            return incident.outage();
        }
        return incident.conditions().stream()
                .filter(each ->
                        each.condition().equals(CONDITION) && each.severity().pages())
                .map(each ->
                        new Outage(each.since(), false, true, false, null, null, each.firing() ? null : incident.at()))
                .findFirst()
                .orElse(null);
    }

    public boolean open() {
        return endedAt == null;
    }

    /** Whether it ended less than this long before the given time. */
    public boolean endedWithin(Duration period, Instant time) {
        return endedAt != null && time.isBefore(endedAt.plus(period));
    }

    /** The start of what the person was last woken for. */
    public Instant alertStart() {
        return Objects.requireNonNullElse(escalatedAt, startedAt);
    }

    /** Returns this outage as the successor of another. */
    public Outage after(@Nullable Outage previous) {
        boolean repeats = repeated || (previous != null && previous.endedWithin(REPEAT_PERIOD, startedAt));
        return new Outage(startedAt, repeats, proven, intermittent, servingSince, escalatedAt, endedAt);
    }

    /** Returns this outage with a cluster that has served since the given time, or with null, that has failed again. */
    public Outage withServingSince(@Nullable Instant since) {
        return new Outage(startedAt, repeated, proven, intermittent || since != null, since, escalatedAt, endedAt);
    }

    /** Returns this outage with a new alert, which wakes the person again. */
    public Outage escalated(boolean nowProven, Instant at) {
        return new Outage(startedAt, repeated, nowProven, false, null, at, null);
    }

    /** Returns this outage ended, unless it already has. */
    public Outage ended(Instant at) {
        return open() ? new Outage(startedAt, repeated, proven, intermittent, null, escalatedAt, at) : this;
    }
}
