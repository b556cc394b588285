package io.quorumwatch.watcher.lag;

import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.state.picture.LinkGraph;
import io.quorumwatch.state.picture.Picture;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Which members can follow the leader that we see. There may be another one that we do not see: whom one side of a partition follows,
 * the other side cannot, and a port that refuses us is no dead process while others still have a bond to it.
 */
final class Followers {

    private Followers() {}

    /**
     * Why there is not one leader to lay the log of the whole committee beside. The leader's conditions speak for that only while a
     * majority is seen; otherwise we cannot see, and that must not look like health.
     */
    static UnknownReason noLeader(Instant now, ClusterView view) {
        UnknownReason blind = view.blind(now);
        return blind == null ? UnknownReason.NO_SINGLE_LEADER : blind;
    }

    /** Why somebody may lead whom we do not see; null when nobody can. */
    static @Nullable UnknownReason hidden(Instant now, ClusterView view) {
        UnknownReason hidden = view.hidden(now);
        if (hidden != null) {
            return hidden;
        }
        return view.unnamed() > 0 || isLinkedToUnseen(view.picture(now)) ? UnknownReason.MEMBER_UNSEEN : null;
    }

    /** Even a link that may only be about to time out can still lead to another leader. */
    private static boolean isLinkedToUnseen(Picture picture) {
        return picture.count(member -> !member.responds() && picture.links().mayBeLinked(member.member())) > 0;
    }

    /**
     * Those whom the leader leads, as far as bonds tell. Where one end says that there is none, there is none; where fewer bonds are
     * counted than there are followers, some of them follow another one, and nobody knows which.
     */
    static List<MemberView> of(MemberView leader, Instant now, ClusterView view) {
        LinkGraph links = view.picture(now).links();
        List<MemberView> followers = view.committee().stream()
                .filter(member -> follows(member, leader, now) && !links.isReportedDown(member.name(), leader.name()))
                .toList();
        return links.reportOf(leader.name()).count() < followers.size() ? List.of() : followers;
    }

    /** Whether somebody hears a leader, but cannot hear this one. */
    static boolean hasStranger(MemberView leader, Instant now, ClusterView view) {
        return view.count(member -> follows(member, leader, now))
                > of(leader, now, view).size();
    }

    private static boolean follows(MemberView member, MemberView leader, Instant now) {
        return member != leader && member.joined(now);
    }

    static UnknownReason notJoined(MemberView member, Instant now) {
        if (!member.looked()) {
            return UnknownReason.NOT_LOOKED_YET;
        }
        return member.seen(now) ? UnknownReason.BOOTING : UnknownReason.MEMBER_UNSEEN;
    }
}
