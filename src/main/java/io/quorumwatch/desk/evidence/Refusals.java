package io.quorumwatch.desk.evidence;

import io.quorumwatch.state.RefusalHistory;
import java.time.Instant;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/** A view of a member's {@link RefusalHistory}. */
public final class Refusals {

    private final RefusalHistory history;

    public Refusals() {
        this(new RefusalHistory());
    }

    Refusals(RefusalHistory history) {
        this.history = history;
    }

    public void add(Instant at, @Nullable String peer) {
        history.add(at, peer);
    }

    /** Whether the peers have accepted the member since a complaint that was logged at this time. */
    public boolean isOver(Instant said) {
        return history.isSettledSince(said);
    }

    /** Whether it is being refused, or was until so recently that symptoms may remain. */
    public boolean stand(Instant now) {
        return now.isBefore(history.lastAt().plus(RefusalHistory.MEMORY)) && !isOver(history.lastAt());
    }

    public int attempts() {
        return history.attempts();
    }

    /** The peers that refused it. */
    public SortedSet<String> by() {
        return history.peers();
    }
}
