package io.quorumwatch.history;

import io.quorumwatch.history.Intervals.Interval;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * What one agent saw of one cluster between its start and its stop, a handover or a step of its clock. Only that agent changes it, so the
 * copy with the higher revision is always the better one.
 */
record Observation(String id, long revision, List<Span> spans, List<MemberEvent> events) {

    /** Agents notice the start and the end of a real outage up to this far apart. */
    private static final long MAX_DISAGREEMENT_MS = Duration.ofSeconds(10).toMillis();

    Observation {
        spans = List.copyOf(spans);
        events = List.copyOf(events);
    }

    Intervals times(Span.Kind kind) {
        return Intervals.of(spans.stream().filter(span -> span.kind() == kind).map(Span::interval));
    }

    /** The downtime, except where a better view showed that only this agent had lost the cluster. */
    Intervals downtime() {
        Stream<Interval> refuted = times(Span.Kind.DISPUTED).parts().stream()
                .filter(each -> each.millis() > MAX_DISAGREEMENT_MS)
                .map(each -> new Interval(each.from() - MAX_DISAGREEMENT_MS, each.until() + MAX_DISAGREEMENT_MS));
        return times(Span.Kind.DOWN).minus(Intervals.of(refuted));
    }

    long end() {
        return spans.stream().mapToLong(Span::until).max().orElse(0);
    }

    int size() {
        return 1 + spans.size() + events.size();
    }

    Observation shifted(long millis) {
        return new Observation(
                id,
                revision + 1,
                spans.stream()
                        .map(span -> span.between(span.from() + millis, span.until() + millis))
                        .toList(),
                events.stream()
                        .map(event -> new MemberEvent(event.kind(), event.at().plusMillis(millis), event.member()))
                        .toList());
    }

    Observation after(long millis) {
        return new Observation(
                id,
                revision,
                spans.stream().filter(span -> span.until() > millis).toList(),
                events.stream()
                        .filter(event -> event.at().toEpochMilli() > millis)
                        .toList());
    }
}
