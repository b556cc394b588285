package io.quorumwatch.lab.etcd;

import io.quorumwatch.bus.Action.Aspect;
import io.quorumwatch.lab.Cluster;
import io.quorumwatch.lab.CommonFaults;
import io.quorumwatch.lab.Fault;
import io.quorumwatch.lab.HealthRoute;
import io.quorumwatch.lab.Scenarios;
import io.quorumwatch.lab.SystemUnderTest;
import io.quorumwatch.lab.drill.CommonDrills;
import io.quorumwatch.lab.drill.Drill;
import io.quorumwatch.lab.recovery.RecoveryDrill;
import io.quorumwatch.lab.score.Scorer;
import io.quorumwatch.lab.testbed.Commands;
import io.quorumwatch.lab.testbed.Testbed;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** etcd 3.4 to 3.6. */
public final class Etcd implements SystemUnderTest {

    private static final Pattern CATCH_UP_FLAG = Pattern.compile("--(experimental-)?snapshot-catchup-entries");

    /** etcd's own families and those of the process, whether or not a rule reads them yet, but no internal histograms. */
    private static final Pattern RECORDED = Pattern.compile(
            "(# TYPE )?(process_|grpc_server_handled_total|etcd_(?!debugging_\\w+_(bucket|sum|count)\\b|debugging_\\w+ histogram"
                    + "|(disk_backend_(defrag|snapshot)|disk_wal_write|mvcc_hash|snap|server_(apply|range|request))\\w*_bucket))");

    private final Path program;

    /** The program is only needed to create clusters. */
    public Etcd(Path program) {
        this.program = program;
    }

    @Override
    public String name() {
        return "etcd";
    }

    @Override
    public boolean needsCredentials() {
        return true;
    }

    @Override
    public Optional<HealthRoute> healthRoute() {
        return Optional.of(new HealthRoute(EtcdMembers.CLIENT_PORT, "/health"));
    }

    @Override
    public List<Fault> faults() {
        return Stream.concat(CommonFaults.all().stream(), EtcdFaults.all().stream())
                .toList();
    }

    @Override
    public int seededTrials() {
        return 60;
    }

    @Override
    public List<Drill> drills() {
        return CommonDrills.ofMajority(
                Drill.outage(
                        "stalled-disks",
                        (cluster, members) ->
                                CommonDrills.inject("stalled-disk-leader", cluster, members, Aspect.DISK)),
                Drill.degradation(
                        "flapping-leader",
                        (cluster, members) ->
                                CommonDrills.inject("flapping-leader", cluster, members.subList(0, 1), Aspect.NETWORK)),
                Drill.degradation(
                        "lossy",
                        (cluster, members) ->
                                CommonDrills.inject("lossy", cluster, members.subList(1, 2), Aspect.NETWORK)));
    }

    @Override
    public List<RecoveryDrill> recoveries() {
        return EtcdRecoveries.all();
    }

    @Override
    public Cluster create(Testbed testbed, List<Fault> faults) {
        List<String> kinds = faults.stream().map(Fault::kind).toList();
        List<String> flags = new ArrayList<>();
        if (kinds.contains(EtcdFaults.SNAPSHOT)) {
            flags.add("--snapshot-count=20");
            Matcher flag = CATCH_UP_FLAG.matcher(Commands.output("'%s' --help", program));
            if (flag.find()) {
                flags.add(flag.group() + "=20");
            }
        }
        boolean peerTls = kinds.stream().anyMatch(kind -> kind.startsWith(EtcdFaults.CERTIFICATE));
        return new EtcdMembers(program, testbed, flags, peerTls);
    }

    @Override
    public Set<String> acceptedCauses(String kind) {
        return switch (kind) {
            case "kill-follower", "kill-leader", "kill-majority", "kill-all" -> Set.of("member-stopped");
            case "freeze-follower", "freeze-leader", "freeze-majority" -> Set.of("member-frozen");
            case "restart-leader" -> Set.of(Scorer.NO_INCIDENT, "member-restarted", "member-stopped");
            case "leader-transfer" -> Set.of(Scorer.NO_INCIDENT);
            case "crash-loop" -> Set.of("crash-loop", "member-restarted");
            case "isolate-follower", "isolate-leader", "isolate-all" -> Set.of("network-partition");
            case "bridge" -> Set.of("link-cut");
            case "one-way-inbound", "one-way-outbound" -> Set.of("link-one-way");
            case "flapping-follower", "flapping-leader", "flapping-host" -> Set.of("link-flapping");
            // Retransmissions make a lossy link slow, and their backoff interrupts it.
            case "lossy" -> Set.of(Scorer.NO_INCIDENT, "network-slow", "link-flapping");
            case "throttled" -> Set.of("network-slow");
            case "slow-disk-follower", "slow-disk-leader", "slow-disk-all" -> Set.of("disk-slow");
            case "stalled-disk-follower", "stalled-disk-leader" -> Set.of("disk-stalled");
            // etcd exits when a write fails, and exports nothing about free space.
            case "full-disk" -> Set.of("member-stopped", "crash-loop");
            case "nospace-alarm" -> Set.of("database-full");
            case "corrupt-alarm" -> Set.of("data-corrupted");
            case "unstarted-learner" -> Set.of(Scorer.NO_INCIDENT);
            case "unstarted-voter" -> Set.of("voter-not-started");
            case "exhausted-listener", "exhausted-listeners" -> Set.of("connections-failing");
            case "peer-certificate-expired", "peer-certificate-expired-restart", "peer-certificate-wrong-san" ->
                Set.of("peer-certificate-invalid");
            // Scrapes do not show why starts fail. The step of this cause tells lost data from other errors.
            case "wiped-member" -> Set.of("crash-loop");
            case "cluster-id-mismatch" -> Set.of("cluster-id-mismatch");
            case "snapshot-transfer" -> Set.of("snapshot-in-transfer");
            default -> Scenarios.acceptedCauses(kind);
        };
    }

    @Override
    public boolean isRecorded(String line) {
        // Most of a response is gRPC counters at zero. One of them stays, so that the family is always present.
        boolean idle = line.startsWith("grpc_") && line.endsWith(" 0") && !line.contains("\"OK\",grpc_method=\"Put\"");
        return !idle && !line.startsWith("# HELP") && RECORDED.matcher(line).lookingAt();
    }
}
