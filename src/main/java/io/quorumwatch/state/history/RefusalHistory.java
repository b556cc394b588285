package io.quorumwatch.state.history;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.RefusedAttempts;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.state.ClusterState;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The latest series of attempts in which peers refused one member, for rules and diagnosis. A series ends when the member is linked to
 * every running peer, or after {@link #MEMORY} without a refusal. Not thread-safe.
 */
public final class RefusalHistory {

    /** A refused member retries at each announcement of any peer, and those are at most this far apart. */
    public static final Duration LONGEST_RETRY = Duration.ofMillis(67_500);

    /** More than twice the {@link #LONGEST_RETRY}. */
    public static final Duration MEMORY = Duration.ofSeconds(150);

    /** A scrape may show the earlier links for this long after a refusal. */
    private static final Duration STALE_LINKS = Duration.ofSeconds(5);

    private static final int MAX_PEERS = 32;

    private final SortedSet<String> peers = new TreeSet<>();
    private RefusedAttempts attempts = new RefusedAttempts();
    private Instant lastAt = Instant.MIN;
    private Instant linkedAt = Instant.MIN;
    private Instant settledAt = Instant.MIN;
    private @Nullable Instant linkedSince;

    /** Restores the series that an earlier agent recorded. */
    public void restore(Instant last, int count, Collection<String> refusing) {
        lastAt = last;
        attempts.resume(count, last);
        peers.addAll(refusing);
    }

    /** Records a logged refusal; {@code peer} is null if the line names none. */
    public void add(Instant at, @Nullable String peer) {
        if (!isActive(at)) {
            attempts = new RefusedAttempts();
            peers.clear();
        }
        lastAt = Instants.later(lastAt, at);
        attempts.add(at);
        if (peer != null && peers.size() < MAX_PEERS) {
            peers.add(peer);
        }
    }

    /** Records the member's scrape, which produced this state. */
    public void accept(ClusterState state) {
        double links = state.reading().signals().get(Signal.BONDS);
        Instant at = state.reading().answeredAt();
        linkedSince = Instants.since(
                linkedSince, links > 0 && links >= state.picture(at).links().possibleLinks(), at);
        if (linkedSince != null) {
            linkedAt = at;
            settledAt = at.isBefore(linkedSince.plus(MemberHistory.SETTLE_TIME)) ? settledAt : at;
        }
    }

    /** Whether the peers have accepted the member since a complaint that was logged at this time. */
    public boolean isAcceptedSince(Instant loggedAt) {
        return linkedAt.isAfter(loggedAt.plus(STALE_LINKS));
    }

    /** Like {@link #isAcceptedSince}, but only after the settling time, during which the complaint still explains symptoms. */
    public boolean isSettledSince(Instant loggedAt) {
        return !settledAt.isBefore(loggedAt.plus(MemberHistory.SETTLE_TIME));
    }

    public boolean isActive(Instant now) {
        return now.isBefore(lastAt.plus(MEMORY)) && !isAcceptedSince(lastAt);
    }

    /** Whether the member is being refused, or was until so recently that symptoms may remain. */
    public boolean explainsSymptoms(Instant now) {
        return now.isBefore(lastAt.plus(MEMORY)) && !isSettledSince(lastAt);
    }

    public Instant lastAt() {
        return lastAt;
    }

    /** The number of attempts, each of which may be logged several times. */
    public int attempts() {
        return attempts.count();
    }

    public SortedSet<String> peers() {
        return Collections.unmodifiableSortedSet(peers);
    }
}
