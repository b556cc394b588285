package io.quorumwatch.lab.netsy;

import static io.quorumwatch.lab.Fault.Target.ALL;
import static io.quorumwatch.lab.Fault.Target.LEADER;

import io.quorumwatch.bus.Action.Aspect;
import io.quorumwatch.lab.Cluster;
import io.quorumwatch.lab.CommonFaults;
import io.quorumwatch.lab.Fault;
import io.quorumwatch.lab.Scenarios;
import io.quorumwatch.lab.SystemUnderTest;
import io.quorumwatch.lab.drill.CommonDrills;
import io.quorumwatch.lab.drill.Defect;
import io.quorumwatch.lab.drill.Drill;
import io.quorumwatch.lab.score.Scorer;
import io.quorumwatch.lab.testbed.Host;
import io.quorumwatch.lab.testbed.Testbed;
import io.quorumwatch.lab.testbed.Time;
import io.quorumwatch.lab.testbed.Undo;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Netsy on its development S3 server, which must be the file {@code dev-s3} beside the server. */
public final class Netsy implements SystemUnderTest {

    private static final Duration LASTING = Duration.ofSeconds(75);

    /** These run on the synchronous write path, and the others on the quorum path. */
    private static final Set<String> SYNCHRONOUS = Set.of("storage-slow", "storage-down", "full-disk");

    private static final String EXPIRED = "certificates-expired";

    private final Path server;

    public Netsy(Path server) {
        this.server = server;
    }

    @Override
    public String name() {
        return "netsy";
    }

    @Override
    public String versionCommand(Path file) {
        return "test -x '%2$s' || { echo 'name Netsy with --server, and put its dev-s3 beside it'; exit 1; }; '%1$s' --version"
                .formatted(file, file.resolveSibling("dev-s3"));
    }

    @Override
    public List<Fault> faults() {
        Fault.Injector fillDisk = CommonFaults.each((cluster, host) -> ((NetsyNodes) cluster).fillDisk(host));
        return List.of(
                Fault.of("restart-loop", ALL, whole(NetsyNodes::pauseWrites), Fault.Trait.ROLLING),
                Fault.of("storage-slow", ALL, whole(nodes -> nodes.storage().delay(Duration.ofSeconds(3))))
                        .lasting(LASTING),
                Fault.of("storage-down", ALL, whole(NetsyNodes::stopStorage)).lasting(LASTING),
                Fault.of("full-disk", LEADER, fillDisk).lasting(LASTING),
                Fault.of("full-disk-quorum", LEADER, fillDisk).lasting(LASTING),
                Fault.of("client-ports-closed", ALL, whole(NetsyNodes::closeClientPorts))
                        .lasting(LASTING),
                CommonFaults.named("kill-leader"),
                CommonFaults.named("freeze-follower"),
                Fault.of("healthy", ALL, whole(nodes -> Undo.NOTHING)));
    }

    private static Fault.Injector whole(Function<NetsyNodes, Undo> fault) {
        return (cluster, targets) -> fault.apply((NetsyNodes) cluster);
    }

    @Override
    public List<Drill> drills() {
        return List.of(
                supervised("kill-all", CommonDrills::kill),
                supervised(
                        "storage-down",
                        (nodes, members) -> List.of(Defect.inDependency(Aspect.STORAGE, nodes.stopStorage()))),
                supervised("storage-interrupted", (nodes, members) -> {
                    try (Undo unused = nodes.stopStorage()) {
                        Time.sleep(Duration.ofSeconds(30));
                    }
                    return List.of();
                }),
                supervised(
                        EXPIRED,
                        (nodes, members) -> List.of(Defect.on(members, nodes.awaitExpiry(), Aspect.CERTIFICATES))));
    }

    @Override
    public Cluster create(Testbed testbed, List<Fault> faults) {
        return new NetsyNodes(
                server, testbed, SYNCHRONOUS.contains(faults.get(0).kind()));
    }

    @Override
    public Set<String> acceptedCauses(String kind) {
        return switch (kind) {
            case "healthy" -> Set.of(Scorer.SILENT);
            case "restart-loop" ->
                Set.of(Scorer.NO_INCIDENT, "member-restarted", "member-stopped", "node-self-degraded");
            case "storage-slow" -> Set.of("sync-writes-late");
            case "storage-down" -> Set.of("object-storage-failing");
            case "full-disk", "full-disk-quorum" -> Set.of("disk-full");
            case "client-ports-closed" -> Set.of("client-requests-failing");
            default -> Scenarios.acceptedCauses(kind);
        };
    }

    @Override
    public Duration election() {
        return Duration.ofSeconds(15);
    }

    /** A Primary without Replicas writes to object storage. */
    @Override
    public boolean needsMajority() {
        return false;
    }

    @Override
    public boolean isRecorded(String line) {
        return (line.startsWith("netsy_") && !line.contains("_bucket{")) || line.startsWith("process_cpu");
    }

    private static Drill supervised(String name, BiFunction<NetsyNodes, List<Host>, List<Defect>> fault) {
        return Drill.outage(name, (cluster, members) -> {
            NetsyNodes nodes = (NetsyNodes) cluster;
            nodes.supervise();
            return fault.apply(nodes, members);
        });
    }

    @Override
    public Cluster createFor(Testbed testbed, Drill drill) {
        NetsyNodes nodes = new NetsyNodes(server, testbed, true);
        if (drill.name().equals(EXPIRED)) {
            nodes.useCertificatesValidFor(Duration.ofSeconds(100));
        }
        return nodes;
    }
}
