package io.quorumwatch.incident;

import io.quorumwatch.bus.MemberStatus;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.DroppedVoters;
import io.quorumwatch.state.ObservedMember;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** What the member ids in metrics show of a forced recovery, for an agent that cannot read the list that {@link DroppedVoters} needs. */
record FormerVoters(ClusterState state) {

    /** The members that the survivor has left behind by its restart as a new cluster, and that could elect a leader of their own. */
    Stream<String> droppedBy(String survivorName) {
        ObservedMember survivor = state.member(survivorName);
        if (survivor == null || !survivor.up() || !cannotBeListed(survivor.status())) {
            return Stream.empty();
        }
        return state.members().stream()
                .filter(member -> !member.up() && majorityHasListOf(member) && startedWithDataOf(survivor, member))
                .map(ObservedMember::name);
    }

    /** Whether a member other than these has peers again. Metrics show only their ids, so any of these may be among them. */
    boolean mayBeAddedAgain(Set<String> former) {
        return state.members().stream()
                .filter(member -> member.up() && !former.contains(member.name()))
                .map(ObservedMember::status)
                .anyMatch(status -> cannotBeListed(status) && status.knownIds().size() > 1);
    }

    /** After removals one at a time, each removed member has another list. */
    private boolean majorityHasListOf(ObservedMember member) {
        List<String> ids = member.status().knownIds();
        long holders = state.members().stream()
                .filter(each -> each.status().knownIds().equals(ids))
                .count();
        return ids.size() > 1 && holders > ids.size() / 2;
    }

    /** If the survivor began with less, the start of the others may be the repair. */
    private boolean startedWithDataOf(ObservedMember survivor, ObservedMember other) {
        return !state.ledger().wasEmptied(survivor.name())
                && state.ledger().firstRevision(survivor.name())
                        >= other.signals().get(Signal.REVISION);
    }

    private static boolean cannotBeListed(MemberStatus status) {
        return status.members() == null && status.probesUnavailable() != null;
    }
}
