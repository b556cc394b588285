package io.quorumwatch.state.member;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.state.Lifecycle;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * How a member has taken part in its group, as of its latest successful scrape. {@link Lifecycle} has the times of joining and leaving.
 *
 * @param firstInGroupAt when it was first seen in its group
 * @param outsideSince since when it has responded without being in its group
 * @param everLinked whether it has had a link to any peer
 * @param unlinkedSince since when it has responded without any link
 * @param group the latest group that it reported
 * @param groupSince when it began to report that group
 */
public record Participation(
        @Nullable Instant firstInGroupAt,
        @Nullable Instant outsideSince,
        boolean everLinked,
        @Nullable Instant unlinkedSince,
        @Nullable String group,
        @Nullable Instant groupSince) {

    public static final Participation NONE = new Participation(null, null, false, null, null, null);

    public boolean everInGroup() {
        return firstInGroupAt != null;
    }

    /** Returns the history after a successful scrape. */
    public Participation with(MemberReading reading) {
        Instant at = reading.answeredAt();
        boolean inGroup = reading.signals().isTrue(Signal.IN_GROUP);
        double links = reading.signals().get(Signal.BONDS);
        boolean moved = reading.group() != null && !reading.group().equals(group);
        return new Participation(
                firstInGroupAt == null && inGroup ? at : firstInGroupAt,
                Instants.since(outsideSince, !inGroup, at),
                everLinked || links > 0 || reading.links().containsValue(true),
                Instants.since(unlinkedSince, links == 0, at),
                moved ? reading.group() : group,
                moved ? at : groupSince);
    }
}
