package io.quorumwatch.fleet;

import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the agents that watch other servers under a cluster's name. They can join by mistake, with a copied configuration, and must not stand
 * in for this agent: nobody would watch its servers. Pure.
 */
final class Namesakes {

    private Namesakes() {}

    /**
     * Returns the agents to ignore for this cluster. If there are namesakes, that includes the agents that do not have the cluster configured,
     * because they may relay either incident.
     *
     * @param own null if this agent does not have the cluster configured; it then follows the first agent that has
     */
    static Set<String> among(SortedMap<String, ClusterEntry> peers, @Nullable ClusterSpec own) {
        ClusterSpec reference = own != null
                ? own
                : peers.values().stream()
                        .map(ClusterEntry::spec)
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElse(null);
        if (reference == null
                || peers.values().stream()
                        .noneMatch(peer -> peer.spec() != null && peer.spec().hasOtherServersThan(reference))) {
            return Set.of();
        }
        return peers.entrySet().stream()
                .filter(peer -> {
                    ClusterSpec spec = peer.getValue().spec();
                    return spec == null || spec.hasOtherServersThan(reference);
                })
                .map(Map.Entry::getKey)
                .collect(Collectors.toUnmodifiableSet());
    }
}
