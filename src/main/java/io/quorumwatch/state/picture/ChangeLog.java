package io.quorumwatch.state.picture;

import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.link.Link;
import io.quorumwatch.state.picture.Change.Departed;
import io.quorumwatch.state.picture.Change.LeaderChanged;
import io.quorumwatch.state.picture.Change.LinkLost;
import io.quorumwatch.state.picture.Change.LinkRestored;
import io.quorumwatch.state.picture.Change.Restarted;
import io.quorumwatch.state.picture.Change.Returned;
import io.quorumwatch.state.picture.Presence.Witness;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Extends a picture's list of changes by comparing it with the next picture. */
final class ChangeLog {

    /** Each type has its own limit, so that a flapping link does not displace a failover. */
    static final int MAX_PER_TYPE = 32;

    private final Picture before;
    private final List<Change> changes;

    ChangeLog(Picture before) {
        this.before = before;
        changes = new ArrayList<>(before.changes());
    }

    Picture before() {
        return before;
    }

    void restarted(String member, Instant at) {
        add(new Restarted(member, at));
    }

    void compare(Presences presences, Duration staleAfter) {
        for (Presence member : presences.all()) {
            Instant departed = departure(before.presence(member.member()));
            Instant departs = departure(member);
            if (departed == null && departs != null) {
                // Peers can report the end of a member's links before its own scrape fails.
                changes.removeIf(change -> change instanceof LinkLost lost
                        && lost.link().ends().contains(member.member())
                        && lost.at().isAfter(departs.minus(staleAfter)));
                add(new Departed(member.member(), departs));
            } else if (departed != null && member.responds()) {
                add(new Returned(member.member(), departed, Objects.requireNonNull(member.since())));
            }
        }
    }

    /** A member that the agent has not scraped, or has never reached, has not departed. */
    private static @Nullable Instant departure(Presence member) {
        return member.failure() == null || member.has(Witness.NEVER_RESPONDED) ? null : member.since();
    }

    void compare(LinkGraph links, Instant now) {
        Set<Link> lost = new LinkedHashSet<>();
        for (Change change : changes) {
            if (change instanceof LinkLost loss) {
                lost.add(loss.link());
            } else if (change instanceof LinkRestored repair) {
                lost.remove(repair.link());
            }
        }
        for (Link link : links.missing()) {
            if (!lost.contains(link) && wasUp(link)) {
                add(new LinkLost(link, now));
            }
        }
        lost.stream()
                .filter(link -> links.between(link.from(), link.to()) == LinkState.UP)
                .forEach(link -> add(new LinkRestored(link, now)));
    }

    /** A link that a member has not made yet since it joined is not lost. Ends that only count their links show a loss one by one. */
    private boolean wasUp(Link link) {
        LinkGraph links = before.links();
        return links.downSince(link) == null
                && link.ends().stream().allMatch(end -> before.presence(end).isJoined())
                && (links.between(link.from(), link.to()) == LinkState.UP
                        || link.ends().stream()
                                .anyMatch(end -> links.previousReportOf(end).count()
                                        > links.reportOf(end).count()));
    }

    /** A leader that only has another name now, after a reload or at a second address, has not changed. */
    void compare(Leadership leadership, ClusterState state) {
        String from = before.leadership().last();
        String to = leadership.last();
        if (from == null || to == null || from.equals(to)) {
            return;
        }
        boolean renamed = state.member(from) == null
                ? !before.presence(to).claim().isFollower()
                : to.equals(state.membership().duplicates().get(from));
        if (!renamed) {
            add(new LeaderChanged(
                    from, to, Objects.requireNonNull(state.member(to)).leadsSince()));
        }
    }

    private void add(Change change) {
        List<Change> sameType = changes.stream()
                .filter(each -> each.getClass().equals(change.getClass()))
                .toList();
        if (sameType.size() >= MAX_PER_TYPE) {
            changes.remove(sameType.get(0));
        }
        changes.add(change);
        changes.sort(Comparator.comparing(Change::at));
    }

    List<Change> toList() {
        return changes.equals(before.changes()) ? before.changes() : List.copyOf(changes);
    }
}
