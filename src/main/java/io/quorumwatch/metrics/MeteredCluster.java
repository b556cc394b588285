package io.quorumwatch.metrics;

import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import java.time.Duration;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What the metrics must know of a cluster before its first message: it bounds the labels, and counters of these conditions start at 0.
 *
 * @param name the cluster's name
 * @param members the names of its members
 * @param electoralRoles the roles whose members lead or follow
 * @param readingsLast how long a reading stands for the member when no other follows
 * @param conditions the keys of the conditions that are judged for it
 */
public record MeteredCluster(
        String name, Set<String> members, Set<String> electoralRoles, Duration readingsLast, Set<String> conditions) {

    public MeteredCluster {
        members = Set.copyOf(members);
        electoralRoles = Set.copyOf(electoralRoles);
        conditions = Set.copyOf(conditions);
    }

    /** A configured cluster. */
    public static MeteredCluster of(ClusterConfig cluster, Set<String> electoralRoles, Set<String> conditions) {
        return new MeteredCluster(
                cluster.name(),
                cluster.members().stream().map(MemberConfig::name).collect(Collectors.toSet()),
                electoralRoles,
                cluster.readingsLast(),
                conditions);
    }
}
