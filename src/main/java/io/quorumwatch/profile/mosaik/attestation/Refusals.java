package io.quorumwatch.profile.mosaik.attestation;

import io.quorumwatch.bus.EventKind;
import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.state.history.RefusalHistory;
import io.quorumwatch.watcher.rule.Evidence;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The refusals of one member since it was last at peace with all others; its size does not grow with their number. */
final class Refusals {

    private final Set<EventKind> kinds = EnumSet.noneOf(EventKind.class);
    private final RefusalHistory history = new RefusalHistory();
    private Instant firstAt = Instant.MAX;

    private long lines;
    private @Nullable String lastLine;
    private @Nullable String formerCause;

    /** Those whose {@link #evidence} an agent before this one has left; null where there are none, or they are of another clock. */
    static @Nullable Refusals leftIn(Verdict before, Instant now) {
        Instant lastAt = before.time("last_at");
        if (lastAt == null || lastAt.isAfter(now)) {
            return null;
        }
        Refusals left = new Refusals();
        left.firstAt = before.since();
        left.history.restore(lastAt, (int) before.number("attempts"), before.texts("by"));
        left.lines = (long) before.number("lines");
        left.formerCause = before.text("cause");
        left.lastLine = before.text("line");
        return left;
    }

    /**
     * @param by who refused it, null when the line does not say
     */
    void add(LogEvent event, @Nullable String by) {
        Instant at = event.at();
        history.add(at, by);
        kinds.add(event.kind());
        firstAt = Instants.earlier(firstAt, at);
        lastLine = event.line();
        lines++;
    }

    boolean says(EventKind kind) {
        return kinds.contains(kind);
    }

    Instant firstAt() {
        return firstAt;
    }

    RefusalHistory history() {
        return history;
    }

    /** What an agent before this one had found their cause to be; null when all of them were told to this one. */
    @Nullable
    String formerCause() {
        return formerCause;
    }

    Evidence evidence(String cause) {
        return new Evidence()
                .with("first_at", firstAt)
                .with("last_at", history.lastAt())
                .number("attempts", history.attempts())
                .number("lines", lines)
                .with("by", List.copyOf(history.peers()))
                .with("cause", cause)
                .with("line", lastLine);
    }
}
