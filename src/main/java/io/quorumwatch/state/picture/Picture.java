package io.quorumwatch.state.picture;

import io.quorumwatch.catalogue.ServiceNeeds;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** What all witnesses together show of a cluster at one time. Immutable. */
public final class Picture {

    private final Presences presences;
    private final LinkGraph links;
    private final Quorum quorum;
    private final Leadership leadership;
    private final List<Change> changes;

    Picture(Presences presences, LinkGraph links, Quorum quorum, Leadership leadership, List<Change> changes) {
        this.presences = presences;
        this.links = links;
        this.quorum = quorum;
        this.leadership = leadership;
        this.changes = changes;
    }

    /** All members, in configuration order. */
    public List<Presence> members() {
        return presences.all();
    }

    /** The configured members of the consensus group, with or without a vote. */
    public List<Presence> group() {
        return presences.group();
    }

    /** How many members of the group match. */
    public int count(Predicate<Presence> filter) {
        int count = 0;
        for (Presence member : group()) {
            count += filter.test(member) ? 1 : 0;
        }
        return count;
    }

    /** How many joined members say whether they lead. */
    public int withKnownRole() {
        return count(member -> member.isJoined() && member.claim().reportsRole());
    }

    /** How many joined members do not, so that each of them may lead. */
    public int withUnknownRole() {
        return count(member -> member.isJoined() && !member.claim().reportsRole());
    }

    /** A name that is not configured is {@link Presence.Kind#UNKNOWN}. */
    public Presence presence(String member) {
        return presences.of(member);
    }

    /**
     * The only member in view, as when each JVM of a group embeds an agent; null if the agent is meant to see the group. Its report can
     * prove service, but a member that is cut off cannot tell whether the others serve without it.
     */
    public @Nullable Presence ownMember() {
        return presences.own();
    }

    public LinkGraph links() {
        return links;
    }

    public Quorum quorum() {
        return quorum;
    }

    /** Whether this member has a majority without the voters of these kinds. One that it is still linked to counts as there. */
    public boolean hasMajorityWithout(String member, Set<Presence.Kind> missing) {
        LinkReport report = links.reportOf(member);
        return quorum.keepsLease()
                || quorum.voters()
                        .haveMajorityWithout(
                                voter -> missing.contains(voter.kind()) && report.to(voter.member()) != LinkState.UP);
    }

    /** Whether this member reports too few links for a majority. */
    public boolean isInMinority(String member) {
        return !quorum.keepsLease()
                && links.reportOf(member).count() + 1 < quorum.voters().majority();
    }

    /** Whether these members, together with the voters that are not configured, are enough to serve. */
    public boolean couldServe(List<String> members, ServiceNeeds needs) {
        Voters voters = quorum.voters();
        int unwatched = voters.total() - voters.configured().size();
        return unwatched + members.size() >= (needs.quorum() ? voters.majority() : 1);
    }

    public Leadership leadership() {
        return leadership;
    }

    /** The latest changes, oldest first: at most {@value ChangeLog#MAX_PER_TYPE} of each type. */
    public List<Change> changes() {
        return changes;
    }

    /** Those of {@link #changes()} that happened at this time or later. */
    public List<Change> changesSince(Instant time) {
        return changes.stream().filter(change -> !change.at().isBefore(time)).toList();
    }
}
