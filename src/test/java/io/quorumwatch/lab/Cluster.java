package io.quorumwatch.lab;

import io.quorumwatch.lab.testbed.Host;
import io.quorumwatch.lab.testbed.Testbed;
import java.util.Optional;

/** One cluster of the system under test. Members are stopped through their {@link Host}. */
public interface Cluster {

    Testbed testbed();

    /** Starts the member on whatever data it has, without waiting for it. */
    void start(Host member);

    /** Writes a value of this size through the member, over a new connection. Returns whether it was confirmed within 5 s. */
    boolean write(Host member, int bytes);

    Optional<Host> leader();

    int peerPort();

    /** The member's entry in the agent's configuration, as a YAML flow mapping. */
    String configuration(Host member);
}
