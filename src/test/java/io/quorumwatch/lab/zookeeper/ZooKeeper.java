package io.quorumwatch.lab.zookeeper;

import io.quorumwatch.lab.Cluster;
import io.quorumwatch.lab.CommonFaults;
import io.quorumwatch.lab.Fault;
import io.quorumwatch.lab.HealthRoute;
import io.quorumwatch.lab.Scenarios;
import io.quorumwatch.lab.SystemUnderTest;
import io.quorumwatch.lab.recovery.RecoveryDrill;
import io.quorumwatch.lab.testbed.Testbed;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** ZooKeeper 3.9 with the timeouts of its sample configuration. */
public final class ZooKeeper implements SystemUnderTest {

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
    public Optional<HealthRoute> healthRoute() {
        return Optional.of(new HealthRoute(Ensemble.ADMIN_PORT, "/commands/ruok"));
    }

    @Override
    public String versionCommand(Path server) {
        return "'%s' -cp '%s/*' org.apache.zookeeper.version.VersionInfoMain".formatted(Ensemble.JAVA, server);
    }

    @Override
    public List<Fault> faults() {
        Fault.Injector transfer = CommonFaults.each((cluster, leader) -> ((Ensemble) cluster).moveQuorumPort(leader));
        return Stream.concat(Scenarios.standard(transfer).stream(), Scenarios.further().stream())
                .toList();
    }

    @Override
    public List<RecoveryDrill> recoveries() {
        return List.of(RecoveryDrill.EMPTY_MAJORITY, RecoveryDrill.TWO_OF_FIVE);
    }

    @Override
    public Cluster create(Testbed testbed, List<Fault> faults) {
        return new Ensemble(jars, testbed, faults.get(0).kind().equals(Scenarios.LEADER_TRANSFER));
    }

    @Override
    public Set<String> acceptedCauses(String kind) {
        return Scenarios.acceptedCauses(kind);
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
