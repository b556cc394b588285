package io.quorumwatch.incident;

import io.quorumwatch.bus.Durations;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.history.RecordView;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ServiceTimeline;
import io.quorumwatch.state.ServiceTimeline.Period;
import io.quorumwatch.state.ServiceTimeline.Totals;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Measures the {@link Durations} of one incident: its part of the cluster's timeline, and the time with any symptom. */
final class IncidentTimer {

    /** A failover can be over this long before the first symptom of its fault. */
    static final Duration LEAD_TIME = Duration.ofSeconds(10);

    /** How much of an outage, and of any other time, the record can lose in a crash. */
    private static final Duration UNSAVED_DOWNTIME = Duration.ofSeconds(10);

    private static final Duration UNSAVED_TIME = Duration.ofSeconds(35);

    /** What earlier agents measured. */
    private Durations restored = Durations.ZERO;

    private boolean restoredInOutage;

    /** The time before this belongs to an earlier incident or agent. */
    private Instant notBefore = Instant.MIN;

    private @Nullable Instant startedAt;

    /** The totals of the timeline before the incident, and now. */
    private @Nullable Totals before;

    private Totals latest = Totals.ZERO;

    /** When this agent took over, until its timeline has begun. */
    private @Nullable Instant restoredAt;

    private long degradedMs;

    /** The start of the present time with symptoms; null without any. */
    private @Nullable Instant degradedSince;

    /** The degraded time before this is accounted for, or was not watched. */
    private Instant countedUntil = Instant.MIN;

    private Instant updatedAt = Instant.MIN;

    /** A timer for the incident after one that resolved at this time. */
    static IncidentTimer after(Instant resolvedAt) {
        IncidentTimer timer = new IncidentTimer();
        timer.notBefore = resolvedAt;
        return timer;
    }

    /** Continues an incident that an earlier agent watched until the given time. */
    void restore(Incident incident, Instant watchedUntil, Instant now) {
        Durations stored = Objects.requireNonNullElse(
                incident.durations(), new Durations(0, millis(incident.openedAt(), incident.at())));
        Impact impact = incident.impact();
        long unrecorded = millis(incident.at(), watchedUntil);
        restoredInOutage = impact != null && impact.service() == Impact.Service.NOT_SERVING;
        restored = new Durations(
                stored.downMs() + (restoredInOutage ? unrecorded : 0),
                stored.degradedMs() + unrecorded,
                stored.unseenMs() + millis(watchedUntil, now),
                stored.outages());
        startedAt = incident.openedAt();
        notBefore = now;
        restoredAt = now;
        countedUntil = now;
    }

    /**
     * The journal has an incident as of its last change. The record also has the time from then until its agent crashed or handed over, and
     * is what the incident's timeline shows. So its figures apply, unless it lacks a part of the incident.
     */
    void catchUp(RecordView record, Incident incident, Instant watchedUntil) {
        List<RecordView.Outage> outages = record.outagesOf(incident);
        long downMs = outages.stream()
                .mapToLong(outage -> outage.uptime().down().toMillis())
                .sum();
        long unseenMs = record.unseenOf(incident).toMillis();
        if (record.periods().isEmpty()
                || downMs < restored.downMs() - UNSAVED_DOWNTIME.toMillis()
                || unseenMs > restored.unseenMs() + UNSAVED_TIME.toMillis()) {
            return;
        }
        RecordView.Uptime since = record.uptime(watchedUntil, record.until());
        long degradedMs =
                restored.degradedMs() + since.down().plus(since.serving()).toMillis();
        restored = new Durations(downMs, degradedMs, unseenMs, outages.size());
        restoredInOutage = !outages.isEmpty() && outages.get(outages.size() - 1).servingAt() == null;
    }

    /** Leaves out a pause of the agent, or a jump of its clock. The timeline has a pause as unseen time. */
    void skip(Duration gap) {
        if (before != null && startedAt != null) {
            endDegradedTime();
            updatedAt = updatedAt.plus(gap);
            countedUntil = updatedAt;
            startedAt = gap.isNegative() ? startedAt.plus(gap) : startedAt;
        }
    }

    /** Counts the time until now. Pending periods count, because the fault was there; recovery periods do not. */
    void update(ClusterState state, List<Verdict> firing, Instant now) {
        ServiceTimeline timeline = state.timeline();
        List<Period> periods = timeline.periods();
        if (restoredAt != null && !periods.isEmpty()) {
            long untilFirstScrape = millis(restoredAt, periods.get(0).from());
            restored = new Durations(
                    restored.downMs(),
                    restored.degradedMs(),
                    restored.unseenMs() + untilFirstScrape,
                    restored.outages());
            restoredAt = null;
        }
        // A warning about an expiry can be dated long before the cluster was first seen.
        Instant watchedSince = periods.isEmpty() ? Instant.MIN : periods.get(0).from();
        Optional<Instant> since = firing.stream()
                .filter(verdict -> !verdict.recovering() && !awaitsStability(verdict, state, now))
                .map(verdict -> Instants.later(watchedSince, verdict.since()))
                .min(Comparator.naturalOrder());
        startedAt = Instants.earlier(since.orElse(now), startedAt(now));
        Instant start = Instants.later(notBefore, onset(periods, startedAt.minus(LEAD_TIME)));
        if (restored.equals(Durations.ZERO)) {
            // No incident resolves during an outage, so one that is dated back across a resolution is this incident's.
            start = Instants.earlier(start, downtimeStart(periods, start));
        }
        Totals earlier = timeline.totalsUntil(start);
        before = before == null ? earlier : before.min(earlier);
        latest = timeline.totals();
        updatedAt = now;
        if (since.isEmpty()) {
            endDegradedTime();
        } else {
            Instant from = Instants.later(countedUntil, since.get());
            degradedSince = Instants.earlier(from, Objects.requireNonNullElse(degradedSince, from));
        }
    }

    /** The start of the period that includes this time, so that an outage counts whole. */
    private static Instant onset(List<Period> periods, Instant time) {
        return periods.stream()
                .filter(period -> period.until().isAfter(time))
                .map(Period::from)
                .findFirst()
                .orElse(time);
    }

    private static Instant downtimeStart(List<Period> periods, Instant time) {
        return periods.stream()
                .filter(period -> period.kind() == ServiceTimeline.Kind.DOWN
                        && period.until().isAfter(time))
                .map(Period::from)
                .findFirst()
                .orElse(time);
    }

    private void endDegradedTime() {
        if (degradedSince != null) {
            degradedMs += millis(degradedSince, updatedAt);
            degradedSince = null;
            countedUntil = updatedAt;
        }
    }

    /** When the first symptom began. */
    Instant startedAt(Instant now) {
        return Objects.requireNonNullElse(startedAt, now);
    }

    Durations durations() {
        Totals base = Objects.requireNonNullElse(before, latest);
        long down = restored.downMs() + Math.max(0, latest.downMs() - base.downMs());
        int outages = latest.outages() - base.outages() - (restoredInOutage ? 1 : 0);
        long degraded =
                restored.degradedMs() + degradedMs + (degradedSince == null ? 0 : millis(degradedSince, updatedAt));
        return new Durations(
                down,
                Math.max(down, degraded),
                restored.unseenMs() + latest.unseenMs() - base.unseenMs(),
                restored.outages() + Math.max(0, outages));
    }

    /** These conditions fire until their member has served for a while, which is a recovery period too. */
    private static boolean awaitsStability(Verdict verdict, ClusterState state, Instant now) {
        String member = verdict.subject();
        return (Condition.MEMBER_NOT_SERVING.isOf(verdict) || Condition.MEMBER_UNSTABLE.isOf(verdict))
                && member != null
                && state.serving(member, now).serves();
    }

    private static long millis(Instant from, Instant to) {
        return Math.max(0, Duration.between(from, to).toMillis());
    }
}
