package io.quorumwatch.lab;

import io.quorumwatch.lab.testbed.Testbed;
import java.util.List;
import java.util.Set;

/** What the lab needs to know about one kind of cluster. */
public interface SystemUnderTest {

    /** The name of its profile. */
    String name();

    /** {@link CommonFaults} and its own. */
    List<Fault> faults();

    /** Prepares a cluster on these hosts, with the settings that the faults need. Starts no member. */
    Cluster create(Testbed testbed, List<Fault> faults);

    /** The keys that are right as the first cause for this kind of fault. They follow from the fault, never from the agent's output. */
    Set<String> acceptedCauses(String kind);

    /** Whether a line of a metrics response belongs in a recording. */
    boolean isRecorded(String line);
}
