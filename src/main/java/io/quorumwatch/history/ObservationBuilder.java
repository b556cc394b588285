package io.quorumwatch.history;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.history.Span.Kind;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ServiceTimeline;
import io.quorumwatch.state.ServiceTimeline.Period;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Builds one {@link Observation} from the samples of a cluster. Not thread-safe. */
final class ObservationBuilder {

    /** Beyond this many spans of one kind, the oldest are dropped. */
    static final int MAX_PER_KIND = 2048;

    /** How much growth of an unchanged observation a crash may turn into unseen time. */
    static final Duration CHECKPOINT = Duration.ofSeconds(30);

    static final Duration CHECKPOINT_WHILE_DOWN = Duration.ofSeconds(4);

    private static final Duration HEALTH_RETENTION = Duration.ofDays(1);

    private final String id = UUID.randomUUID().toString();
    private final long notBefore;
    private final Map<Kind, List<Span>> spans = new EnumMap<>(Kind.class);
    private final MemberEvents members;
    private long revision;
    private long checkpoint;
    private List<Long> starts = List.of();
    private @Nullable ClusterSample latest;

    /**
     * Creates an empty observation.
     *
     * @param notBefore earlier times are of another clock
     * @param known what the record has so far
     */
    ObservationBuilder(long notBefore, List<MemberEvent> known) {
        this.notBefore = notBefore;
        members = new MemberEvents(known);
    }

    /** Whether the sample would add nothing: it repeats the latest one of a steady cluster, and no span grows with time alone. */
    boolean hasRecorded(ClusterSample sample, ObservedStatus status, Instant now) {
        ClusterState state = sample.state();
        return status == ObservedStatus.READY
                && sample.incident() == null
                && !sample.planned()
                && !sample.disputed()
                && state != null
                && state.isSteady(now)
                && sample.equals(latest);
    }

    /**
     * Adds a sample, and returns whether the observation should be saved and shared now.
     *
     * @param since from when the sample and the status hold
     */
    boolean add(ClusterSample sample, ObservedStatus status, Instant since, Instant now) {
        latest = sample;
        long from = since.toEpochMilli();
        long until = now.toEpochMilli();
        List<Period> periods = sample.periods();
        replaceService(periods, until);
        boolean down = !periods.isEmpty() && periods.get(periods.size() - 1).kind() == ServiceTimeline.Kind.DOWN;
        extendIf(down && sample.disputed(), Span.of(Kind.DISPUTED, from, until));
        extendIf(sample.planned(), Span.of(Kind.PLANNED, from, until));
        extendIf(status == ObservedStatus.AFFECTED, Span.of(Kind.AFFECTED, from, until));
        extendIf(status == ObservedStatus.NOT_READY, Span.of(Kind.NOT_READY, from, until));
        Incident incident = sample.incident();
        if (incident != null) {
            long start = Math.max(notBefore, RecordView.startOf(incident).toEpochMilli());
            extendIf(true, new Span(Kind.INCIDENT, Math.min(start, from), until, incident.id()));
        }
        ClusterState state = sample.state();
        boolean changed = state != null && members.add(state, Instant.ofEpochMilli(notBefore), now);
        expire(now);
        long period = (down ? CHECKPOINT_WHILE_DOWN : CHECKPOINT).toMillis();
        List<Long> present =
                spans.values().stream().flatMap(List::stream).map(Span::from).toList();
        changed |= !present.equals(starts) || until / period != checkpoint;
        starts = present;
        checkpoint = until / period;
        return changed;
    }

    /** A failure often shows only after it began, so the timeline may have corrected any period that it still has. */
    private void replaceService(List<Period> periods, long now) {
        if (periods.isEmpty()) {
            return;
        }
        long start = Math.max(notBefore, periods.get(0).from().toEpochMilli());
        for (Kind kind : List.of(Kind.SERVING, Kind.DOWN)) {
            of(kind).removeIf(span -> span.from() >= start);
            of(kind).replaceAll(span -> span.until() > start ? span.between(span.from(), start) : span);
        }
        for (Period period : periods) {
            extendIf(
                    period.kind() != ServiceTimeline.Kind.UNSEEN,
                    Span.of(
                            period.kind() == ServiceTimeline.Kind.DOWN ? Kind.DOWN : Kind.SERVING,
                            Math.max(start, period.from().toEpochMilli()),
                            Math.min(now, period.until().toEpochMilli())));
        }
    }

    private void extendIf(boolean holds, Span added) {
        if (!holds || added.from() >= added.until()) {
            return;
        }
        List<Span> known = of(added.kind());
        Span last = known.isEmpty() ? null : known.get(known.size() - 1);
        if (last != null && last.until() >= added.from() && last.incident().equals(added.incident())) {
            known.set(known.size() - 1, last.between(Math.min(last.from(), added.from()), added.until()));
        } else {
            known.add(added);
        }
    }

    /** All its times are of one clock, so their age is certain. */
    private void expire(Instant now) {
        spans.forEach((kind, known) -> {
            long oldest = now.minus(kind.isHealth() ? HEALTH_RETENTION : ClusterRecord.RETENTION)
                    .toEpochMilli();
            known.removeIf(span -> span.until() < oldest);
            known.subList(0, Math.max(0, known.size() - MAX_PER_KIND)).clear();
        });
        members.expire(now.minus(ClusterRecord.RETENTION), MAX_PER_KIND);
    }

    private List<Span> of(Kind kind) {
        return spans.computeIfAbsent(kind, unused -> new ArrayList<>());
    }

    /** The next revision. */
    Observation build() {
        return new Observation(
                id, ++revision, spans.values().stream().flatMap(List::stream).toList(), members.events());
    }
}
