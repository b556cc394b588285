package io.quorumwatch.profile.mosaik.escalation;

import io.quorumwatch.bus.EventKind;
import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.watcher.rule.Evidence;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What one member's log has said since it was last calm for the whole latch; its size does not grow with the lines. */
final class Suspicion {

    /** How long a fact stands after it was last told: read, however long before it may have been written. */
    private static final Duration LATCH = Duration.ofMinutes(30);

    /** The latest line of each kind. */
    private final Map<EventKind, String> lines = new EnumMap<>(EventKind.class);

    private final Instant firstAt;
    private Line last;
    private Instant until = Instant.MIN;
    private long count;

    private record Line(
            Instant at, @Nullable String kind, @Nullable String text, double servers) {

        static Line of(LogEvent event) {
            return new Line(event.at(), event.kind().word(), event.line(), event.number("servers"));
        }
    }

    Suspicion(LogEvent first) {
        this(first.at(), Line.of(first));
        add(first);
    }

    private Suspicion(Instant firstAt, Line last) {
        this.firstAt = firstAt;
        this.last = last;
    }

    /** The one whose {@link #evidence} an agent before this one has left; null where there is none, or it is of another clock. */
    static @Nullable Suspicion leftIn(Verdict before, Instant now) {
        Instant lastAt = before.time("last_at");
        Instant until = before.standsUntil(now.plus(LATCH));
        if (lastAt == null || until == null) {
            return null;
        }
        Line last = new Line(lastAt, before.text("kind"), before.text("line"), before.number("servers"));
        Suspicion left = new Suspicion(before.since(), last);
        List<String> kinds = before.texts("kinds");
        List<String> lines = before.texts("lines");
        for (int i = 0; i < kinds.size(); i++) {
            left.lines.put(
                    EventKind.named(kinds.get(i)), i < lines.size() ? lines.get(i) : String.valueOf(last.text()));
        }
        left.until = until;
        left.count = (long) before.number("count");
        return left;
    }

    void add(LogEvent event) {
        lines.put(event.kind(), event.line());
        last = event.at().isBefore(last.at()) ? last : Line.of(event);
        until = Instants.later(until, event.readAt().plus(LATCH));
        count++;
    }

    /** Whether all that it says is that records hold so many servers. */
    boolean isOnlyOfServers(int servers) {
        return lines.keySet().equals(EnumSet.of(EventKind.ROUND_FINALIZED)) && last.servers() == servers;
    }

    Instant firstAt() {
        return firstAt;
    }

    /** When it is over, unless more is told. */
    Instant until() {
        return until;
    }

    Map<String, Object> evidence(int committeeSize) {
        return new Evidence()
                .with("kind", last.kind())
                .with("kinds", lines.keySet().stream().map(EventKind::word).toList())
                .with("lines", List.copyOf(lines.values()))
                .with("line", last.text())
                .number("count", count)
                .with("first_at", firstAt)
                .with("last_at", last.at())
                .with(Figures.STANDS_UNTIL, until)
                .number("servers", last.servers())
                .with("committee_size", EventKind.ROUND_FINALIZED.word().equals(last.kind()) ? committeeSize : null)
                .get();
    }
}
