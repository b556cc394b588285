package io.quorumwatch.state.member;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.state.picture.LinkGraph;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a member's endpoint has shown since monitoring began.
 *
 * @param firstSuccessAt when it first responded
 * @param startObserved whether the process that responded first started while it was monitored, or just before
 * @param refusedAt when it last refused a connection
 * @param respondedSinceRefusal whether a scrape has succeeded since then, or ever if it never refused
 * @param acceptingSince since when it has accepted every connection, with or without a response
 * @param failing the current run of failed scrapes; null if the latest one succeeded
 * @param returnedAt when it last responded after an outage that was long enough to break its links
 * @param interruptions when it stopped responding, oldest first; at most {@value #MAX_INTERRUPTIONS}
 */
public record Connectivity(
        @Nullable Instant firstScrapeAt,
        @Nullable Instant firstSuccessAt,
        boolean startObserved,
        @Nullable Instant refusedAt,
        boolean respondedSinceRefusal,
        @Nullable Instant acceptingSince,
        @Nullable Failing failing,
        @Nullable Instant returnedAt,
        List<Instant> interruptions) {

    public static final Connectivity NONE =
            new Connectivity(null, null, false, null, false, null, null, null, List.of());

    private static final int MAX_INTERRUPTIONS = 64;

    /** How far the clocks of the agent and the member may differ when a start time is compared with the first scrape. */
    private static final Duration CLOCK_TOLERANCE = Duration.ofSeconds(15);

    /** Every scrape has failed {@code since} then, and in the same way since {@code kindSince}. */
    public record Failing(Instant since, ScrapeFailure kind, Instant kindSince) {}

    /** Returns the history after a scrape, successful or not. */
    public Connectivity with(MemberReading reading) {
        Instant asked = reading.askedAt();
        Instant at = reading.answeredAt();
        Instant first = Objects.requireNonNullElse(firstScrapeAt, asked);
        ScrapeFailure failure = reading.failure();
        if (failure == null) {
            return new Connectivity(
                    first,
                    Objects.requireNonNullElse(firstSuccessAt, at),
                    firstSuccessAt == null ? refusedAt != null || startedAround(first, reading) : startObserved,
                    refusedAt,
                    true,
                    Instants.since(acceptingSince, true, asked),
                    null,
                    failing != null && !at.isBefore(failing.since().plus(LinkGraph.SHORTEST_PEER_TIMEOUT))
                            ? at
                            : returnedAt,
                    interruptions);
        }
        // The first scrape of a dead host uses the open connection and times out. Later ones cannot connect.
        ScrapeFailure kind = reading.reachesNobody() ? ScrapeFailure.TIMEOUT : failure;
        boolean refused = reading.provesProcessGone();
        return new Connectivity(
                first,
                firstSuccessAt,
                startObserved,
                refused ? asked : refusedAt,
                respondedSinceRefusal && !refused,
                Instants.since(acceptingSince, kind == ScrapeFailure.TIMEOUT && !reading.reachesNobody(), asked),
                failing != null && failing.kind() == kind
                        ? failing
                        : new Failing(failing == null ? asked : failing.since(), kind, asked),
                returnedAt,
                failing == null && firstSuccessAt != null ? interruptedAt(at) : interruptions);
    }

    /** Whether the latest scrape got nothing from the host, not even a refusal. */
    public boolean isSilent() {
        return failing != null && failing.kind() == ScrapeFailure.TIMEOUT;
    }

    /** Since when every scrape has failed in the same way; null if the latest one succeeded. */
    public @Nullable Instant sameFailureSince() {
        return failing == null ? null : failing.kindSince();
    }

    private List<Instant> interruptedAt(Instant at) {
        return Stream.concat(interruptions.stream(), Stream.of(at))
                .skip(interruptions.size() < MAX_INTERRUPTIONS ? 0 : 1)
                .toList();
    }

    /** A new process with much data has been a member for long, so its start time alone is not enough. */
    private static boolean startedAround(Instant time, MemberReading reading) {
        double age = time.toEpochMilli() / 1e3 - reading.signals().get(Signal.START_TIME);
        return Math.abs(age) <= CLOCK_TOLERANCE.toSeconds() && reading.hasDoneLittle();
    }
}
