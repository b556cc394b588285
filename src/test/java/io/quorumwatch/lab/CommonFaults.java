package io.quorumwatch.lab;

import static io.quorumwatch.lab.Fault.Target.ALL;
import static io.quorumwatch.lab.Fault.Target.FOLLOWER;
import static io.quorumwatch.lab.Fault.Target.FOLLOWER_MAJORITY;
import static io.quorumwatch.lab.Fault.Target.LEADER;
import static io.quorumwatch.lab.Fault.Target.LEADER_AND_FOLLOWER;
import static io.quorumwatch.lab.Fault.Target.MAJORITY;
import static io.quorumwatch.lab.Fault.Trait.BRIEF;
import static io.quorumwatch.lab.Fault.Trait.INTERMITTENT;
import static io.quorumwatch.lab.Fault.Trait.PAIRS;

import io.quorumwatch.lab.Fault.Injector;
import io.quorumwatch.lab.testbed.Host;
import io.quorumwatch.lab.testbed.Time;
import io.quorumwatch.lab.testbed.Undo;
import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;

/** Process, network and disk faults that apply to any system with a leader. */
public final class CommonFaults {

    private static final Duration FLAP_DOWN = Duration.ofSeconds(8);
    private static final Duration FLAP_PERIOD = Duration.ofSeconds(22);
    private static final Duration SLOW_SYNC = Duration.ofSeconds(3);
    private static final Duration STALLED_SYNC = Duration.ofMinutes(30);
    private static final Duration RESTART_DELAY = Duration.ofSeconds(5);
    private static final Duration SECOND = Duration.ofSeconds(1);

    private CommonFaults() {}

    public static List<Fault> all() {
        Injector kill = each(CommonFaults::kill);
        Injector freeze = each((cluster, host) -> host.freeze());
        Injector isolate = each(CommonFaults::isolate);
        Injector slowDisk = each((cluster, host) -> host.delaySync(SLOW_SYNC));
        Injector stalledDisk = each((cluster, host) -> host.delaySync(STALLED_SYNC));
        return List.of(
                Fault.of("kill-follower", FOLLOWER, kill, PAIRS),
                Fault.of("kill-leader", LEADER, kill, PAIRS),
                Fault.of("kill-majority", MAJORITY, kill),
                Fault.of("kill-all", ALL, kill),
                Fault.of("freeze-follower", FOLLOWER, freeze, PAIRS),
                Fault.of("freeze-leader", LEADER, freeze, PAIRS),
                Fault.of("freeze-majority", FOLLOWER_MAJORITY, freeze),
                Fault.of("restart-leader", LEADER, each(CommonFaults::restart), BRIEF),
                Fault.of("crash-loop", FOLLOWER, each(CommonFaults::crashLoop), INTERMITTENT),
                Fault.of("isolate-follower", FOLLOWER, isolate, PAIRS),
                Fault.of("isolate-leader", LEADER, isolate, PAIRS),
                Fault.of("isolate-all", ALL, isolate),
                Fault.of("bridge", LEADER_AND_FOLLOWER, CommonFaults::bridge),
                Fault.of("one-way-inbound", FOLLOWER, each(CommonFaults::blockInbound), PAIRS),
                Fault.of("one-way-outbound", FOLLOWER, each(CommonFaults::blockOutbound), PAIRS),
                Fault.of("flapping-follower", FOLLOWER, flapping(isolate), INTERMITTENT, PAIRS),
                Fault.of("flapping-leader", LEADER, flapping(isolate), INTERMITTENT),
                Fault.of("flapping-host", FOLLOWER, flapping(each(CommonFaults::unplug)), INTERMITTENT),
                Fault.of("lossy", FOLLOWER, each(CommonFaults::lossy), INTERMITTENT, PAIRS),
                Fault.of("throttled", FOLLOWER, each(CommonFaults::throttle), PAIRS),
                Fault.of("slow-disk-follower", FOLLOWER, slowDisk, PAIRS),
                Fault.of("slow-disk-leader", LEADER, slowDisk, PAIRS),
                Fault.of("slow-disk-all", ALL, slowDisk, INTERMITTENT),
                Fault.of("stalled-disk-follower", FOLLOWER, stalledDisk, PAIRS),
                Fault.of("stalled-disk-leader", LEADER, stalledDisk, PAIRS),
                Fault.of("full-disk", LEADER, each(CommonFaults::fillDisk)));
    }

    public static Fault named(String kind) {
        return all().stream()
                .filter(fault -> fault.kind().equals(kind))
                .findFirst()
                .orElseThrow();
    }

    /** Applies a fault to each target. */
    public static Injector each(BiFunction<Cluster, Host, Undo> fault) {
        return (cluster, targets) -> Undo.all(
                targets.stream().map(host -> fault.apply(cluster, host)).toList());
    }

    /** Starts the member whenever it has exited, as a service manager would. */
    public static Undo supervise(Cluster cluster, Host host) {
        return Time.repeat(RESTART_DELAY, () -> startIfStopped(cluster, host));
    }

    /** Writes through some member other than this one. */
    public static boolean writeElsewhere(Cluster cluster, Host avoided, int bytes) {
        Host through = cluster.leader()
                .filter(leader -> !leader.equals(avoided))
                .orElse(cluster.testbed().others(List.of(avoided)).get(0));
        return cluster.write(through, bytes);
    }

    public static synchronized void startIfStopped(Cluster cluster, Host host) {
        if (!host.isRunning()) {
            cluster.start(host);
        }
    }

    private static Undo kill(Cluster cluster, Host host) {
        host.kill();
        return () -> cluster.start(host);
    }

    private static Undo restart(Cluster cluster, Host host) {
        host.stop();
        cluster.start(host);
        return Undo.NOTHING;
    }

    private static Undo crashLoop(Cluster cluster, Host host) {
        return Time.repeat(Duration.ofSeconds(12), () -> {
            host.kill();
            Time.sleep(RESTART_DELAY);
            cluster.start(host);
        });
    }

    private static Undo isolate(Cluster cluster, Host host) {
        return cluster.testbed().drop(List.of(host), cluster.testbed().others(List.of(host)), 100);
    }

    private static Undo unplug(Cluster cluster, Host host) {
        return cluster.testbed().unplug(host);
    }

    private static Undo bridge(Cluster cluster, List<Host> ends) {
        return cluster.testbed().drop(ends.subList(0, 1), ends.subList(1, 2), 100);
    }

    private static Undo blockInbound(Cluster cluster, Host host) {
        return cluster.testbed().blockInbound(host, cluster.peerPort());
    }

    private static Undo blockOutbound(Cluster cluster, Host host) {
        return cluster.testbed().blockOutbound(host, cluster.peerPort());
    }

    private static Injector flapping(Injector fault) {
        return (cluster, targets) -> Time.repeat(FLAP_PERIOD, () -> {
            try (Undo unused = fault.inject(cluster, targets)) {
                Time.sleep(FLAP_DOWN);
            }
        });
    }

    /** With much more loss, TCP backs off until the link is simply cut. */
    private static Undo lossy(Cluster cluster, Host host) {
        return cluster.testbed().drop(List.of(host), cluster.testbed().others(List.of(host)), 20);
    }

    /** The cluster is given twice the load that the link can carry. */
    private static Undo throttle(Cluster cluster, Host host) {
        Undo limit = cluster.testbed().throttle(host, 128);
        return Undo.all(List.of(load(cluster, host, 32 << 10), limit));
    }

    /** The load makes the member need more space than it has preallocated. */
    private static Undo fillDisk(Cluster cluster, Host host) {
        Undo filler = host.fillDisk();
        Undo load = load(cluster, host, 64 << 10);
        return Undo.all(List.of(load, supervise(cluster, host), filler, () -> {
            host.kill();
            cluster.start(host);
        }));
    }

    private static Undo load(Cluster cluster, Host avoided, int bytesPerSecond) {
        return Time.repeat(SECOND, () -> {
            boolean unused = writeElsewhere(cluster, avoided, bytesPerSecond);
        });
    }
}
