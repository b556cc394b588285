package io.quorumwatch.catalogue;

/**
 * The names of single systems' signals that several classes outside {@code profile} read. A name that one class reads is a constant of that
 * class. Internal.
 *
 * @hidden
 */
public final class SignalNames {

    /** The member serves without peers. It stays 1 only beside the rest of the cluster. */
    public static final String ALONE = "alone";

    /** The member's database has no room for the next write. */
    public static final String DATABASE_AT_QUOTA = "database-at-quota";

    /** The writes that have reached Raft on the leader. A counter, unless the member also reports {@link #WRITE_ATTEMPTS_PERIOD}. */
    public static final String WRITE_ATTEMPTS = "write-attempts";

    /** The start of the last finished period, which is then all that {@link #WRITE_ATTEMPTS} covers. */
    public static final String WRITE_ATTEMPTS_PERIOD = "write-attempts-period";

    /** Some member holds the leader lock in the external store. */
    public static final String LOCKED = "locked";

    /** The cluster replicates from another, so a change of its leader begins no term. */
    public static final String STANDBY_CLUSTER = "standby-cluster";

    /** The member itself holds that lock. */
    public static final String HOLDS_LOCK = "holds-lock";

    /** The member has a replication connection to its source. */
    public static final String STREAMING = "streaming";

    /** The member's manager runs, but cannot query its server. Only a check then shows whether that server runs. */
    public static final String STATE_UNKNOWN = "state-unknown";

    /** The member leads without data that the cluster had, by evidence that only its profile can read. */
    public static final String LACKS_DATA = "lacks-data";

    /** The epoch second, by the agent's clock, after which the leader last checked that a quorum follows it. */
    public static final String LEASE_CHECKED_AFTER = "lease-checked-after";

    /** The member has peers, but its metrics have nothing about Raft. */
    public static final String RAFT_METRICS_MISSING = "raft-metrics-missing";

    /** The member leads a cluster that replicates from another, so it accepts no writes. */
    public static final String STANDBY_LEADER = "standby-leader";

    /** True on a replica that may be delayed on purpose. */
    public static final String REPLAY_MAY_WAIT = "replay-may-wait";

    private SignalNames() {}

    /** The signal that accompanies a {@code mostly-failing} one, and stays 1 until attempts succeed again. */
    public static String lastFailed(String signal) {
        return signal + ".last-failed";
    }
}
