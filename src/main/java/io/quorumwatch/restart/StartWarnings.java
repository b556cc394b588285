package io.quorumwatch.restart;

import io.quorumwatch.catalogue.Topology;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.Membership;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.OutdatedNodes;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What must come before the start of a member. It includes the risks to data that the agent has no evidence to refuse or to rule out. */
record StartWarnings(ClusterState state, ObservedMember target, Instant now) {

    List<String> all() {
        return Stream.of(new StartPause(state, now).before(target.name()), unknownPosition(), unknownRemoval())
                .flatMap(Optional::stream)
                .toList();
    }

    Optional<String> unknownPosition() {
        return warning(
                new OutdatedNodes(state, now).cannotCompare(target.name()),
                "The agent cannot tell whether {member} has the latest writes, and it could be promoted without them."
                        + " Start the last {term:leader} first.");
    }

    private Optional<String> unknownRemoval() {
        return warning(
                mayBeDropped(),
                "The agent has never seen {member} in the member list. If a forced recovery dropped it, do not start it on its old data:"
                        + " the former voters could elect a {term:leader} that lacks the newer writes.");
    }

    /** Whether the cluster serves without the target and enough others to have been a majority, as it does after a forced recovery. */
    private boolean mayBeDropped() {
        Membership membership = state.membership();
        if (state.topology() == Topology.EXTERNAL || !state.service(now).serves()) {
            return false;
        }
        List<ObservedMember> unseen = state.members().stream()
                .filter(member -> !member.up() && membership.group().contains(member.name()))
                .filter(member -> !state.droppedVoters().wasListed(member.name()))
                .filter(member -> !membership.listed() || !membership.voters().contains(member.name()))
                .toList();
        int least = membership.listed() ? 2 : Math.max(2, membership.group().size() / 2 + 1);
        return membership.votes() > 0 && unseen.contains(target) && unseen.size() >= least;
    }

    private Optional<String> warning(boolean applies, String template) {
        return applies ? Optional.of(state.plan().text().render(template, target.name())) : Optional.empty();
    }
}
