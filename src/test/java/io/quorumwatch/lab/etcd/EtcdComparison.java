package io.quorumwatch.lab.etcd;

import static io.quorumwatch.lab.Fault.Target.ALL;
import static io.quorumwatch.lab.Fault.Target.FOLLOWER;
import static io.quorumwatch.lab.Fault.Target.LEADER;

import io.quorumwatch.lab.CommonFaults;
import io.quorumwatch.lab.Fault;
import io.quorumwatch.lab.testbed.Host;
import io.quorumwatch.lab.testbed.Http;
import io.quorumwatch.lab.testbed.Time;
import io.quorumwatch.lab.testbed.Undo;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;

/** What the comparison with Prometheus needs of etcd beyond its faults. */
public final class EtcdComparison {

    /** The series that count the writes of the lab's client. etcd's JSON gateway passes each to its gRPC server. */
    public static final String WRITES = "grpc_server_handled_total{grpc_method='Put'}";

    private static final Duration RESTART = Duration.ofSeconds(3);
    private static final Duration REBOOT = Duration.ofSeconds(45);
    private static final Duration SETTLE = Duration.ofSeconds(5);

    /** Longer than etcd's own request timeout of 7 s. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private EtcdComparison() {}

    /**
     * Returns whether a write was confirmed within the lab's usual timeout, but waits for etcd's own error. etcd counts a request whose
     * client has hung up as {@code Canceled}, which is no failure to the mixin.
     */
    public static boolean write(Host member) {
        long deadline = Time.now() + Http.TIMEOUT.toMillis();
        Http.Response response =
                Http.send(member, EtcdMembers.CLIENT_PORT, PATIENCE, "POST /v3/kv/put", "{\"key\":\"aw==\"}");
        return response.ok() && Time.now() <= deadline;
    }

    /** The address that the agent scrapes too. */
    public static String target(Host member) {
        return member.address() + ":" + EtcdMembers.CLIENT_PORT;
    }

    /** Whether the line is of the latency histogram, which etcd exports only with {@code ETCD_METRICS=extensive}. */
    public static boolean isLatency(String line) {
        return line.startsWith("grpc_server_handling_seconds")
                || line.startsWith("# TYPE grpc_server_handling_seconds");
    }

    /** Routine jobs, in addition to the brief ones among etcd's faults. None is announced to the agent. */
    public static List<Fault> jobs() {
        return List.of(
                job("restart-follower", FOLLOWER, (etcd, member) -> restart(etcd, member, RESTART)),
                job("reboot-follower", FOLLOWER, (etcd, member) -> restart(etcd, member, REBOOT)),
                job("restart-in-turn", ALL, (etcd, member) -> restart(etcd, member, RESTART)),
                job("replace-follower", FOLLOWER, EtcdComparison::replace),
                job("compact", LEADER, EtcdComparison::compact),
                job("defragment", ALL, (etcd, member) -> etcd.call(member, "/v3/maintenance/defragment", "{}")),
                job("back-up", FOLLOWER, (etcd, member) -> etcd.call(member, "/v3/maintenance/snapshot", "{}")));
    }

    private static Fault job(String kind, Fault.Target target, BiConsumer<EtcdMembers, Host> step) {
        Fault.Injector inTurn = CommonFaults.each((cluster, member) -> {
            step.accept((EtcdMembers) cluster, member);
            Time.require(member.name() + " serves", Duration.ofMinutes(1), () -> cluster.write(member, 1));
            Time.sleep(SETTLE);
            return Undo.NOTHING;
        });
        return Fault.of(kind, target, inTurn, Fault.Trait.BRIEF);
    }

    private static void restart(EtcdMembers etcd, Host member, Duration downtime) {
        etcd.stop(member);
        Time.sleep(downtime);
        etcd.start(member);
    }

    private static void replace(EtcdMembers etcd, Host member) {
        List<Host> others = etcd.testbed().others(List.of(member));
        etcd.retire(member, others.get(0));
        member.wipeDisk();
        etcd.join(member, others);
    }

    private static void compact(EtcdMembers etcd, Host member) {
        String revision = etcd.call(member, "/v3/maintenance/status", "{}")
                .at("/header/revision")
                .asText();
        etcd.call(member, "/v3/kv/compaction", "{\"revision\":\"" + revision + "\",\"physical\":true}");
    }
}
