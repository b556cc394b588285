package io.quorumwatch.incident.diagnosis;

import io.quorumwatch.incident.diagnosis.Candidate.CauseId;
import io.quorumwatch.time.Instants;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** For how long each cause has held some position, such as the first. A very short interruption does not end a streak. */
final class Streaks {

    private static final Duration TOLERANCE = Duration.ofSeconds(2);

    private final Map<CauseId, Instant> since = new HashMap<>();
    private final Map<CauseId, Instant> interruptedAt = new HashMap<>();

    void update(Stream<Candidate> holders, Instant now) {
        Set<CauseId> ids = holders.map(Candidate::id).collect(Collectors.toSet());
        since.keySet()
                .removeIf(id -> now.isAfter(interruptedAt.getOrDefault(id, now).plus(TOLERANCE)));
        interruptedAt.keySet().removeIf(id -> ids.contains(id) || !since.containsKey(id));
        ids.forEach(id -> since.merge(id, now, Instants::earlier));
        since.keySet().stream().filter(id -> !ids.contains(id)).forEach(id -> interruptedAt.putIfAbsent(id, now));
    }

    /** Whether the cause holds the position now, and has for the period. */
    boolean hasLasted(CauseId id, Duration period, Instant now) {
        Instant start = since.get(id);
        return start != null && !interruptedAt.containsKey(id) && !now.isBefore(start.plus(period));
    }
}
