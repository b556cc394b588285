package io.quorumwatch.catalogue;

import io.quorumwatch.bus.Word;

/** How the members of a system connect and elect. */
public enum Topology implements Word {
    /** Every member connects to every other, and reports those connections. */
    MESH,
    /** Followers connect to the leader only. Two members count as connected while both follow the same leader. */
    LEADER,
    /** As {@link #LEADER}, but another store elects the leader, so the members need no majority. */
    EXTERNAL;

    /** How many of so many voters the cluster needs to serve. */
    public int quorumOf(int voters) {
        return this == EXTERNAL ? 1 : ClusterTerms.majorityOf(voters);
    }
}
