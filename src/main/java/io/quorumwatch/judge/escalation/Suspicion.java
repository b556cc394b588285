package io.quorumwatch.judge.escalation;

import io.quorumwatch.bus.EventKind;
import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.judge.Evidence;
import io.quorumwatch.time.Instants;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What one member's log has said since it was last calm for the whole latch; its size does not grow with the lines. */
final class Suspicion {

    /** How long a fact stands after it was last told: read, however long before it may have been written. */
    private static final Duration LATCH = Duration.ofMinutes(30);

    private final Set<EventKind> kinds = EnumSet.noneOf(EventKind.class);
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
        Arrays.stream(EventKind.values())
                .filter(kind -> before.texts("kinds").contains(kind.word()))
                .forEach(left.kinds::add);
        left.until = until;
        left.count = (long) before.number("count");
        return left;
    }

    void add(LogEvent event) {
        kinds.add(event.kind());
        last = event.at().isBefore(last.at()) ? last : Line.of(event);
        until = Instants.later(until, event.readAt().plus(LATCH));
        count++;
    }

    /** Whether all that it says is that records hold so many servers. */
    boolean isOnlyOfServers(int servers) {
        return kinds.equals(EnumSet.of(EventKind.ROUND_FINALIZED)) && last.servers() == servers;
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
                .with("kinds", kinds.stream().map(EventKind::word).toList())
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
