package io.quorumwatch.lab;

import io.quorumwatch.lab.testbed.Host;
import java.util.List;

/** A cluster whose membership the lab can change, in the way that the system's manual describes. */
public interface Resizable extends Cluster {

    /** Starts a new member, and returns when it votes. */
    void join(Host member, List<Host> current);

    /** Takes the member out of the cluster and stops it for good. */
    void retire(Host member, Host through);
}
