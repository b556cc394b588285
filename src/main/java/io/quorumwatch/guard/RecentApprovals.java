package io.quorumwatch.guard;

import io.quorumwatch.client.PodObject;
import io.quorumwatch.guard.PodState.Phase;
import io.quorumwatch.internal.time.Instants;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/** The pods that this agent has just approved, with or without a reservation. Their deletion may not be visible yet. Pure. */
final class RecentApprovals {

    private record Period(Instant first, Instant last) {}

    private final Map<String, Period> byUid = new HashMap<>();

    void add(PodObject pod, Instant at) {
        byUid.values().removeIf(period -> !isRecent(period.last(), at));
        byUid.merge(
                pod.uid(), new Period(at, at), (old, next) -> new Period(old.first(), Instants.later(old.last(), at)));
    }

    boolean contains(PodObject pod, Instant now) {
        Period period = byUid.get(pod.uid());
        return period != null && isRecent(period.last(), now);
    }

    /** A pod that is approved over and over may go at any moment, so it never counts towards a majority. It delays others for one turn only. */
    PodState state(PodObject pod, Instant now) {
        Period period = byUid.get(pod.uid());
        PodState state = PodState.of(pod, period != null && isRecent(period.first(), now), now);
        return state.phase() == Phase.RUNNING && contains(pod, now)
                ? new PodState(Phase.OVERDUE, state.unreadySeconds())
                : state;
    }

    private static boolean isRecent(Instant approval, Instant now) {
        return now.isBefore(approval.plus(Turns.LENGTH));
    }
}
