package io.quorumwatch.fleet;

import java.util.Collections;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What other agents need to know about a cluster's configuration.
 *
 * @param group clusters of one group are assigned together
 * @param pinnedTo the preferred agents; empty for any
 * @param fingerprint equal on agents that evaluate the cluster alike
 * @param servers digests of the configured addresses and discovery sources; empty if they are unknown
 */
public record ClusterSpec(
        String group, Set<String> pinnedTo, boolean critical, String fingerprint, Set<String> servers) {

    /** Whether the two describe different clusters under one name, as after a configuration was copied to another site. */
    boolean hasOtherServersThan(ClusterSpec other) {
        return !servers.isEmpty() && !other.servers.isEmpty() && Collections.disjoint(servers, other.servers);
    }

    /** Compares the settings. The fingerprint includes the servers. */
    static boolean areAlike(@Nullable ClusterSpec one, @Nullable ClusterSpec other) {
        if (one == null || other == null) {
            return one == null && other == null;
        }
        return one.group.equals(other.group)
                && one.pinnedTo.equals(other.pinnedTo)
                && one.critical == other.critical
                && one.fingerprint.equals(other.fingerprint);
    }
}
