package io.quorumwatch.fleet;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The result of rendezvous hashing for one cluster. When an agent joins or leaves, only its own share of the clusters moves.
 *
 * <p>Clusters of one mosaik universe have the same owners. Until an agent has joined its fleet, it watches every cluster.
 *
 * @param owners the agents that should watch the cluster
 * @param ranking all agents, owners first; the first merges opinions and notifies, and the others stand by in this order
 */
record Assignment(List<String> owners, List<String> ranking) {

    static final Assignment NONE = new Assignment(List.of(), List.of());

    /** Owners come from the best tier that has an agent, so a cluster is watched as long as any agent can do so. */
    private enum Tier {
        PINNED,
        AVAILABLE,
        UNAVAILABLE,
        NOT_CONFIGURED
    }

    private record Candidate(String name, Tier tier, long score) {}

    /** Assigns a cluster, given the live agents and the specs of those that have it configured. */
    static Assignment of(Map<String, AgentStatus> agents, SortedMap<String, ClusterSpec> specs, int replicas) {
        // If configurations differ, all agents must still pick the same one.
        ClusterSpec spec = specs.values().stream().findFirst().orElse(null);
        String group = spec == null ? "" : spec.group();
        List<Candidate> ranked = new ArrayList<>();
        agents.forEach((name, status) -> ranked.add(new Candidate(
                name, tier(name, status, specs.containsKey(name) ? spec : null), hash(group + "\n" + name))));
        ranked.sort(Comparator.comparing(Candidate::tier)
                .thenComparingLong(Candidate::score)
                .thenComparing(Candidate::name));
        return new Assignment(
                ranked.stream()
                        .filter(each -> each.tier() == ranked.get(0).tier() && each.tier() != Tier.NOT_CONFIGURED)
                        .limit(replicas)
                        .map(Candidate::name)
                        .toList(),
                ranked.stream().map(Candidate::name).toList());
    }

    private static Tier tier(String name, AgentStatus status, @Nullable ClusterSpec spec) {
        if (spec == null) {
            return Tier.NOT_CONFIGURED;
        }
        if (status.joining() || status.leaving()) {
            return Tier.UNAVAILABLE;
        }
        return spec.pinnedTo().contains(name) ? Tier.PINNED : Tier.AVAILABLE;
    }

    /** Whether the agent takes over when an owner fails. */
    boolean isSuccessor(String agent) {
        return ranking.indexOf(agent) == owners.size();
    }

    /** A well-mixed hash that is the same in every JVM. Changing it needs a new protocol version. */
    static long hash(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).getMostSignificantBits();
    }
}
