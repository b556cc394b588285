package io.quorumwatch.guard;

import io.quorumwatch.client.PodObject;
import io.quorumwatch.restart.Reservation;
import io.quorumwatch.restart.Reservation.PodApproval;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a pod whose removal something else refuses, such as a disruption budget, from blocking the others. An approval opens a turn that
 * retries do not extend. Turns are derived from reservations, so all agents of a fleet agree on them. Pure.
 */
final class Turns {

    /** An approval ends after this long unless its pod is terminating. */
    static final Duration LENGTH = Duration.ofSeconds(20);

    /** Retries are approved only this far into a turn, so that their deletion is visible before another pod may go. */
    static final Duration RETRIES = Duration.ofSeconds(10);

    /** After an unused turn, pods without one have this long to themselves. */
    static final Duration PAUSE = Duration.ofSeconds(30);

    /** Pods with unused turns follow each other at this distance, the one that has waited longest first. Drains retry every 5 s. */
    private static final Duration SPACING = Duration.ofSeconds(10);

    /** A request that has had no turn for this long is no longer being retried. */
    private static final Duration ABANDONED = Duration.ofMinutes(10);

    private final List<Reservation> unused;
    private final Instant now;

    Turns(List<Reservation> recent, PodView pods, Instant now) {
        this.now = now;
        unused = recent.stream().filter(each -> isUnused(each, pods)).toList();
    }

    static boolean isUnused(Reservation reservation, PodView pods) {
        return reservation.approval() != null
                && reservation
                        .approval()
                        .isUnusedBy(pods.pod(reservation.member())
                                .map(PodObject::status)
                                .orElse(null));
    }

    static Instant end(Reservation turn) {
        return turn.from().plus(LENGTH);
    }

    /** The turn that this request is a retry of, while that may still be approved. */
    Optional<Reservation> open(PodApproval request) {
        return latest(request).filter(turn -> now.isBefore(turn.from().plus(RETRIES)));
    }

    /** When this request gets its next turn; empty if it need not wait. */
    Optional<Instant> waitsUntil(PodApproval request) {
        Reservation own = latest(request).orElse(null);
        if (own == null || open(request).isPresent()) {
            return Optional.empty();
        }
        Instant lastEnd =
                unused.stream().map(Turns::end).max(Comparator.naturalOrder()).orElseThrow();
        long ahead = unused.stream()
                .map(Reservation::approval)
                .distinct()
                .flatMap(other -> latest(other).stream())
                .filter(other ->
                        other.from().isBefore(own.from()) && other.from().isAfter(lastEnd.minus(ABANDONED)))
                .count();
        return Optional.of(lastEnd.plus(PAUSE).plus(SPACING.multipliedBy(ahead)))
                .filter(now::isBefore);
    }

    /** The reservations that are still held although their turn has passed unused. */
    List<Reservation> overdue() {
        return unused.stream()
                .filter(turn -> now.isBefore(turn.until()) && !now.isBefore(end(turn)))
                .toList();
    }

    private Optional<Reservation> latest(@Nullable PodApproval request) {
        return unused.stream()
                .filter(turn -> Objects.equals(request, turn.approval()))
                .max(Comparator.comparing(Reservation::from));
    }
}
