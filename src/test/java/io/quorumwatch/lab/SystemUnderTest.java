package io.quorumwatch.lab;

import io.quorumwatch.lab.score.Expectations;
import io.quorumwatch.lab.testbed.Testbed;
import java.nio.file.Path;
import java.util.List;

/** What the lab needs to know about one kind of cluster. */
public interface SystemUnderTest extends Expectations {

    /** The name of its profile. */
    String name();

    /** {@link Scenarios} or {@link CommonFaults}, and its own. */
    List<Fault> faults();

    /** How many trials a run draws from the seed by default. With 0, it runs each fault once, in order, on three members. */
    default int seededTrials() {
        return 0;
    }

    /** A shell script that prints the server's version in its first line. */
    default String versionCommand(Path server) {
        return "'" + server + "' --version";
    }

    /** Prepares a cluster on these hosts, with the settings that the faults need. Starts no member. */
    Cluster create(Testbed testbed, List<Fault> faults);

    /** Whether a line of a metrics response belongs in a recording. */
    boolean isRecorded(String line);
}
