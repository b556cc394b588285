package io.quorumwatch.runtime;

import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Applies {@code agent.max-members}.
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

    static Admission admit(AgentConfig wanted, Map<String, ClusterConfig> monitored) {
        int limit = wanted.agent().maxMembers();
        if (wanted.memberCount() <= limit) {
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
        List<String> refused = new ArrayList<>();
        for (int i = 0; i < admitted.size(); i++) {
            ClusterConfig cluster = wanted.clusters().get(i);
            int added = cluster.members().size() - admitted.get(i).members().size();
            if (added <= free) {
                admitted.set(i, cluster);
                free -= added;
            } else {
                refused.add(cluster.name());
            }
        }
        AgentConfig config = wanted.withClusters(admitted);
        return new Admission(config, describe(wanted, config, refused));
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
        return "agent.max-members is " + wanted.agent().maxMembers() + "; not monitoring "
                + (wanted.memberCount() - admitted.memberCount()) + " of " + wanted.memberCount() + " members, in "
                + String.join(", ", refused.subList(0, named))
                + (refused.size() > named ? " and " + (refused.size() - named) + " more" : "");
    }
}
