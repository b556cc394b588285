package io.quorumwatch.state.picture;

import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.state.link.Link;
import io.quorumwatch.state.link.Partitions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Compares the link reports of members that are in their group, each only as far as it is recent enough to know of the other. */
final class JoinedLinks {

    /** What a report that shows no link to a peer is worth. */
    private enum Validity {
        VALID,
        /** The peer has joined since, or disagrees while the member keeps missing scrapes. The next report decides. */
        DOUBTFUL,
        /** The peer has reported since that the link is up. */
        OUTDATED
    }

    private final List<LinkEnd> ends;
    private final int groupSize;
    private final Duration interval;

    JoinedLinks(List<LinkEnd> ends, int groupSize, Duration interval) {
        this.ends = ends;
        this.groupSize = groupSize;
        this.interval = interval;
    }

    List<LinkEnd> ends() {
        return ends;
    }

    JoinedLinks among(Set<String> members) {
        return new JoinedLinks(
                ends.stream().filter(end -> members.contains(end.name())).toList(), groupSize, interval);
    }

    private Validity validity(LinkEnd end, LinkEnd peer) {
        if (end.report().precedes(peer.times().joinedAt(), interval)) {
            return Validity.DOUBTFUL;
        }
        LinkState link = end.to(peer);
        // A peer that only counts its links says nothing about one of them, unless it has them all.
        boolean disputed = link == LinkState.UNKNOWN
                ? peer.report().count() >= groupSize - 1
                : link == LinkState.DOWN && peer.to(end) == LinkState.UP;
        if (!disputed) {
            return Validity.VALID;
        }
        Instant restored = link == LinkState.DOWN
                ? peer.times().restoredAt().getOrDefault(end.name(), Instant.MIN)
                : peer.times().roseAt();
        if (end.report().askedAt().isBefore(restored)) {
            return Validity.OUTDATED;
        }
        return end.failures() > 1 && end.report().precedes(peer.report().askedAt(), interval)
                ? Validity.DOUBTFUL
                : Validity.VALID;
    }

    private boolean knows(LinkEnd end, LinkEnd peer) {
        return end.isOtherThan(peer) && validity(end, peer) == Validity.VALID;
    }

    LinkState between(LinkEnd one, LinkEnd other) {
        return latest(one, other).and(latest(other, one));
    }

    private LinkState latest(LinkEnd end, LinkEnd peer) {
        LinkState link = end.to(peer);
        return link == LinkState.DOWN && validity(end, peer) == Validity.OUTDATED ? LinkState.UNKNOWN : link;
    }

    private boolean isMissing(LinkEnd one, LinkEnd other) {
        return between(one, other) == LinkState.DOWN && knows(one, other) && knows(other, one);
    }

    /** Whether there are links, and each is named by one of its ends, so that counts are not needed. */
    boolean areAllNamed() {
        for (int i = 0; i < ends.size(); i++) {
            for (int j = i + 1; j < ends.size(); j++) {
                if (between(ends.get(i), ends.get(j)) == LinkState.UNKNOWN) {
                    return false;
                }
            }
        }
        return ends.size() > 1;
    }

    boolean awaitsScrape(LinkEnd end) {
        for (LinkEnd peer : ends) {
            LinkState link = end.to(peer);
            boolean lacks = link == LinkState.DOWN
                    || (link == LinkState.UNKNOWN && end.report().count() < ends.size() - 1);
            if (lacks && end.isOtherThan(peer) && validity(end, peer) == Validity.DOUBTFUL) {
                return true;
            }
        }
        return false;
    }

    /** How many of the peers that the member's report knows of match. */
    int peers(LinkEnd end, Predicate<LinkEnd> filter) {
        int count = 0;
        for (LinkEnd peer : ends) {
            count += filter.test(peer) && knows(end, peer) ? 1 : 0;
        }
        return count;
    }

    boolean namesAll(LinkEnd end) {
        return ends.size() > 1 && peers(end, peer -> end.to(peer) == LinkState.UNKNOWN) == 0;
    }

    double lacks(LinkEnd end, Predicate<String> filter) {
        return namesAll(end)
                ? peers(end, peer -> end.to(peer) == LinkState.DOWN && filter.test(peer.name()))
                : Math.max(
                        0,
                        peers(end, peer -> filter.test(peer.name()))
                                - end.report().count());
    }

    /** Whether no count is older than the latest change of another. */
    private boolean countsAreComparable() {
        Instant newest = ends.stream().map(end -> end.times().changedAt()).reduce(Instant.MIN, Instants::later);
        return ends.stream().noneMatch(end -> end.report().precedes(newest, interval));
    }

    List<Link> missing() {
        List<Link> missing = new ArrayList<>();
        for (int i = 0; i < ends.size(); i++) {
            for (int j = i + 1; j < ends.size(); j++) {
                if (isMissing(ends.get(i), ends.get(j))) {
                    missing.add(link(i, j));
                }
            }
        }
        if (!missing.isEmpty() || !countsAreComparable()) {
            return missing;
        }
        double[] lacks =
                ends.stream().mapToDouble(end -> lacks(end, peer -> true)).toArray();
        if (Arrays.stream(lacks).anyMatch(Double::isNaN) || Arrays.stream(lacks).sum() == 0) {
            return List.of();
        }
        return LackedLinks.of(
                        Arrays.stream(lacks).mapToInt(count -> (int) count).toArray())
                .stream()
                .map(pair -> link(pair.one(), pair.other()))
                .toList();
    }

    private Link link(int from, int to) {
        return new Link(ends.get(from).name(), ends.get(to).name());
    }

    List<Link> oneSided() {
        List<Link> links = new ArrayList<>();
        for (LinkEnd end : ends) {
            for (LinkEnd peer : ends) {
                if (peer.to(end) == LinkState.UP && isMissing(end, peer)) {
                    links.add(new Link(end.name(), peer.name()));
                }
            }
        }
        return links;
    }

    /** The connected groups, largest first, if {@link #areAllNamed}. */
    List<List<String>> components() {
        return Components.ofLinks(names(), (one, other) -> between(ends.get(one), ends.get(other)) == LinkState.UP);
    }

    /** Counts prove a split only if no link can lead to a member that is not seen. */
    Partitions partitions(boolean allSeen) {
        if (ends.stream().anyMatch(this::awaitsScrape)) {
            return Partitions.NONE;
        }
        if (areAllNamed()) {
            List<List<String>> components = components();
            return components.size() > 1 ? Partitions.of(components) : Partitions.NONE;
        }
        if (!allSeen
                || !countsAreComparable()
                || ends.stream().anyMatch(end -> Double.isNaN(end.report().count()))) {
            return Partitions.NONE;
        }
        return Components.ofCounts(
                names(),
                ends.stream().mapToInt(end -> (int) end.report().count()).toArray());
    }

    private List<String> names() {
        return ends.stream().map(LinkEnd::name).toList();
    }
}
