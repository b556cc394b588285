package io.quorumwatch.state.picture;

import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.link.Link;
import io.quorumwatch.state.link.Partitions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The links within the consensus group. Immutable.
 *
 * <p>Where members name their peers, the graph is exact. Where they only count their links, it holds what the counts prove: a member with
 * {@code n} links is in a group of at least {@code n + 1}, and one with fewer links than joined peers lacks a link to one of them.
 */
public final class LinkGraph {

    /** No supported system drops a silent peer sooner. */
    public static final Duration SHORTEST_PEER_TIMEOUT = Duration.ofMillis(3900);

    /** mosaik drops a silent peer within 5.5 s, and etcd after 5 s. */
    public static final Duration USUAL_PEER_TIMEOUT = Duration.ofSeconds(6);

    private final Map<String, LinkEnd> ends = new HashMap<>();
    private final Set<String> configured;
    private final Set<String> stalled;
    private final JoinedLinks joined;
    private final int size;
    private final int unseen;
    private final boolean known;
    private final Map<Link, Instant> missing = new LinkedHashMap<>();

    LinkGraph(
            ClusterState state,
            Presences presences,
            Map<String, LinkTimes> times,
            @Nullable LinkGraph before,
            Instant now) {
        List<LinkEnd> inGroup = new ArrayList<>();
        int responding = 0;
        for (Presence presence : presences.group()) {
            String name = presence.member();
            LinkEnd end = LinkEnd.of(
                    state,
                    Objects.requireNonNull(state.member(name)),
                    presence,
                    times.getOrDefault(name, LinkTimes.NONE));
            ends.put(name, end);
            responding += presence.responds() ? 1 : 0;
            if (presence.isJoined()) {
                inGroup.add(end);
            }
        }
        configured = presences.names();
        stalled = presences.stalled();
        size = state.membership().size();
        joined = new JoinedLinks(inGroup, size, state.plan().terms().pollEvery());
        unseen = Math.max(0, size - responding - presences.absentAmong(presences.group()));
        known = inGroup.stream().anyMatch(end -> !Double.isNaN(end.report().count())) || joined.areAllNamed();
        for (Link link : known ? joined.missing() : List.<Link>of()) {
            missing.put(link, before == null ? now : before.missing.getOrDefault(link, now));
        }
    }

    /** How long members keep their link to a silent peer: the parameter {@code peer-timeout}, or else 6 s or two election timeouts. */
    public static Duration peerTimeout(WatchPlan plan) {
        Duration usual = Collections.max(
                List.of(USUAL_PEER_TIMEOUT, plan.terms().electionTimeout().multipliedBy(2)));
        return plan.cluster().parameters().duration("peer-timeout", usual);
    }

    /** How long it takes until the scrapes of all peers show that a member has fallen silent. */
    public static Duration lossShowsWithin(WatchPlan plan) {
        return peerTimeout(plan).plus(plan.terms().pollEvery().multipliedBy(2));
    }

    /** Whether the joined members report their links at all. */
    public boolean isKnown() {
        return known;
    }

    /** What the member said about its links in its latest successful scrape, however old. */
    public LinkReport reportOf(String member) {
        LinkEnd end = ends.get(member);
        return end == null ? LinkReport.NONE : end.report();
    }

    /** The report before {@link #reportOf}. */
    public LinkReport previousReportOf(String member) {
        LinkEnd end = ends.get(member);
        return end == null ? LinkReport.NONE : end.previous();
    }

    /** What the latest scrapes of the member's peers say about their links to it. A stalled peer is no witness. */
    public PeerLinks peersOf(String member) {
        List<LinkReport> reports = ends.values().stream()
                .filter(end -> !end.name().equals(member))
                .map(end -> end.failures() == 0 && !stalled.contains(end.name()) ? end.report() : LinkReport.NONE)
                .toList();
        return PeerLinks.of(member, reports, size);
    }

    /** How many links a running member can have: one to each peer that does not refuse connections. */
    public int possibleLinks() {
        int links = size - 1;
        for (LinkEnd end : ends.values()) {
            links -= end.presence().has(Presence.Witness.REFUSES) ? 1 : 0;
        }
        return links;
    }

    /** What one member said by name about its link to another, in its latest successful scrape. */
    public LinkState reported(String member, String peer) {
        return reportOf(member).namedLinkTo(peer);
    }

    /** The link between two members, by both ends if they are joined, and else by the one that is. */
    public LinkState between(String one, String other) {
        LinkEnd first = joinedEnd(one);
        LinkEnd second = joinedEnd(other);
        if (first == null || second == null) {
            return first != null
                    ? first.report().to(other)
                    : second != null ? second.report().to(one) : LinkState.UNKNOWN;
        }
        if (missing.containsKey(new Link(one, other)) || missing.containsKey(new Link(other, one))) {
            return LinkState.DOWN;
        }
        LinkState named = joined.between(first, second);
        if (named == LinkState.UNKNOWN) {
            boolean linkedToAll =
                    Math.min(first.report().count(), second.report().count()) >= size - 1;
            return linkedToAll ? LinkState.UP : LinkState.UNKNOWN;
        }
        // One end may be too old to know, since the link is not among the missing ones.
        return named == LinkState.UP ? named : LinkState.UNKNOWN;
    }

    /** Whether either end reported the link as down in its latest successful scrape, even if that is too old to prove it. */
    public boolean isReportedDown(String one, String other) {
        return denies(one, other) || denies(other, one);
    }

    private boolean denies(String member, String peer) {
        LinkReport report = reportOf(member);
        LinkEnd end = ends.get(peer);
        return report.to(peer) == LinkState.DOWN
                || (report.to(peer) == LinkState.UNKNOWN && report.namesPeers() && end != null && end.identified());
    }

    /** The links that are proven to be down between joined members, in configuration order. */
    public List<Link> missing() {
        return List.copyOf(missing.keySet());
    }

    /** The joined members that lack a link, even where counts do not show which. */
    public Set<String> lacking() {
        Set<String> members = new HashSet<>();
        missing.keySet().forEach(link -> members.addAll(link.ends()));
        joined.ends().stream()
                .map(LinkEnd::name)
                .filter(name -> known && lacks(name) > 0)
                .forEach(members::add);
        return members;
    }

    /** Whether one missing link cannot explain what the members lack. */
    public boolean lacksSeveral() {
        Set<String> members = lacking();
        return missing.size() > 1 || members.size() > 2 || members.stream().anyMatch(member -> lacks(member) > 1);
    }

    /** Since when one of {@link #missing()} has been down; null for any other link. */
    public @Nullable Instant downSince(Link link) {
        return missing.getOrDefault(link, missing.get(new Link(link.to(), link.from())));
    }

    /** The missing links that only {@link Link#from()} reports as down, while the other end reports them as up. */
    public List<Link> oneSided() {
        return missing.isEmpty() ? List.of() : joined.oneSided();
    }

    /** One of {@link #missing()} as each end that lacks it sees it. An end that reports the link as up does not lack it. */
    public List<Link> lackedAt(Link link) {
        List<Link> sides = List.of(link, new Link(link.to(), link.from()));
        List<Link> lacked = sides.stream()
                .filter(side -> reportOf(side.from()).to(side.to()) != LinkState.UP)
                .toList();
        return lacked.isEmpty() ? sides : lacked;
    }

    /** The groups of joined members that reach only each other, as far as a split is proven. */
    public Partitions partitions() {
        return known ? joined.partitions(unseen == 0) : Partitions.NONE;
    }

    /** The number of joined members. */
    public int joined() {
        return joined.ends().size();
    }

    /** How many links to joined peers the member lacks; NaN if it is not joined or does not say. */
    public double lacks(String member) {
        return lacks(member, peer -> true);
    }

    /** Like {@link #lacks(String)}, for these peers only. A member that only counts its links is assumed to lack the others first. */
    public double lacks(String member, Predicate<String> peers) {
        LinkEnd end = joinedEnd(member);
        return end == null ? Double.NaN : joined.lacks(end, peers);
    }

    /** Whether the member shows no link to a peer that its report is too old to know of. Its next scrape decides. */
    public boolean awaitsScrape(String member) {
        LinkEnd end = joinedEnd(member);
        return end != null && joined.awaitsScrape(end);
    }

    /** Whether some of the links that the member counts may lead to unseen members, so that it may lack as many to joined ones. */
    public boolean mayLackByCount(String member) {
        LinkEnd end = joinedEnd(member);
        return unseen > 0
                && end != null
                && !joined.namesAll(end)
                && joined.peers(end, peer -> true) > Math.max(0, end.report().count() - unseen);
    }

    /** Whether a joined member names a link to this one, or counts more links than it can have to the other joined members. */
    public boolean mayBeLinked(String member) {
        return joined.ends().stream().anyMatch(end -> {
            LinkState link = end.report().to(member);
            return link == LinkState.UP
                    || (link == LinkState.UNKNOWN && end.report().count() > joined() - 1);
        });
    }

    /** How many joined peers the member names as linked; 0 where it only counts its links. */
    public int linksToJoined(String member) {
        return (int) reportOf(member)
                .linkedPeers()
                .filter(peer -> joinedEnd(peer) != null)
                .count();
    }

    /** Whether every link of the member is named and leads to a joined peer. Leaders are heard over links, so it hears no unseen one. */
    boolean reachesOnlyJoined(String member) {
        return reportOf(member).count() <= linksToJoined(member);
    }

    /**
     * Whether the joined members have lost all others too: none has a link to them, or hears a leader that may be among them. The agent is
     * then not the only one that is cut off.
     */
    public boolean haveLostTheUnseen(boolean leaderSeen) {
        return joined() > 0
                && joined.ends().stream()
                        .allMatch(end -> end.report().count() <= joined() - 1
                                && (leaderSeen
                                        || !end.presence().claim().hearsLeader()
                                        || reachesOnlyJoined(end.name())));
    }

    /** The most voters that can be connected to each other, if so many of them are unseen. */
    int mostConnected(Set<String> voters, int unseenVoters) {
        JoinedLinks links = joined.among(voters);
        if (links.areAllNamed()) {
            long linkedUnseen = links.ends().stream()
                    .flatMap(end -> end.report().linkedPeers())
                    .filter(peer -> mayBeUnseenVoter(peer, voters))
                    .distinct()
                    .count();
            return links.components().get(0).size() + (int) Math.min(linkedUnseen, unseenVoters);
        }
        int running = links.ends().size() + unseenVoters;
        int most = 0;
        for (LinkEnd end : links.ends()) {
            double count = end.neverLinked() && links.ends().size() == 1
                    ? 0
                    : end.report().count();
            most = Math.max(most, Double.isNaN(count) ? running : Math.min((int) count + 1, running));
        }
        return most;
    }

    /** A voter that has never responded has no id yet, so a link to an unknown id may lead to it. */
    private boolean mayBeUnseenVoter(String peer, Set<String> voters) {
        LinkEnd end = ends.get(peer);
        return end == null
                ? !configured.contains(peer)
                : voters.contains(peer)
                        && !end.presence().responds()
                        && !end.presence().isAbsent();
    }

    private @Nullable LinkEnd joinedEnd(String member) {
        LinkEnd end = ends.get(member);
        return end != null && end.presence().isJoined() ? end : null;
    }
}
