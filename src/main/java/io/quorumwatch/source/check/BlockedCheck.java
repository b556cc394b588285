package io.quorumwatch.source.check;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.SignalNames;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Spaces out a check that waits for a Raft log which stands still. The server keeps a socket for each abandoned request until the log moves.
 * Scrapes show when it does, so the check is then repeated at once, and the recovery is seen no later. Any other check keeps its retries,
 * because the log of an idle cluster stands still too, and would never show its recovery. Pure.
 */
final class BlockedCheck {

    /** A shorter fault keeps the usual retries. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final boolean waitsForLog;

    /** The member's place in the log; empty unless its latest scrape has shown one. */
    private List<Double> position = List.of();

    /** The leader's count of writes that have reached Raft, now and when the log last moved; NaN if the member has none. */
    private double attempts = Double.NaN;

    private double attemptsAtMove = Double.NaN;
    private @Nullable Long blockedSinceNanos;
    private boolean delayed;

    BlockedCheck(CheckSpec spec) {
        waitsForLog = spec.waitsForLog();
    }

    /** Returns whether a check that is being delayed must run now. */
    boolean endsWith(MemberReading reading) {
        List<Double> next = waitsForLog && reading.seen() && reading.signals().has(Signal.COMMIT_INDEX)
                ? Stream.of(Signal.COMMIT_INDEX, Signal.APPLIED_INDEX, Signal.TERM, Signal.LEADS, Signal.HEARS_LEADER)
                        .map(reading.signals()::get)
                        .toList()
                : List.of();
        boolean moved = !next.equals(position);
        boolean due = moved && delayed;
        position = next;
        attempts = reading.signals().has(SignalNames.WRITE_ATTEMPTS_PERIOD)
                ? Double.NaN
                : reading.signals().get(SignalNames.WRITE_ATTEMPTS);
        if (moved) {
            attemptsAtMove = attempts;
            blockedSinceNanos = null;
            delayed = false;
        }
        return due;
    }

    /** Returns the least delay after this result. It grows with the fault, so the number of abandoned requests hardly does. */
    Duration delayAfter(@Nullable ClientCheck result, long nanos) {
        boolean abandoned =
                result != null && result.outcome() == ClientCheck.Outcome.TIMED_OUT && result.fault() == null;
        // A write that hangs before Raft, as on Vault's audit device, is dropped at the repair and never moves the log.
        boolean hangsElsewhere = attempts == attemptsAtMove;
        if (!abandoned || position.isEmpty() || hangsElsewhere) {
            blockedSinceNanos = null;
        } else if (blockedSinceNanos == null) {
            blockedSinceNanos = nanos;
        }
        Duration blocked = blockedSinceNanos == null ? Duration.ZERO : Duration.ofNanos(nanos - blockedSinceNanos);
        delayed = blocked.compareTo(PATIENCE) >= 0;
        return delayed ? blocked : Duration.ZERO;
    }
}
