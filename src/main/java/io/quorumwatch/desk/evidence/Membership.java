package io.quorumwatch.desk.evidence;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.state.MemberHistory;
import io.quorumwatch.state.Participation;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A view of a member's {@link Participation}. */
public final class Membership {

    private Participation participation = Participation.NONE;
    private Instant fullyLinkedAt = Instant.MIN;
    private boolean up;

    public Membership() {}

    Membership(MemberHistory history) {
        participation = history.observed().participation();
        fullyLinkedAt = history.fullyLinkedAt();
        up = history.observed().up();
    }

    /** Advances this view alone by a scrape. */
    public void read(MemberReading reading) {
        up = reading.seen();
        participation = up ? participation.with(reading) : participation;
    }

    public boolean everInGroup() {
        return participation.firstInGroupAt() != null;
    }

    /** Since when the member has responded without being in its group; null if it does not. */
    public @Nullable Instant outsideSince() {
        return up ? participation.outsideSince() : null;
    }

    public boolean outsideFor(Duration length, Instant now) {
        Instant since = outsideSince();
        return since != null && !now.isBefore(since.plus(length));
    }

    public boolean everBonded() {
        return participation.everLinked();
    }

    /** Since when it has responded without any link; null if it does not. */
    public @Nullable Instant noBondsSince() {
        return up ? participation.unlinkedSince() : null;
    }

    /** Whether each had all its links after the other joined, which proves that they were linked. */
    public boolean wasBondedTo(Membership peer) {
        return wasFullyLinkedWith(peer) && peer.wasFullyLinkedWith(this);
    }

    private boolean wasFullyLinkedWith(Membership peer) {
        Instant joined = peer.participation.firstInGroupAt();
        return joined != null && fullyLinkedAt.isAfter(joined);
    }
}
