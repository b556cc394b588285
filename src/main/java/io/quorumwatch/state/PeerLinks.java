package io.quorumwatch.state;

import io.quorumwatch.bus.Signal;
import java.util.List;

/**
 * What a member's peers report about their links to it. A bare count of links is used only as far as it proves something, because a peer
 * may lack the link to another member.
 *
 * @param reporting the responding peers that report links
 * @param lost those that certainly have no link to the member
 * @param kept those that certainly have one
 */
public record PeerLinks(int reporting, int lost, int kept) {

    public static PeerLinks of(ClusterState state, ObservedMember member) {
        List<ObservedMember> peers = state.members().stream()
                .filter(peer -> !peer.name().equals(member.name())
                        && state.membership().group().contains(peer.name()))
                .toList();
        int expected = state.membership().size() - 1;
        long down = peers.stream().filter(peer -> !peer.up()).count();
        int reporting = 0;
        int lost = 0;
        int kept = 0;
        for (ObservedMember peer : peers) {
            double count = peer.current(Signal.BONDS);
            Boolean link = peer.currentLinkTo(member);
            reporting += link != null || !Double.isNaN(count) ? 1 : 0;
            lost += (link == null ? count < expected - down : !link) ? 1 : 0;
            kept += (link == null ? count >= expected : link) ? 1 : 0;
        }
        return new PeerLinks(reporting, lost, kept);
    }

    /** How many links a running member can have: one to each peer that is not known to have stopped. */
    static int possible(ClusterState state) {
        int links = state.membership().size() - 1;
        for (ObservedMember member : state.members()) {
            links -= member.stopped() && state.membership().group().contains(member.name()) ? 1 : 0;
        }
        return links;
    }

    public boolean allLost() {
        return lost > 0 && lost == reporting;
    }

    public boolean allKept() {
        return kept > 0 && kept == reporting;
    }
}
