package io.quorumwatch.state.link;

import io.quorumwatch.bus.MemberStatus;
import io.quorumwatch.state.ObservedMember;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The peers whose link heartbeats a member may lack, by their configured names. {@link MemberStatus} cannot grow, so this travels in its
 * attributes.
 *
 * @param silent the peers whose link carries neither heartbeats nor Raft messages
 * @param unassigned how many more peers it does not hear
 * @param suspects the watched peers that those may be
 */
public record UnheardPeers(List<String> silent, int unassigned, List<String> suspects) {

    public static final UnheardPeers NONE = new UnheardPeers(List.of(), 0, List.of());

    private static final String SILENT = "silent-links";
    private static final String UNASSIGNED = "unassigned-links";
    private static final String SUSPECTS = "suspect-links";
    private static final String SEPARATOR = "\n";

    /** As of the member's latest successful scrape. */
    public static UnheardPeers of(ObservedMember member) {
        Map<String, String> attributes = member.status().attributes();
        return new UnheardPeers(
                names(attributes, SILENT),
                Integer.parseInt(attributes.getOrDefault(UNASSIGNED, "0")),
                names(attributes, SUSPECTS));
    }

    public Map<String, String> attributes() {
        Map<String, String> attributes = new HashMap<>();
        if (!silent.isEmpty()) {
            attributes.put(SILENT, String.join(SEPARATOR, silent));
        }
        if (unassigned > 0) {
            attributes.put(UNASSIGNED, String.valueOf(unassigned));
        }
        if (!suspects.isEmpty()) {
            attributes.put(SUSPECTS, String.join(SEPARATOR, suspects));
        }
        return attributes;
    }

    private static List<String> names(Map<String, String> attributes, String key) {
        String names = attributes.get(key);
        return names == null ? List.of() : List.of(names.split(SEPARATOR));
    }
}
