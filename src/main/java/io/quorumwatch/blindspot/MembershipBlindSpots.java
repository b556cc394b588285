package io.quorumwatch.blindspot;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.RestartPolicy;
import io.quorumwatch.catalogue.Topology;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.Membership;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.ReportedPeers;
import io.quorumwatch.state.picture.Presence;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Finds where the configured members differ from the cluster's real voters. */
final class MembershipBlindSpots {

    private static final List<String> CONDITIONS =
            List.of(Condition.MEMBER_DOWN.key(), Condition.QUORUM_LOST.key(), Condition.QUORUM_MARGIN.key());

    private MembershipBlindSpots() {}

    static List<BlindSpot> of(ClusterState state, Instant now) {
        String cluster = state.plan().watched();
        List<BlindSpot> spots = new ArrayList<>();
        for (ObservedMember member : state.members()) {
            if (member.loadBalanced()) {
                spots.add(new BlindSpot(
                        cluster,
                        member.name(),
                        CONDITIONS,
                        "its address leads to several members: the member id changes between scrapes",
                        "Configure each member with its own address instead of a load balancer."));
            }
        }
        Membership membership = state.membership();
        int unwatched = membership.votes() - membership.voters().size();
        Presence own = state.picture(now).ownMember();
        int unknown = ReportedPeers.unknownPeers(state);
        if (own != null) {
            spots.add(new BlindSpot(
                    cluster,
                    null,
                    CONDITIONS,
                    "the agent sees only " + own.member()
                            + ", so it approves no restart, and can miss a stuck leader and the lag of a follower",
                    "Let one agent watch all members, over HTTP or a clustered event bus."));
        } else if (unknown > 0) {
            spots.add(
                    new BlindSpot(
                            cluster,
                            null,
                            CONDITIONS,
                            "the leader has reported " + (unknown == 1 ? "a peer that is" : unknown + " peers that are")
                                    + " not watched, and restart advice counts each as a voter that is down",
                            "Add the missing members to the configuration. If they have no vote, add `voters` to the reply, or set the committee-size parameter."));
        } else if (unwatched > 0) {
            spots.add(
                    new BlindSpot(
                            cluster,
                            null,
                            CONDITIONS,
                            unwatched + " of " + membership.votes() + (unwatched == 1 ? " voters is" : " voters are")
                                    + " not watched",
                            "Compare the cluster's member list with the configuration. Add the missing members, and start any that are not running."));
        }
        if (!membership.listed()
                && !state.plan().saysCommitteeSize()
                && state.members().stream().anyMatch(member -> member.status().roleUncertain())) {
            spots.add(
                    new BlindSpot(
                            cluster,
                            null,
                            List.of(Condition.QUORUM_LOST.key(), Condition.QUORUM_MARGIN.key()),
                            "the metrics of this version can show a learner as a voter, so restarts are refused",
                            "Let the agent read the member list, or set the committee-size parameter to the number of voters and `role: learner` on each learner."));
        }
        if (state.members().stream().anyMatch(member -> member.current(Signal.MEMBERS_NEEDED) > 0)) {
            spots.add(
                    new BlindSpot(
                            cluster,
                            null,
                            List.of(Condition.QUORUM_LOST.key(), Condition.QUORUM_MARGIN.key()),
                            "the leader does not confirm that every configured voter votes",
                            "Give the agent a token that can read the member list, or set the committee-size parameter to the number of voters and `role: learner` on each non-voter."));
        }
        if (hasUncheckedAddresses(state)) {
            spots.add(new BlindSpot(
                    cluster,
                    null,
                    List.of(Condition.QUORUM_MARGIN.key()),
                    "without the member list, restart advice cannot see a voter that is listed at a loopback address and could not rejoin",
                    "Let the agent read the member list, or check the addresses in it before a restart."));
        }
        return spots;
    }

    /** Only under a leader, because the list may be unavailable without one whatever the agent is allowed to read. */
    private static boolean hasUncheckedAddresses(ClusterState state) {
        return !state.membership().listed()
                && state.membership().voters().size() > 1
                && state.topology() != Topology.EXTERNAL
                && state.members().stream().anyMatch(member -> member.current(Signal.LEADS) > 0)
                && !RestartPolicy.loopbackCorrection(state.plan().catalogue()).isEmpty();
    }
}
