package io.quorumwatch.lab.hashicorp;

import io.quorumwatch.bus.Action.Aspect;
import io.quorumwatch.lab.Cluster;
import io.quorumwatch.lab.CommonFaults;
import io.quorumwatch.lab.Fault;
import io.quorumwatch.lab.HealthRoute;
import io.quorumwatch.lab.Scenarios;
import io.quorumwatch.lab.SystemUnderTest;
import io.quorumwatch.lab.drill.CommonDrills;
import io.quorumwatch.lab.drill.Defect;
import io.quorumwatch.lab.drill.Drill;
import io.quorumwatch.lab.recovery.RecoveryDrill;
import io.quorumwatch.lab.testbed.Host;
import io.quorumwatch.lab.testbed.PeerCertificates;
import io.quorumwatch.lab.testbed.Testbed;
import io.quorumwatch.lab.testbed.Undo;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.regex.Pattern;

/** Vault with integrated storage and a Shamir seal. */
public final class Vault implements SystemUnderTest {

    private static final String AUDIT = "full-audit-volume";

    private static final Pattern RECORDED = Pattern.compile(
            "(# TYPE )?(process_(start|cpu|open|max_fds)|vault_(autopilot_|core_(active|unsealed|in_flight_requests|handle_request_count)|raft_(peers|apply |(leader_dispatchLog|rpc_appendEntries(_storeLogs)?)_(sum|count))|audit_(log_request_(sum|count|failure)|sink)|raft_storage_stats_(term|fsm)))");

    private final Path program;

    public Vault(Path program) {
        this.program = program;
    }

    @Override
    public String name() {
        return "vault";
    }

    @Override
    public boolean needsCredentials() {
        return true;
    }

    @Override
    public Optional<HealthRoute> healthRoute() {
        return Optional.of(new HealthRoute(VaultNodes.API_PORT, "/v1/sys/health"));
    }

    @Override
    public List<Fault> faults() {
        List<Fault> faults = new ArrayList<>(Scenarios.standard(each(VaultNodes::stepDown)));
        faults.add(Fault.of("sealed-standby", Fault.Target.FOLLOWER, each(VaultNodes::restartSealed)));
        faults.add(Fault.of("sealed-standbys", Fault.Target.FOLLOWER_MAJORITY, each(VaultNodes::restartSealed)));
        faults.add(Fault.of(AUDIT, Fault.Target.LEADER, each(VaultNodes::fillAuditVolume)));
        faults.addAll(Scenarios.further());
        return faults;
    }

    private static Fault.Injector each(BiFunction<VaultNodes, Host, Undo> fault) {
        return CommonFaults.each((cluster, host) -> fault.apply((VaultNodes) cluster, host));
    }

    @Override
    public List<Drill> drills() {
        return CommonDrills.ofMajority(
                Drill.outage("sealed-standbys", Vault::sealStandbys),
                Drill.outage("incomplete-chain", Vault::omitIntermediate));
    }

    @Override
    public List<RecoveryDrill> recoveries() {
        return List.of(
                RecoveryDrill.emptyReplacements("sealed-survivor", scene -> {
                    Undo unused = ((VaultNodes) scene.cluster())
                            .restartSealed(scene.members().get(2));
                }),
                RecoveryDrill.TWO_OF_FIVE);
    }

    @Override
    public Cluster create(Testbed testbed, List<Fault> faults) {
        List<String> kinds = faults.stream().map(Fault::kind).toList();
        // The agent's token is optional, so the lab tests both ways.
        boolean hasToken = testbed.isSecure()
                || Scenarios.further().stream().map(Fault::kind).anyMatch(kinds::contains);
        return new VaultNodes(program, testbed, kinds.contains(AUDIT), hasToken);
    }

    @Override
    public Set<String> acceptedCauses(String kind) {
        return switch (kind) {
            case "sealed-standby", "sealed-standbys" -> Set.of("node-sealed");
            case AUDIT -> Set.of("audit-failing");
            default -> Scenarios.acceptedCauses(kind);
        };
    }

    /** A standby waits up to 10 s for a heartbeat, the election may take as long, and the winner then has to load its state. */
    @Override
    public Duration election() {
        return Duration.ofSeconds(20);
    }

    @Override
    public boolean isRecorded(String line) {
        return RECORDED.matcher(line).lookingAt();
    }

    private static List<Defect> sealStandbys(Cluster cluster, List<Host> members) {
        return members.stream()
                .skip(1)
                .map(member -> Defect.on(member, ((VaultNodes) cluster).restartSealed(member))
                        .orCommand("unseal"))
                .toList();
    }

    /** Trusting the intermediate in the agent hides the outage, and helps no client. */
    private static List<Defect> omitIntermediate(Cluster cluster, List<Host> members) {
        PeerCertificates certificates = cluster.testbed().certificates();
        Undo complete = certificates.omitIntermediate(members);
        Undo reload = () -> members.forEach(cluster::reloadCertificates);
        reload.close();
        return List.of(
                Defect.on(members, Undo.all(List.of(complete, reload)), Aspect.CERTIFICATES),
                Defect.inDependency(Aspect.AGENT, certificates::trustIntermediate));
    }
}
