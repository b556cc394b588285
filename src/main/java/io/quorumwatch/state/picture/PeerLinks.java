package io.quorumwatch.state.picture;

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

    /**
     * Counts the reports about a member of a group of this size.
     *
     * @param peers one report for each configured peer; {@link LinkReport#NONE} if its latest scrape failed
     */
    static PeerLinks of(String member, List<LinkReport> peers, int size) {
        long down = peers.stream().filter(LinkReport.NONE::equals).count();
        int reporting = 0;
        int lost = 0;
        int kept = 0;
        for (LinkReport peer : peers) {
            boolean named = peer.names(member);
            reporting += named || !Double.isNaN(peer.count()) ? 1 : 0;
            lost += (named ? peer.to(member) == LinkState.DOWN : peer.count() < size - 1 - down) ? 1 : 0;
            kept += (named ? peer.to(member) == LinkState.UP : peer.count() >= size - 1) ? 1 : 0;
        }
        return new PeerLinks(reporting, lost, kept);
    }

    public boolean allLost() {
        return lost > 0 && lost == reporting;
    }

    public boolean allKept() {
        return kept > 0 && kept == reporting;
    }
}
