package io.quorumwatch.state;

import io.quorumwatch.bus.MemberReading;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Detects an address that leads to several members in turn, such as a load balancer.
 *
 * @param formerIds the member ids that the address returned before the current one, most recent first
 * @param sharedUntil until when the address counts as load-balanced
 */
record AddressHistory(List<String> formerIds, Instant sharedUntil) {

    static final AddressHistory NONE = new AddressHistory(List.of(), Instant.MIN);

    private static final int MAX_IDS = 16;

    /** A TCP load balancer switches members only when the agent reconnects. */
    private static final Duration RETENTION = Duration.ofMinutes(5);

    AddressHistory with(@Nullable MemberReading previous, MemberReading reading) {
        String id = reading.identity();
        // Ids that were inferred from peer lists can change without the member changing.
        if (previous == null
                || previous.identity() == null
                || id == null
                || id.equals(previous.identity())
                || Membership.reportedIds(reading.status()).isEmpty()) {
            return this;
        }
        // A replaced member has a new id: neither an earlier one, nor that of a peer that was already running.
        boolean shared = formerIds.contains(id) || previous.links().getOrDefault(id, false);
        return new AddressHistory(
                Stream.concat(Stream.of(previous.identity()), formerIds.stream())
                        .distinct()
                        .limit(MAX_IDS)
                        .toList(),
                shared ? reading.answeredAt().plus(RETENTION) : sharedUntil);
    }

    boolean isShared(Instant now) {
        return now.isBefore(sharedUntil);
    }
}
