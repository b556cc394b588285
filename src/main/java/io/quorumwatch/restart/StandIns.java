package io.quorumwatch.restart;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.Limit;
import io.quorumwatch.catalogue.RestartPolicy;
import io.quorumwatch.catalogue.runbook.Behaviour;
import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.Providers;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;

/**
 * Where any one member is enough for service: the other members that the target's clients can use instead.
 *
 * <p>On interop, a scan is behind after half of {@code messages-unread-seconds}, or 30 s if that is longer. If the agent saw a node stop, its scan
 * is also behind while it trails by more than the time since the node's return. Another node is no stand-in either if its head is over
 * {@code head-age-seconds} older, or if it has {@link Behaviour#UNCHECKED_DATA} and the target has none.
 */
record StandIns(ClusterState state, ObservedMember target, Instant now) {

    /** Longer than a scan of messages trails a healthy node. */
    private static final double MIN_UNREAD_SECONDS = 30;

    /** A member whose shard is unknown may belong to the target's. */
    List<ObservedMember> all() {
        String shard = shardSignal();
        if (shard.isEmpty()) {
            List<ObservedMember> providers = new Providers(state, now).all();
            boolean interchangeable = state.plan().serviceNeeds().anyMember() && providers.contains(target);
            return interchangeable ? others(providers) : List.of();
        }
        return others(state.members()).stream()
                .filter(member -> !member.signals().has(shard) || sharesShard(member))
                .toList();
    }

    /** Those that are known to serve. */
    List<ObservedMember> serving() {
        Providers providers = new Providers(state, now);
        return all().stream()
                .filter(member -> providers.serves(member) && (shardSignal().isEmpty() || sharesShard(member)))
                .toList();
    }

    /** Whether messages are scanned through the target, and through none of those that serve, as when their calls for logs fail. */
    boolean areBehindInScanning() {
        List<ObservedMember> members = serving();
        double behind = Math.max(MIN_UNREAD_SECONDS, state.plan().limit(Limit.MESSAGES_UNREAD_SECONDS) / 2);
        return !members.isEmpty()
                && target.current(Signal.MESSAGES_UNREAD) <= behind
                && members.stream()
                        .allMatch(member -> member.current(Signal.MESSAGES_UNREAD) > behind
                                || (trailsItsReturn(member) && !trailsItsReturn(target)));
    }

    /** Those that serve, if each of them has a much older head than the target; otherwise none. */
    List<ObservedMember> withOldHeads() {
        return ifAll(this::hasOldHead);
    }

    /** Those that serve, if none is current and has had all blocks checked, as the target has; otherwise none. */
    List<ObservedMember> withUncheckedBlocks() {
        List<String> unchecked = Runbook.of(state.plan().catalogue()).keys(Behaviour.UNCHECKED_DATA);
        return ifAll(member -> hasOldHead(member)
                || unchecked.stream()
                        .anyMatch(signal -> member.signals().get(signal) > 0
                                && target.signals().get(signal) == 0));
    }

    private boolean hasOldHead(ObservedMember member) {
        return member.current(Signal.HEAD_AGE) - target.current(Signal.HEAD_AGE)
                > state.plan().limit(Limit.HEAD_AGE_SECONDS);
    }

    private List<ObservedMember> ifAll(Predicate<ObservedMember> fault) {
        List<ObservedMember> members = serving();
        return members.stream().allMatch(fault) ? members : List.of();
    }

    /** Whether its scan has read no new block since the member returned. It may never do so. */
    private static boolean trailsItsReturn(ObservedMember member) {
        MemberReading latest = member.lastSuccess();
        if (latest == null || member.connectivity().interruptions().isEmpty()) {
            return false;
        }
        Duration sinceReturn = Duration.between(member.lifecycle().reachableSince(), latest.answeredAt());
        return member.current(Signal.MESSAGES_UNREAD) > sinceReturn.toMillis() / 1e3;
    }

    private boolean sharesShard(ObservedMember member) {
        return member.signals().get(shardSignal()) == target.signals().get(shardSignal());
    }

    private List<ObservedMember> others(List<ObservedMember> members) {
        return members.stream().filter(member -> !member.equals(target)).toList();
    }

    private String shardSignal() {
        return RestartPolicy.of(state.plan().catalogue()).shard();
    }
}
