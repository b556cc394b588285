package io.quorumwatch.state.picture;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.picture.Presence.Witness;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What the links of the responding members prove about those that do not respond. A link outlasts its peer by up to the peer timeout. */
final class PeerWitnesses {

    private final ClusterState state;
    private final List<ObservedMember> group = new ArrayList<>();
    private final List<ObservedMember> joined = new ArrayList<>();

    /** The members that refuse connections and that no peer names as linked. */
    private final List<ObservedMember> refusing = new ArrayList<>();

    /** How many of those every peer counts among its links. */
    private final int counted;

    private final boolean missAnyone;

    /** Without any report, a large group is spared the comparison of every pair. */
    private final boolean anyReport;

    /** The members whose reports are left out. */
    private final Set<String> ignored;

    PeerWitnesses(ClusterState state, Set<String> ignored, Instant now) {
        this.state = state;
        this.ignored = ignored;
        for (ObservedMember member : state.members()) {
            if (state.membership().group().contains(member.name())) {
                group.add(member);
                if (member.reachable(now) && member.signals().isTrue(Signal.IN_GROUP) && isWitness(member)) {
                    joined.add(member);
                }
            }
        }
        anyReport = group.stream()
                .anyMatch(peer -> peer.reachable(now)
                        && (peer.signals().has(Signal.BONDS) || !peer.links().isEmpty()));
        group.stream()
                .filter(member -> anyReport && member.stopped() && !isNamedAsLinked(member))
                .forEach(refusing::add);
        counted = refusing.isEmpty() ? 0 : countRefusing();
        int expected = state.membership().size() - 1;
        missAnyone = group.stream().anyMatch(peer -> isWitness(peer) && peer.current(Signal.BONDS) < expected);
    }

    private boolean isWitness(ObservedMember peer) {
        return !ignored.contains(peer.name());
    }

    /** For a member whose scrapes fail; empty if its peers prove nothing. */
    Optional<Witness> about(ObservedMember member) {
        if (!anyReport || !state.membership().group().contains(member.name())) {
            return Optional.empty();
        }
        if (refusing.contains(member) && counted > 0) {
            return Optional.of(counted == refusing.size() ? Witness.PEERS_LINKED : Witness.PEERS_LINKED_TO_SOME);
        }
        PeerLinks links = linksTo(member);
        if ((!refusing.contains(member) && isNamedAsLinked(member))
                || (!member.stopped() && links.allKept() && isCountedByAll(member))) {
            return Optional.of(Witness.PEERS_LINKED);
        }
        // A cluster that needs no majority derives its links from the agent's own scrapes, so its peers are no second
        // witness.
        boolean lost = links.lost() > 0 && links.kept() + 1 < state.membership().majority();
        if (lost) {
            return Optional.of(Witness.PEERS_LOST);
        }
        return links.allKept() && !isCountedByAll(member) ? Optional.of(Witness.PEERS_LINKED_SO_FAR) : Optional.empty();
    }

    private PeerLinks linksTo(ObservedMember member) {
        List<LinkReport> reports = group.stream()
                .filter(peer -> !peer.equals(member))
                .map(peer -> peer.up() && isWitness(peer) ? LinkReport.of(state, peer.lastSuccess()) : LinkReport.NONE)
                .toList();
        return PeerLinks.of(member.name(), reports, state.membership().size());
    }

    /** How many members that refuse connections are linked, without its being known which. */
    int unidentified() {
        return counted < refusing.size() ? counted : 0;
    }

    /** Whether a responding member has fewer links than the group has peers. */
    boolean missAnyone() {
        return missAnyone;
    }

    private boolean isNamedAsLinked(ObservedMember member) {
        return joined.stream()
                .map(peer -> LinkReport.of(state, peer.lastSuccess()))
                .anyMatch(report -> outlasts(report, member) && report.to(member.name()) == LinkState.UP);
    }

    private boolean isCountedByAll(ObservedMember member) {
        return !joined.isEmpty()
                && joined.stream().allMatch(peer -> outlasts(LinkReport.of(state, peer.lastSuccess()), member));
    }

    /** Whether the report was made after a link to the member would have timed out. */
    private boolean outlasts(LinkReport report, ObservedMember member) {
        Instant failing = member.failingSince();
        return failing != null && !report.askedAt().isBefore(failing.plus(LinkGraph.lossShowsWithin(state.plan())));
    }

    private int countRefusing() {
        // Peers cannot name a member that has never responded, so only their counts can show it.
        boolean nameless = refusing.stream().allMatch(member -> member.lastSuccess() == null);
        int otherPeers = Math.max(state.membership().size(), group.size()) - refusing.size() - 1;
        int surplus = joined.isEmpty() ? 0 : refusing.size();
        for (ObservedMember peer : joined) {
            LinkReport report = LinkReport.of(state, peer.lastSuccess());
            boolean usable = (nameless || !report.namesPeers())
                    && refusing.stream().allMatch(member -> outlasts(report, member));
            surplus = usable && report.count() > otherPeers ? Math.min(surplus, (int) report.count() - otherPeers) : 0;
        }
        return surplus;
    }
}
