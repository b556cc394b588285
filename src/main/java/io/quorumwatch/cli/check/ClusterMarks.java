package io.quorumwatch.cli.check;

import io.quorumwatch.bus.MemberStatus;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a member shows of the cluster that it belongs to. Member names prove nothing, because the clusters of a host often share them.
 *
 * @param label the cluster's name or id
 * @param entries each id of its member list together with that member's address
 * @param ids the ids of all members that it knows of
 */
record ClusterMarks(@Nullable String label, Set<Map.Entry<String, String>> entries, Set<String> ids) {

    static ClusterMarks of(Observation observed) {
        MemberStatus status = observed.reading().status();
        String label = Stream.of(
                        observed.clusterName(),
                        status.clusterId(),
                        status.attributes().get("cluster"),
                        observed.reading().group())
                .flatMap(Stream::ofNullable)
                .findFirst()
                .orElse(null);
        Set<Map.Entry<String, String>> entries = observed.addresses().entrySet().stream()
                .flatMap(member -> member.getValue().stream()
                        // A server may list itself at the address that it binds to.
                        .filter(address -> !address.contains("0.0.0.0"))
                        .map(address -> Map.entry(member.getKey(), address)))
                .collect(Collectors.toSet());
        Set<String> ids = new HashSet<>(status.knownIds());
        observed.peers().forEach(peer -> ids.add(peer.id()));
        return new ClusterMarks(label, entries, ids);
    }

    /** Whether both belong to one cluster; empty if they do not show it. */
    Optional<Boolean> sameCluster(ClusterMarks other) {
        boolean labelled = label != null && other.label != null;
        if (label != null && other.label != null && !label.equals(other.label)) {
            return Optional.of(false);
        }
        // A standby cluster can have the name and id of its primary cluster.
        if (!entries.isEmpty() && !other.entries.isEmpty()) {
            return Optional.of(!Collections.disjoint(entries, other.entries));
        }
        if (labelled) {
            return Optional.of(true);
        }
        return ids.size() > 1 && other.ids.size() > 1
                ? Optional.of(!Collections.disjoint(ids, other.ids))
                : Optional.empty();
    }

    boolean isEmpty() {
        return label == null && entries.isEmpty() && ids.size() <= 1;
    }

    /** Sorts the members that show their cluster into clusters, in the order given. */
    static List<List<Observation>> clusters(List<Observation> observed) {
        List<List<Observation>> clusters = new ArrayList<>();
        for (Observation each : observed) {
            ClusterMarks marks = of(each);
            if (marks.isEmpty()) {
                continue;
            }
            clusters.stream()
                    .filter(cluster -> marks.compareWith(cluster).contains(true))
                    .findFirst()
                    .or(() -> clusters.stream()
                            .filter(cluster -> marks.compareWith(cluster).isEmpty())
                            .findFirst())
                    .ifPresentOrElse(cluster -> cluster.add(each), () -> clusters.add(new ArrayList<>(List.of(each))));
        }
        clusters.removeIf(ClusterMarks::isStray);
        return clusters;
    }

    /**
     * A member of a mosaik network derives its group from its own settings. If no other has that group, it is probably misconfigured, and a
     * cluster of its own would hide that.
     */
    private static boolean isStray(List<Observation> cluster) {
        return cluster.size() == 1 && cluster.get(0).reading().network() != null;
    }

    private List<Boolean> compareWith(List<Observation> cluster) {
        return cluster.stream()
                .flatMap(member -> sameCluster(of(member)).stream())
                .toList();
    }
}
