package io.quorumwatch.state;

import io.quorumwatch.bus.MemberReading;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Members that are not configured and are known only from their peers' links. Without them, a cluster of three with two configured
 * members would appear to lose its quorum at the first failure.
 *
 * @param sightings by member id
 * @param count how many have been linked for long enough to count
 */
record UnwatchedPeers(Map<String, Sighting> sightings, int count) {

    static final UnwatchedPeers NONE = new UnwatchedPeers(Map.of(), 0);

    /** Peers drop their links to a stopped member within about 6 s. */
    private static final Duration EXPIRY = Duration.ofSeconds(10);

    /** A restarted member can have a new id, which is unknown until the member is scraped. */
    private static final Duration CONFIRMATION = Duration.ofSeconds(15);

    private static final int MAX_PEERS = 64;

    record Sighting(Instant first, Instant last) {}

    UnwatchedPeers with(MemberReading reading, Set<String> configured) {
        if (sightings.isEmpty() && configured.containsAll(reading.links().keySet())) {
            return this;
        }
        Instant now = reading.answeredAt();
        Map<String, Sighting> next = new HashMap<>(sightings);
        reading.links().forEach((peer, up) -> {
            if (up && !configured.contains(peer) && (next.size() < MAX_PEERS || next.containsKey(peer))) {
                next.merge(peer, new Sighting(now, now), (known, current) -> new Sighting(known.first(), now));
            }
        });
        next.values().removeIf(sighting -> sighting.last().plus(EXPIRY).isBefore(now));
        long confirmed = next.values().stream()
                .filter(sighting -> !sighting.first().plus(CONFIRMATION).isAfter(now))
                .count();
        return new UnwatchedPeers(Map.copyOf(next), (int) confirmed);
    }
}
