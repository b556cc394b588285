package io.quorumwatch.catalogue;

import io.quorumwatch.bus.Signals;
import io.quorumwatch.bus.Word;
import java.util.stream.Stream;

/**
 * How the members of a system connect and elect.
 *
 * @hidden
 */
public enum Topology implements Word {
    /** Every member connects to every other, and reports those connections. */
    MESH,
    /** Followers connect to the leader only. Two members count as connected while both follow the same leader. */
    LEADER,
    /** As {@link #LEADER}, but another store elects the leader, so the members need no majority. */
    EXTERNAL;

    /** The signal by which the members of a {@link #LEADER} profile report that this cluster is {@link #EXTERNAL}. */
    public static final String ELECTED_EXTERNALLY = "elected-externally";

    /** The topology of one cluster, by its members' latest signals. One member that reports 0 outweighs the others. */
    public Topology of(Stream<Signals> members) {
        return this == LEADER
                        && members.mapToDouble(signals -> signals.get(ELECTED_EXTERNALLY))
                                        .filter(Double::isFinite)
                                        .min()
                                        .orElse(0)
                                == 1
                ? EXTERNAL
                : this;
    }

    /** How many of so many voters the cluster needs to serve. */
    public int quorumOf(int voters) {
        return this == EXTERNAL ? 1 : ClusterTerms.majorityOf(voters);
    }
}
