package io.quorumwatch.bus;

import java.time.DateTimeException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What a judge says of one condition and one subject. Sent on each change, and unchanged ({@code state == previous}) as a heartbeat.
 *
 * @param watched the cluster, by its configured name
 * @param concern the judge's concern
 * @param condition the condition's key in the catalogue, for example {@code leader-multiple}
 * @param subject a member, a link {@code a->b}, or null for the cluster as a whole
 * @param state what is said now
 * @param previous what was said before
 * @param severity how loud it is when firing; while it is not firing, how loud it would be at first
 * @param at when this was said
 * @param since since when the state has been what it is; for firing and pending: since when the condition has been true
 * @param reason one bounded word: the condition's key while it is true, else why it is not or cannot be judged
 * @param evidence the facts behind it: strings, numbers, booleans and lists of them, by name, in the order of their names
 */
public record Verdict(
        String watched,
        Concern concern,
        String condition,
        @Nullable String subject,
        VerdictState state,
        VerdictState previous,
        Severity severity,
        Instant at,
        Instant since,
        String reason,
        Map<String, Object> evidence)
        implements BusMessage, OnTopic {

    public Verdict {
        evidence = Facts.of(evidence);
    }

    /** The same, said again at another time. */
    public Verdict saidAt(Instant time) {
        return new Verdict(
                watched, concern, condition, subject, state, previous, severity, time, since, reason, evidence);
    }

    /** Returns this verdict as a heartbeat repeats it, with {@code previous} equal to {@code state}. */
    public Verdict repeatedAt(Instant time) {
        return new Verdict(watched, concern, condition, subject, state, state, severity, time, since, reason, evidence);
    }

    /** Returns this verdict under its cluster's new name. */
    public Verdict renamed(String cluster) {
        return new Verdict(
                cluster, concern, condition, subject, state, previous, severity, at, since, reason, evidence);
    }

    /** What it is about. */
    public Topic topic() {
        return new Topic(condition, subject);
    }

    /** The number of this name in its evidence; {@code NaN} where there is none. */
    public double number(String name) {
        return evidence.get(name) instanceof Number number ? number.doubleValue() : Double.NaN;
    }

    /** The time of this name in its evidence; null where there is none. */
    public @Nullable Instant time(String name) {
        return RoundFigures.time(evidence.get(name));
    }

    /** The text of this name in its evidence; null where there is none. */
    public @Nullable String text(String name) {
        return evidence.get(name) instanceof String text ? text : null;
    }

    /** The texts of this name in its evidence; empty where there are none. */
    public List<String> texts(String name) {
        return evidence.get(name) instanceof Collection<?> texts
                ? texts.stream().map(Objects::toString).toList()
                : List.of();
    }

    /** When each of what its condition counts was, the oldest first; none where it counts nothing, or says so in another way. */
    public List<Instant> times() {
        List<String> times = texts(Figures.TIMES);
        try {
            return times.isEmpty()
                    ? List.of()
                    : times.stream().map(Instant::parse).toList();
        } catch (DateTimeException otherWay) {
            return List.of();
        }
    }

    /** Those of them that are not later than the given time. */
    public List<Instant> timesUntil(Instant time) {
        return times().stream().filter(each -> !each.isAfter(time)).toList();
    }

    /** Its {@link Figures#STANDS_UNTIL}; null where there is none, or one later than the latest that can be: that is of another clock. */
    public @Nullable Instant standsUntil(Instant latest) {
        Instant until = time(Figures.STANDS_UNTIL);
        return until == null || until.isAfter(latest) ? null : until;
    }

    /** Whether it counts the same as the other. */
    public boolean countsAs(Verdict other) {
        return Objects.equals(evidence.get(Figures.TIMES), other.evidence.get(Figures.TIMES));
    }

    /** Whether it says the same as the other, at whatever time. */
    public boolean repeats(Verdict other) {
        return state == other.state
                && previous == other.previous
                && severity == other.severity
                && condition.equals(other.condition)
                && Objects.equals(subject, other.subject)
                && reason.equals(other.reason)
                && since.equals(other.since)
                && concern == other.concern
                && watched.equals(other.watched)
                && evidence.equals(other.evidence);
    }

    /** Whether the condition is no longer true, and is active only until its recovery period has passed. */
    public boolean recovering() {
        return Objects.equals(evidence.get(Figures.RECOVERING), true);
    }

    /** Whether the condition is true for longer than its hold. */
    public boolean firing() {
        return state == VerdictState.FIRING;
    }

    /** Returns this verdict with another severity. */
    public Verdict withSeverity(Severity other) {
        return new Verdict(watched, concern, condition, subject, state, previous, other, at, since, reason, evidence);
    }

    /** Returns this verdict with another start. */
    public Verdict withSince(Instant start) {
        return new Verdict(
                watched, concern, condition, subject, state, previous, severity, at, start, reason, evidence);
    }
}
