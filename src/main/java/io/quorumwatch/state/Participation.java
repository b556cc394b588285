package io.quorumwatch.state;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.time.Instants;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * How a member has taken part in its group, as of its latest successful scrape. {@link Lifecycle} has the times of joining and leaving.
 *
 * @param firstInGroupAt when it was first seen in its group
 * @param outsideSince since when it has responded without being in its group
 * @param everLinked whether it has had a link to any peer
 * @param unlinkedSince since when it has responded without any link
 */
public record Participation(
        @Nullable Instant firstInGroupAt,
        @Nullable Instant outsideSince,
        boolean everLinked,
        @Nullable Instant unlinkedSince) {

    public static final Participation NONE = new Participation(null, null, false, null);

    /** Returns the history after a successful scrape. */
    public Participation with(MemberReading reading) {
        Instant at = reading.answeredAt();
        boolean inGroup = reading.signals().isTrue(Signal.IN_GROUP);
        double links = reading.signals().get(Signal.BONDS);
        return new Participation(
                firstInGroupAt == null && inGroup ? at : firstInGroupAt,
                Instants.since(outsideSince, !inGroup, at),
                everLinked || links > 0 || reading.links().containsValue(true),
                Instants.since(unlinkedSince, links == 0, at));
    }
}
