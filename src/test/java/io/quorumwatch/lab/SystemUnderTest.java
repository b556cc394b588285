package io.quorumwatch.lab;

import io.quorumwatch.lab.drill.CommonDrills;
import io.quorumwatch.lab.drill.Drill;
import io.quorumwatch.lab.recovery.RecoveryDrill;
import io.quorumwatch.lab.score.Expectations;
import io.quorumwatch.lab.testbed.Testbed;
import io.quorumwatch.lab.testbed.Undo;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** What the lab needs to know about one kind of cluster. */
public interface SystemUnderTest extends Expectations {

    /** The name of its profile. */
    String name();

    /** {@link Scenarios} or {@link CommonFaults}, and its own. */
    List<Fault> faults();

    /** The faults that make its API block, for {@link HarmLab}. */
    default List<Fault> blockingFaults() {
        return List.of(CommonFaults.named("isolate-all"), CommonFaults.named("stalled-disk-leader"));
    }

    /** Whether the agent leaves out some requests unless the testbed is secure. */
    default boolean needsCredentials() {
        return false;
    }

    /** Empty if {@link HarmLab} does not support the system. */
    default Optional<HealthRoute> healthRoute() {
        return Optional.empty();
    }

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

    default List<Drill> drills() {
        return CommonDrills.ofMajority();
    }

    /** Its clusters must be {@link io.quorumwatch.lab.recovery.Recoverable} if it has any. */
    default List<RecoveryDrill> recoveries() {
        return List.of();
    }

    default int drillMembers() {
        return 3;
    }

    /** Like {@link #create}, with the settings that the drill needs. */
    default Cluster createFor(Testbed testbed, Drill drill) {
        return create(testbed, List.of(Fault.of(drill.name(), Fault.Target.ALL, (cluster, targets) -> Undo.NOTHING)));
    }

    /** How many clusters can run at the same time. */
    default int maxClusters() {
        return Testbed.MAX_CLUSTERS;
    }
}
