package io.quorumwatch.judge;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.picture.Picture;
import io.quorumwatch.state.picture.Presence;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The queries that rules make on the current {@link ClusterState}. It keeps no history of its own. */
public final class ClusterView {

    private final Map<String, MemberView> members = new LinkedHashMap<>();
    private List<MemberView> committee = List.of();
    private ClusterState state;

    /**
     * Internal.
     *
     * @hidden
     */
    public ClusterView(WatchPlan plan) {
        state = ClusterState.initial(plan);
        rebuild();
    }

    /**
     * Moves on to the next state.
     *
     * @hidden
     */
    public void show(ClusterState next) {
        boolean sameMembers = next.plan() == state.plan() && next.membership() == state.membership();
        state = next;
        if (sameMembers) {
            Iterator<ObservedMember> observed = next.members().iterator();
            members.values().forEach(view -> view.show(observed.next()));
        } else {
            rebuild();
        }
    }

    private void rebuild() {
        Map<String, MemberView> before = Map.copyOf(members);
        members.clear();
        for (ObservedMember member : state.members()) {
            MemberView known = before.get(member.name());
            MemberView view = known != null && known.isOf(member.config()) ? known : new MemberView(member);
            view.show(member);
            view.show(state.membership());
            members.put(member.name(), view);
        }
        committee = members.values().stream().filter(MemberView::inCommittee).toList();
    }

    /**
     * The state that this view shows.
     *
     * @hidden
     */
    public ClusterState state() {
        return state;
    }

    /**
     * Who is present, linked and leading, and whether there is a quorum.
     *
     * @hidden
     */
    public Picture picture(Instant now) {
        return state.picture(now);
    }

    public WatchPlan plan() {
        return state.plan();
    }

    private @Nullable MemberView viewOf(@Nullable ObservedMember member) {
        return member == null ? null : members.get(member.name());
    }

    /** All members, in the order of the configuration. */
    public Collection<MemberView> members() {
        return members.values();
    }

    /** The members of the committee, those included that merely learn, in the order of the configuration. */
    public List<MemberView> committee() {
        return committee;
    }

    /** The member of this name, or null when it is not configured. */
    public @Nullable MemberView member(String name) {
        return members.get(name);
    }

    /**
     * The member that somebody else's log names: by its name, or by the identity that its page shows while nobody has read its own log. Null
     * when it is none of ours.
     */
    public @Nullable MemberView named(String nameOrIdentity) {
        return viewOf(state.resolve(nameOrIdentity));
    }

    /** Counts the members of the committee that match. */
    public int count(Predicate<MemberView> which) {
        int count = 0;
        for (MemberView member : committee) {
            count += which.test(member) ? 1 : 0;
        }
        return count;
    }

    /** How many of the committee are seen with their group and say something of this. */
    public int telling(Signal signal, Instant now) {
        return count(member -> member.joined(now) && member.signals().has(signal));
    }

    /**
     * Members of the committee that are seen and lead, all at one time. A page that was read before another one began to lead tells
     * nothing of the time since: its member may have lost the lead to that one, or its host with it. One that is configured under two
     * names leads once.
     *
     * @hidden
     */
    public List<MemberView> leaders(Instant now) {
        List<MemberView> leaders = new ArrayList<>(2);
        picture(now).leadership().leaders().forEach(name -> leaders.add(members.get(name)));
        return leaders;
    }

    /** The one member that leads, or null when there is none, or another one's page may still say so. */
    public @Nullable MemberView singleLeader(Instant now) {
        return viewOf(state.soleLeader(now));
    }

    /**
     * Whether those who vote are in their majority seen, with their group or not.
     *
     * @hidden
     */
    public boolean majoritySeen(Instant now) {
        return picture(now).quorum().voters().areMajority(Presence::responds);
    }

    /**
     * Whether those of whom this is so have a majority of the votes.
     *
     * @hidden
     */
    public boolean isMajority(Predicate<MemberView> which) {
        return count(member -> !member.learns() && which.test(member))
                >= state.membership().majority();
    }

    /**
     * How many votes there are. Where the operator has said their number, learners may be left out of it already.
     *
     * @hidden
     */
    public int votes() {
        return state.membership().votes();
    }

    /**
     * How many members the committee has beside those that are configured; they are never looked at.
     *
     * @hidden
     */
    public int unnamed() {
        return Math.max(0, committeeSize() - committee.size());
    }

    /**
     * How many members the committee has: as the operator says, or else those that are configured and whoever else they have bonds to.
     *
     * @hidden
     */
    public int committeeSize() {
        return state.membership().size();
    }

    /** Whether every member has been looked at. */
    public boolean allLooked() {
        return state.allScraped();
    }

    /** Why nothing can be said about the committee as a whole, or null when something can. */
    public @Nullable UnknownReason blind(Instant now) {
        return picture(now).quorum().blindSpot();
    }

    /**
     * Why somebody of the committee may be anything, being neither seen nor known to be gone; null when nobody is.
     *
     * @hidden
     */
    public @Nullable UnknownReason hidden(Instant now) {
        if (picture(now).count(Presence::isSilent) == 0) {
            return null;
        }
        return allLooked() ? UnknownReason.MEMBER_UNSEEN : UnknownReason.NOT_LOOKED_YET;
    }

    /**
     * Whether those of the committee that we see have lost everybody that we do not see: none has a bond to them, or hears a leader who
     * may be among them. Then it is not we who are cut off, or not we alone.
     *
     * @hidden
     */
    public boolean peersLostTheUnseen(Instant now) {
        Picture picture = picture(now);
        return picture.links().haveLostTheUnseen(!picture.leadership().leaders().isEmpty());
    }

    /**
     * The next time at which something that was seen is not believed any more if no look comes; {@link Instant#MAX} for never.
     *
     * @hidden
     */
    public Instant nextStale(Instant now) {
        return state.nextExpiry(now);
    }
}
