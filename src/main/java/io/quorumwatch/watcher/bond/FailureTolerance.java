package io.quorumwatch.watcher.bond;

import io.quorumwatch.bus.MemberStatus.Peer;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.Membership;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.picture.Picture;
import io.quorumwatch.state.picture.Presence;
import io.quorumwatch.state.picture.Quorum;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** How many more members may fail, whichever they are. It can be below the quorum's margin, which alone decides the warning. */
final class FailureTolerance {

    /** Above 0 on a leader that steps down if any other member stops. */
    private static final String NEEDS_EVERY_MEMBER = "needs-every-member";

    private FailureTolerance() {}

    static int of(ClusterState state, Quorum quorum, Instant now) {
        // Without its store, no member can take over from another.
        if (state.findings().storeDown()
                || state.plan().serviceNeeds().everyMember()
                || state.members().stream()
                        .anyMatch(member -> member.up() && member.signals().get(NEEDS_EVERY_MEMBER) > 0)) {
            return 0;
        }
        int margin = quorum.margin().tolerance();
        return state.plan().catalogue().has(Membership.CONFIGURED_LISTS)
                ? Math.min(margin, ofLeastFavourableList(state, state.picture(now)))
                : margin;
    }

    /** Each member counts its majority by its own list. As in the margin, a voter that the agent cannot see is no limit. */
    private static int ofLeastFavourableList(ClusterState state, Picture picture) {
        Set<String> lost = state.members().stream()
                .filter(member -> isLost(picture.presence(member.name())))
                .flatMap(member -> Stream.ofNullable(member.identity()))
                .collect(Collectors.toSet());
        return state.members().stream()
                .filter(ObservedMember::up)
                .flatMap(member -> Stream.ofNullable(member.status().members()))
                .map(list -> list.stream()
                        .filter(peer -> !peer.learner())
                        .map(Peer::id)
                        .toList())
                .filter(voters -> !voters.isEmpty())
                .mapToInt(voters -> spare(voters, lost))
                .min()
                .orElse(Integer.MAX_VALUE);
    }

    private static boolean isLost(Presence member) {
        return member.kind() == Presence.Kind.STOPPED || (member.responds() && !member.isJoined());
    }

    private static int spare(List<String> voters, Set<String> lost) {
        int left = (int) voters.stream().filter(id -> !lost.contains(id)).count();
        return Math.max(0, left - (voters.size() / 2 + 1));
    }
}
