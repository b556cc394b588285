package io.quorumwatch.runtime;

import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.internal.HeapRoom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Applies {@code agent.max-members}, and keeps discovery from adding more members than the heap can hold.
 *
 * <p>Members that are already monitored keep their place. A cluster's new members are admitted together or not at all, because quorum
 * computed from a part of a cluster would be wrong.
 */
final class MemberLimit {

    private static final int MAX_NAMED_CLUSTERS = 5;

    private MemberLimit() {}

    /**
     * The outcome of applying the limit.
     *
     * @param config the configuration without the refused members
     * @param problem a description of what was refused, or null if everything fits
     */
    record Admission(AgentConfig config, @Nullable String problem) {}

    static Admission admit(AgentConfig wanted, Map<String, ClusterConfig> monitored, long heapBytes) {
        int limit = wanted.agent().maxMembers();
        if (wanted.memberCount() <= limit && !HeapRoom.isExhaustedBy(wanted.memberCount(), heapBytes)) {
            return new Admission(wanted, null);
        }
        int free = limit;
        List<ClusterConfig> admitted = new ArrayList<>();
        for (ClusterConfig cluster : wanted.clusters()) {
            List<MemberConfig> kept = retained(cluster, monitored.get(cluster.name()));
            // Monitored members stop fitting only when a reload lowers the limit.
            ClusterConfig reduced = cluster.withMembers(kept.size() <= free ? kept : List.of());
            admitted.add(reduced);
            free -= reduced.members().size();
        }
        // Configured members are never refused for the heap, so those that are still to come have their room first.
        int configured = IntStream.range(0, admitted.size())
                .filter(i -> wanted.clusters().get(i).discover() == null)
                .map(i -> wanted.clusters().get(i).members().size()
                        - admitted.get(i).members().size())
                .sum();
        List<String> refused = new ArrayList<>();
        String bound = "agent.max-members is " + limit;
        for (int i = 0; i < admitted.size(); i++) {
            ClusterConfig cluster = wanted.clusters().get(i);
            int added = cluster.members().size() - admitted.get(i).members().size();
            boolean discovered = cluster.discover() != null;
            configured -= discovered ? 0 : added;
            if (added > free) {
                refused.add(cluster.name());
            } else if (discovered
                    && added > 0
                    && HeapRoom.isExhaustedBy(Math.min(limit, limit - free + added + configured), heapBytes)) {
                refused.add(cluster.name());
                bound = "the heap is too small, and needs " + HeapRoom.options(Math.min(limit, wanted.memberCount()));
            } else {
                admitted.set(i, cluster);
                free -= added;
            }
        }
        AgentConfig config = wanted.withClusters(admitted);
        return new Admission(config, refused.isEmpty() ? null : bound + "; " + describe(wanted, config, refused));
    }

    /** A cluster that does not grow keeps its share, so that a replaced member is never refused. */
    private static List<MemberConfig> retained(ClusterConfig wanted, @Nullable ClusterConfig monitored) {
        if (monitored == null) {
            return List.of();
        }
        if (wanted.members().size() <= monitored.members().size()) {
            return wanted.members();
        }
        Set<String> names = monitored.members().stream().map(MemberConfig::name).collect(Collectors.toSet());
        return wanted.members().stream()
                .filter(member -> names.contains(member.name()))
                .toList();
    }

    private static String describe(AgentConfig wanted, AgentConfig admitted, List<String> refused) {
        int named = Math.min(refused.size(), MAX_NAMED_CLUSTERS);
        return "not monitoring "
                + (wanted.memberCount() - admitted.memberCount()) + " of " + wanted.memberCount() + " members, in "
                + String.join(", ", refused.subList(0, named))
                + (refused.size() > named ? " and " + (refused.size() - named) + " more" : "");
    }
}
