package io.quorumwatch.state;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.catalogue.SignalNames;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds a primary that the configuration lacks, where an external store holds the leader lock.
 *
 * <p>A held lock and streaming replicas do not show whose they are: replicas also stream from a demoted primary, and while a promotion hangs.
 * Only a completed promotion begins a higher timeline. A standby leader is never promoted, so there the lock's holder decides. The
 * primary is no voter, because it would then count as a member that may serve unseen.
 */
public record UnconfiguredPrimary(ClusterState cluster, Instant now) {

    /** The attribute with the name of the lock's holder, from a node list that can be a minute old. */
    private static final String HOLDER = "lock-holder";

    private static final String HOLDER_TIMELINE = "lock-holder-timeline";

    /** Whether the primary is known to be none of the configured members. One that does not respond can be ruled out only by its name. */
    public boolean isProven() {
        List<ObservedMember> replicas = replicas();
        return !replicas.isEmpty() && (allRespond() || replicas.stream().anyMatch(each -> holder(each) != null));
    }

    /** Its name; null if there is no such primary, or no node list shows it yet. */
    public @Nullable String name() {
        for (ObservedMember replica : replicas()) {
            String holder = holder(replica);
            if (holder != null) {
                return holder;
            }
        }
        return null;
    }

    /** Whether the member streams from a primary that is none of those that respond. */
    boolean isFollowedBy(ObservedMember member) {
        Signals signals = member.signals();
        return member.reachable(now)
                && signals.isTrue(SignalNames.STREAMING)
                && signals.isTrue(SignalNames.LOCKED)
                && (isOnNewTimeline(member) || followsStandbyLeader(member))
                && cluster.members().stream()
                        .filter(each -> each.reachable(now))
                        .map(ObservedMember::signals)
                        .allMatch(each -> each.get(SignalNames.HOLDS_LOCK) == 0 && !each.isTrue(Signal.LEADS));
    }

    private List<ObservedMember> replicas() {
        return cluster.members().stream().filter(this::isFollowedBy).toList();
    }

    /** An agent that has started since the promotion knows no earlier timeline, and relies on the node list. */
    private boolean isOnNewTimeline(ObservedMember replica) {
        double former = cluster.lastLeaderTerm();
        return Double.isNaN(former)
                ? isOnListedTimeline(replica) && holder(replica) != null
                : replica.signals().get(Signal.TERM) > former;
    }

    /** A node that does not respond, or has lost the store, may be the holder itself. Only the node list then rules that out. */
    private boolean followsStandbyLeader(ObservedMember replica) {
        return replica.signals().isTrue(SignalNames.STANDBY_CLUSTER)
                && (holder(replica) != null
                        || (allRespond()
                                && cluster.members().stream()
                                        .allMatch(each -> each.signals().isTrue(SignalNames.LOCKED))));
    }

    /** Patroni reports a node's own name from 3.2 on. Without those names, only the timeline shows that the list is recent enough. */
    private @Nullable String holder(ObservedMember replica) {
        String name = replica.status().attributes().get(HOLDER);
        if (name == null || cluster.resolve(name) != null) {
            return null;
        }
        boolean allNamed = cluster.members().stream().allMatch(each -> each.identity() != null);
        return allNamed || (allRespond() && isOnListedTimeline(replica)) ? name : null;
    }

    private static boolean isOnListedTimeline(ObservedMember replica) {
        return replica.signals().get(Signal.TERM) == replica.signals().get(HOLDER_TIMELINE);
    }

    private boolean allRespond() {
        return cluster.members().stream().allMatch(each -> each.reachable(now));
    }
}
