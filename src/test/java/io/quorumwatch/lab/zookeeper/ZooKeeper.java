package io.quorumwatch.lab.zookeeper;

import io.quorumwatch.lab.Cluster;
import io.quorumwatch.lab.CommonFaults;
import io.quorumwatch.lab.Fault;
import io.quorumwatch.lab.Scenarios;
import io.quorumwatch.lab.SystemUnderTest;
import io.quorumwatch.lab.testbed.Host;
import io.quorumwatch.lab.testbed.Testbed;
import io.quorumwatch.lab.testbed.Undo;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** ZooKeeper 3.9 with the timeouts of its sample configuration. */
public final class ZooKeeper implements SystemUnderTest {

    private static final Set<String> OWN_FAULTS = Set.of("isolate-leader", "freeze-follower");

    private final Path jars;

    /** The directory of the server's jars is only needed to create clusters. */
    public ZooKeeper(Path jars) {
        this.jars = jars;
    }

    @Override
    public String name() {
        return "zookeeper";
    }

    @Override
    public String versionCommand(Path server) {
        return "'%s' -cp '%s/*' org.apache.zookeeper.version.VersionInfoMain".formatted(Ensemble.JAVA, server);
    }

    @Override
    public List<Fault> faults() {
        return Stream.concat(
                        Scenarios.standard(CommonFaults.each(ZooKeeper::restart)).stream(),
                        CommonFaults.all().stream().filter(fault -> OWN_FAULTS.contains(fault.kind())))
                .toList();
    }

    /** ZooKeeper has no command that transfers leadership, so operators restart the leader. */
    private static Undo restart(Cluster cluster, Host leader) {
        cluster.stop(leader);
        cluster.start(leader);
        return Undo.NOTHING;
    }

    @Override
    public Cluster create(Testbed testbed, List<Fault> faults) {
        return new Ensemble(jars, testbed);
    }

    @Override
    public Set<String> acceptedCauses(String kind) {
        return switch (kind) {
            case "isolate-leader" -> Set.of("network-partition");
            case "freeze-follower" -> Set.of("member-frozen");
            default -> Scenarios.acceptedCauses(kind);
        };
    }

    /** The followers give up on a silent leader after 10 s, and then elect another. */
    @Override
    public Duration election() {
        return Duration.ofSeconds(15);
    }

    @Override
    public boolean isRecorded(String line) {
        return true;
    }
}
