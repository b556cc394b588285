package io.quorumwatch.lab.drill;

import io.quorumwatch.lab.testbed.Host;

/** Numbered records in a cluster, which show whether acknowledged writes survive. */
public interface Records {

    /** Returns whether the cluster acknowledged the new record. */
    boolean create(Host member, int number);

    boolean exists(Host member, int number);
}
