package io.quorumwatch.state.host;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What runs on a machine that a caller has named.
 *
 * @param names the declared names and the members' addresses that lead to it, sorted
 * @param members those known to run there, sorted by cluster and name
 * @param candidates the other members that are not known to run elsewhere
 */
public record HostMatch(List<String> names, List<Placement> members, List<Placement> candidates) {

    /** The candidates of each cluster that has no member on the host, and cannot be ruled out. */
    public SortedMap<String, List<String>> unplaced() {
        SortedMap<String, List<String>> clusters = new TreeMap<>();
        candidates.forEach(each -> clusters.computeIfAbsent(each.cluster(), absent -> new ArrayList<>())
                .add(each.member()));
        members.forEach(each -> clusters.remove(each.cluster()));
        return clusters;
    }
}
