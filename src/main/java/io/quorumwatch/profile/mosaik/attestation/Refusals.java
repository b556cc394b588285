package io.quorumwatch.profile.mosaik.attestation;

import io.quorumwatch.bus.EventKind;
import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.RefusedAttempts;
import io.quorumwatch.judge.Evidence;
import io.quorumwatch.time.Instants;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The refusals of one member since it was last at peace with all others; its size does not grow with their number. */
final class Refusals {

    private static final int MOST_REFUSERS = 32;

    private final Set<EventKind> kinds = EnumSet.noneOf(EventKind.class);
    private final Set<String> refusers = new TreeSet<>();
    private Instant firstAt = Instant.MAX;
    private Instant lastAt = Instant.MIN;
    private final RefusedAttempts attempts = new RefusedAttempts();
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
        left.lastAt = lastAt;
        left.attempts.resume((int) before.number("attempts"), lastAt);
        left.lines = (long) before.number("lines");
        left.refusers.addAll(before.texts("by"));
        left.formerCause = before.text("cause");
        left.lastLine = before.text("line");
        return left;
    }

    /**
     * @param by who refused it, null when the line does not say
     */
    void add(LogEvent event, @Nullable String by) {
        Instant at = event.at();
        attempts.add(at);
        kinds.add(event.kind());
        if (by != null && refusers.size() < MOST_REFUSERS) {
            refusers.add(by);
        }
        firstAt = Instants.earlier(firstAt, at);
        lastAt = Instants.later(lastAt, at);
        lastLine = event.line();
        lines++;
    }

    boolean says(EventKind kind) {
        return kinds.contains(kind);
    }

    Instant firstAt() {
        return firstAt;
    }

    Instant lastAt() {
        return lastAt;
    }

    /** Attempts that were refused. */
    int attempts() {
        return attempts.count();
    }

    /** What an agent before this one had found their cause to be; null when all of them were told to this one. */
    @Nullable
    String formerCause() {
        return formerCause;
    }

    Evidence evidence(String cause) {
        return new Evidence()
                .with("first_at", firstAt)
                .with("last_at", lastAt)
                .number("attempts", attempts())
                .number("lines", lines)
                .with("by", List.copyOf(refusers))
                .with("cause", cause)
                .with("line", lastLine);
    }
}
