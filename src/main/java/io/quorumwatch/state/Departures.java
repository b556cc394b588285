package io.quorumwatch.state;

import io.quorumwatch.catalogue.Topology;
import io.quorumwatch.config.discovery.Pod;
import io.quorumwatch.state.member.Serving;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The members that have left their cluster on purpose. Immutable.
 *
 * <p>Where members announce a graceful leave, only that counts, because such a system also removes failed members by itself. Elsewhere a
 * member has left on purpose if the member list drops it, and it alone, before it has failed.
 *
 * @param leftAt when each of them left
 */
public record Departures(Map<String, Instant> leftAt) {

    /** The signal by which a member reports that it is leaving its cluster on request. */
    public static final String LEAVING = "leaving";

    static final Departures NONE = new Departures(Map.of());

    /** A removed member stops serving at once, but the member list may be read only every 10 s. */
    private static final Duration LIST_DELAY = Duration.ofSeconds(15);

    /** Returns the departures after a reading, which led to this member and this membership. */
    Departures with(ClusterState before, ObservedMember scraped, Membership membership, Instant now) {
        boolean leaving = isLeaving(scraped);
        if (leftAt.isEmpty() && !leaving && membership.equals(before.membership())) {
            return this;
        }
        Map<String, Instant> next = new HashMap<>(leftAt);
        next.keySet().removeIf(name -> before.member(name) == null || failsToReturn(before, name, now));
        if (scraped.up() && !leaving && membership.voters().contains(scraped.name())) {
            next.remove(scraped.name());
        }
        for (ObservedMember member : before.members()) {
            boolean leaves = Double.isNaN(member.signals().get(LEAVING))
                    ? isDropped(member.name(), before.membership(), membership)
                    : leaving && member.name().equals(scraped.name()) && !isLeaving(member);
            if (leaves
                    && !hadFailed(before.serving(member.name(), now), now)
                    && before.topology() != Topology.EXTERNAL) {
                next.putIfAbsent(member.name(), now);
            }
        }
        // A graceful shutdown of the whole cluster looks like planned removals, and nobody plans for a single voter.
        long remaining = membership.votes()
                - next.keySet().stream().filter(membership.voters()::contains).count();
        return remaining > 1 ? new Departures(Map.copyOf(next)) : NONE;
    }

    /** Some charts remove a member whenever its pod stops. After an approved restart it was meant to rejoin, so a crash is a fault. */
    private static boolean failsToReturn(ClusterState state, String name, Instant now) {
        ObservedMember member = state.member(name);
        Pod pod = member == null ? null : member.config().pod();
        return pod != null
                && pod.state() == Pod.State.EXITED
                && !pod.terminating()
                && state.approvals().stream()
                        .anyMatch(each -> each.member().equals(name) && now.isBefore(each.until()));
    }

    private static boolean isLeaving(ObservedMember member) {
        return member.signals().get(LEAVING) == 1;
    }

    private static boolean isDropped(String member, Membership before, Membership after) {
        if (!before.listed() || !after.listed()) {
            return false;
        }
        if (!before.voters().contains(member)) {
            return after.removed().contains(member) && !before.removed().contains(member);
        }
        List<String> left = before.voters().stream()
                .filter(name -> !after.voters().contains(name))
                .toList();
        // In a swap, another voter takes its place in the same change.
        return left.equals(List.of(member)) && after.votes() >= before.votes() - 1;
    }

    private static boolean hadFailed(Serving serving, Instant now) {
        Instant since = serving.since();
        return !serving.serves() && (since == null || since.plus(LIST_DELAY).isBefore(now));
    }
}
