package io.quorumwatch.restart;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.Providers;
import io.quorumwatch.state.Service;
import io.quorumwatch.state.member.Connectivity;
import io.quorumwatch.state.member.Serving;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the other members that are being restarted, so that repairs run one at a time even without a reservation. A restart is under way
 * from the stop of a failing member's process until the next one has joined its group.
 */
record RestartsUnderWay(ClusterState state, ObservedMember target, RestartQuorum quorum, Instant now) {

    /** A member that stays stopped for longer is down. One that takes longer to join may be unable to before the next repair. */
    static final Duration LIMIT = Duration.ofSeconds(30);

    List<String> members() {
        return Stream.concat(quorum.replicas().stream(), new Providers(state, now).all().stream())
                .filter(peer ->
                        !peer.equals(target) && !isCrashLooping(peer) && (isRestarting(peer) || mayBeElected(peer)))
                .map(ObservedMember::name)
                .distinct()
                .sorted()
                .toList();
    }

    /** Whether its process has ended soon after a start. Such restarts would hardly leave a turn for another member. */
    private boolean isCrashLooping(ObservedMember peer) {
        return quorum.fitness().startsWithin(peer, LIMIT) > (peer.up() ? 1 : 0);
    }

    private boolean isRestarting(ObservedMember peer) {
        Instant since = stageBeganAt(peer);
        if (since == null) {
            return false;
        }
        boolean canJoin = peer.up() && state.service(now).serves();
        // Two members that are both starting must not wait for each other.
        return now.isBefore(since.plus(LIMIT)) || (canJoin && !isOutsideGroup(target));
    }

    /** When the peer stopped or, if it runs again and has not joined yet, started. Null if it does neither. */
    private @Nullable Instant stageBeganAt(ObservedMember peer) {
        Connectivity connectivity = peer.connectivity();
        if (peer.up()) {
            return isOutsideGroup(peer) ? peer.lifecycle().startedAt() : null;
        }
        if (peer.lastSuccess() == null || isOutsideGroup(peer) || connectivity.respondedSinceRefusal()) {
            return null;
        }
        Instant stoppedAt = peer.stopped() ? connectivity.sameFailureSince() : connectivity.refusedAt();
        return stoppedAt != null && failedBefore(peer, stoppedAt) ? stoppedAt : null;
    }

    /** The stop of a member that served is no repair, but a fault that may need one at once. */
    private boolean failedBefore(ObservedMember peer, Instant stoppedAt) {
        Serving serving = state.serving(peer.name(), now);
        Service service = state.service(now);
        return peer.signals().isTrue(Signal.DEGRADED)
                || (serving.fails() && isWellBefore(serving.since(), stoppedAt))
                || (service.fails() && isWellBefore(service.since(), stoppedAt));
    }

    private boolean isWellBefore(@Nullable Instant time, Instant stoppedAt) {
        return time != null && time.plus(state.plan().staleAfter()).isBefore(stoppedAt);
    }

    private static boolean isOutsideGroup(ObservedMember member) {
        return member.signals().isFalse(Signal.IN_GROUP);
    }

    /** The repair of a peer may be enough for an election, which the restart of the degraded elector would interrupt. */
    private boolean mayBeElected(ObservedMember peer) {
        Instant startedAt = peer.lifecycle().startedAt();
        return target.current(Signal.ELECTOR) > 0
                && target.current(Signal.DEGRADED) > 0
                && state.leaders(now).isEmpty()
                && peer.up()
                && startedAt != null
                && now.isBefore(startedAt.plus(
                        state.plan().periods().electionAllowance().multipliedBy(2)));
    }
}
