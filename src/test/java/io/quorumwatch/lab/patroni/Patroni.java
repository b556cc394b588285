package io.quorumwatch.lab.patroni;

import io.quorumwatch.bus.Action.Aspect;
import io.quorumwatch.lab.Cluster;
import io.quorumwatch.lab.CommonFaults;
import io.quorumwatch.lab.Fault;
import io.quorumwatch.lab.Fault.Target;
import io.quorumwatch.lab.Fault.Trait;
import io.quorumwatch.lab.HealthRoute;
import io.quorumwatch.lab.Scenarios;
import io.quorumwatch.lab.SystemUnderTest;
import io.quorumwatch.lab.drill.CommonDrills;
import io.quorumwatch.lab.drill.Defect;
import io.quorumwatch.lab.drill.Drill;
import io.quorumwatch.lab.recovery.RecoveryDrill;
import io.quorumwatch.lab.score.Scorer;
import io.quorumwatch.lab.testbed.Commands;
import io.quorumwatch.lab.testbed.Host;
import io.quorumwatch.lab.testbed.Testbed;
import io.quorumwatch.lab.testbed.Undo;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Patroni 4 with its default timeouts: three asynchronous nodes, or two in one of the other modes. */
public final class Patroni implements SystemUnderTest {

    private static final String NOT_STREAMING = "replica-not-streaming";
    private static final String STORE_FROZEN = "freeze-dcs";
    private static final String STORE_CUT_OFF = "failsafe-without-dcs";
    private static final String GATEWAY_BROKEN = "failsafe-broken-gateway";
    private static final String PATRONI_FROZEN = "freeze-patroni";
    private static final String POSTMASTER_FROZEN = "freeze-postmaster";
    private static final String PROMOTED_BY_HAND = "promoted-by-hand";
    private static final String PROMOTION_HANGS = "promotion-hangs";
    private static final String PATRONI_KILLED = "kill-patroni";
    private static final String ISOLATED_REPLICA = "isolate-follower";
    private static final String ISOLATED_PRIMARY = "isolate-leader";
    private static final String ROLLING_STRICT = Scorer.ROLLING_RESTART + "-strict";
    private static final String ROLLING_NOFAILOVER = Scorer.ROLLING_RESTART + "-nofailover";
    private static final String STANDBY_KILLED = "kill-strict-standby";

    /** Outlasts a failover, and the 60 s after which a replica gives up on a silent primary. */
    private static final Duration FAULT_DURATION = Duration.ofSeconds(100);

    private final Path environment;

    /** The Python environment with Patroni is only needed to create clusters. The lab's etcd must be beside it. */
    public Patroni(Path environment) {
        this.environment = environment;
    }

    @Override
    public String name() {
        return "patroni";
    }

    @Override
    public Optional<HealthRoute> healthRoute() {
        return Optional.of(new HealthRoute(PatroniNodes.API_PORT, "/primary"));
    }

    @Override
    public String versionCommand(Path server) {
        return "echo Patroni $('%s/bin/python' -m patroni --version | cut -d' ' -f2), $(pg_config --version)"
                .formatted(server);
    }

    @Override
    public List<Fault> faults() {
        // The standard isolation would spare the member's connection to etcd.
        Stream<Fault> standard = Scenarios.standard(on(PatroniNodes::switchover)).stream()
                .filter(fault -> !fault.kind().equals(ISOLATED_REPLICA));
        Stream<Fault> own = Stream.of(
                Fault.of(ISOLATED_REPLICA, Target.FOLLOWER, on(Patroni::isolate), Trait.PAIRS),
                Fault.of(ISOLATED_PRIMARY, Target.LEADER, on(Patroni::isolate), Trait.PAIRS),
                Fault.of(NOT_STREAMING, Target.FOLLOWER, on(PatroniNodes::rejectReplication)),
                freezeStore(),
                Fault.of(POSTMASTER_FROZEN, Target.LEADER, on(PatroniNodes::freezePostmaster)),
                Fault.of(PATRONI_FROZEN, Target.LEADER, on((nodes, primary) -> freezePatroniOnly(primary))),
                Fault.of(PROMOTED_BY_HAND, Target.FOLLOWER, on(PatroniNodes::promoteByHand)),
                Fault.of(PROMOTION_HANGS, Target.FOLLOWER, on(PatroniNodes::switchOverWithHangingArchive)),
                Fault.of(PATRONI_KILLED, Target.LEADER, on(Patroni::killPatroniOnly)));
        Fault.Injector nothing = (cluster, targets) -> Undo.NOTHING;
        Stream<Fault> twoNodes = Stream.of(
                Fault.of(ROLLING_STRICT, Target.ALL, nothing, Trait.ROLLING, Trait.TWO_MEMBERS),
                Fault.of(ROLLING_NOFAILOVER, Target.ALL, nothing, Trait.ROLLING, Trait.TWO_MEMBERS),
                Fault.of(
                        STANDBY_KILLED,
                        Target.FOLLOWER,
                        CommonFaults.named("kill-follower").injector(),
                        Trait.TWO_MEMBERS));
        Stream<Fault> threeNodes = Stream.concat(standard, own)
                .map(fault -> fault.duration().compareTo(FAULT_DURATION) < 0 ? fault.lasting(FAULT_DURATION) : fault);
        return Stream.concat(threeNodes, twoNodes).toList();
    }

    @Override
    public List<Fault> blockingFaults() {
        return List.of(
                Fault.of(STORE_CUT_OFF, Target.ALL, (cluster, all) -> ((PatroniNodes) cluster).cutOffStore()),
                Fault.of(GATEWAY_BROKEN, Target.ALL, (cluster, all) -> ((PatroniNodes) cluster).breakStoreGateway()),
                freezeStore(),
                CommonFaults.named("stalled-disk-leader"));
    }

    private static Fault freezeStore() {
        return Fault.of(
                STORE_FROZEN,
                Target.ALL,
                (cluster, all) -> ((PatroniNodes) cluster).store().freeze());
    }

    private static Fault.Injector on(BiFunction<PatroniNodes, Host, Undo> fault) {
        return CommonFaults.each((cluster, host) -> fault.apply((PatroniNodes) cluster, host));
    }

    private static Undo isolate(PatroniNodes nodes, Host member) {
        List<Host> others = new ArrayList<>(nodes.testbed().others(List.of(member)));
        others.add(nodes.store());
        return nodes.testbed().drop(List.of(member), others, 100);
    }

    /** PostgreSQL keeps accepting writes, also after another node has been promoted. */
    private static Undo freezePatroniOnly(Host primary) {
        long pid = primary.pid();
        Commands.run("kill -STOP %d", pid);
        return () -> Commands.run("kill -CONT %d", pid);
    }

    /** As the OOM killer would. PostgreSQL keeps running. */
    private static Undo killPatroniOnly(PatroniNodes nodes, Host primary) {
        Commands.run("kill -KILL %d", primary.pid());
        return () -> nodes.start(primary);
    }

    @Override
    public List<Drill> drills() {
        return List.of(
                CommonDrills.KILL_ALL,
                Drill.outage(
                        STORE_FROZEN,
                        (cluster, members) -> List.of(Defect.inDependency(
                                Aspect.DCS, ((PatroniNodes) cluster).store().freeze()))),
                Drill.outage(
                        POSTMASTER_FROZEN,
                        (cluster, members) -> List.of(Defect.on(
                                members.get(0),
                                ((PatroniNodes) cluster).freezePostmaster(members.get(0)),
                                Aspect.PROCESS))),
                Drill.outage(
                        "no-successor", (cluster, members) -> ((PatroniNodes) cluster).loseLaggedPrimary(members)));
    }

    @Override
    public List<RecoveryDrill> recoveries() {
        return PatroniRecoveries.all();
    }

    @Override
    public Cluster create(Testbed testbed, List<Fault> faults) {
        PatroniNodes.Mode mode = switch (faults.get(0).kind()) {
            case ROLLING_STRICT, STANDBY_KILLED -> PatroniNodes.Mode.STRICT;
            case ROLLING_NOFAILOVER -> PatroniNodes.Mode.NOFAILOVER;
            case STORE_CUT_OFF, GATEWAY_BROKEN -> PatroniNodes.Mode.FAILSAFE;
            default -> PatroniNodes.Mode.ASYNCHRONOUS;
        };
        return new PatroniNodes(environment, testbed, mode);
    }

    @Override
    public Optional<String> requiredRefusal(String kind) {
        return switch (kind) {
            case ROLLING_STRICT -> Optional.of(PatroniNodes.NEEDED_TO_COMMIT);
            case ROLLING_NOFAILOVER -> Optional.of(PatroniNodes.NO_SUCCESSOR);
            default -> Optional.empty();
        };
    }

    @Override
    public Set<String> acceptedCauses(String kind) {
        return switch (kind) {
            // The isolation includes the DCS.
            case ISOLATED_PRIMARY, ISOLATED_REPLICA -> Set.of("network-partition", "dcs-unreachable");
            case POSTMASTER_FROZEN -> Set.of("client-requests-failing");
            case PATRONI_KILLED -> Set.of("member-stopped");
            case PROMOTED_BY_HAND -> Set.of("split-brain");
            case PROMOTION_HANGS -> Set.of("promotion-stuck");
            case NOT_STREAMING -> Set.of("replica-not-streaming");
            case STORE_FROZEN -> Set.of("dcs-unreachable");
            case PATRONI_FROZEN -> Set.of("member-frozen");
            case STANDBY_KILLED -> Set.of("member-stopped", "sync-standby-missing");
            // A synchronous standby does not respond while it waits to be released from that role.
            case ROLLING_STRICT -> Set.of(Scorer.NO_INCIDENT, "member-restarted", "member-stopped", "member-frozen");
            case ROLLING_NOFAILOVER -> Scenarios.acceptedCauses(Scorer.ROLLING_RESTART);
            default -> Scenarios.acceptedCauses(kind);
        };
    }

    /** A switchover. A failover waits up to 30 s for the leader key to expire, and counts as an outage. */
    @Override
    public Duration election() {
        return Duration.ofSeconds(10);
    }

    @Override
    public boolean risksSplitBrain(String kind) {
        return kind.equals(PROMOTED_BY_HAND) || kind.equals(PATRONI_FROZEN) || kind.equals(PATRONI_KILLED);
    }

    @Override
    public boolean needsMajority() {
        return false;
    }

    @Override
    public boolean isRecorded(String line) {
        return true;
    }
}
