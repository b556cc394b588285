package io.quorumwatch.lab.drill;

import io.quorumwatch.bus.Action.Aspect;
import io.quorumwatch.lab.Cluster;
import io.quorumwatch.lab.CommonFaults;
import io.quorumwatch.lab.testbed.Host;
import io.quorumwatch.lab.testbed.Time;
import io.quorumwatch.lab.testbed.Undo;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/** The drills that apply to several systems. */
public final class CommonDrills {

    public static final Drill KILL_ALL = Drill.outage("kill-all", CommonDrills::kill);

    private CommonDrills() {}

    /** For a cluster of three that needs a majority, followed by the system's own. */
    public static List<Drill> ofMajority(Drill... own) {
        return Stream.concat(
                        Stream.of(
                                Drill.outage(
                                        "kill-majority", (cluster, members) -> kill(cluster, members.subList(0, 2))),
                                Drill.outage("freeze-majority", (cluster, members) -> freeze(members.subList(1, 3))),
                                Drill.outage(
                                        "isolate-all",
                                        (cluster, members) -> inject("isolate-all", cluster, members, Aspect.NETWORK))),
                        Stream.of(own))
                .toList();
    }

    /** One of the {@link CommonFaults}, with a single repair for all its targets. */
    public static List<Defect> inject(String kind, Cluster cluster, List<Host> targets, Aspect aspect) {
        return List.of(Defect.on(targets, CommonFaults.named(kind).injector().inject(cluster, targets), aspect));
    }

    public static List<Defect> kill(Cluster cluster, List<Host> members) {
        members.forEach(Host::kill);
        return members.stream()
                .map(member -> Defect.on(member, () -> CommonFaults.startIfStopped(cluster, member), Aspect.PROCESS))
                .toList();
    }

    public static List<Defect> freeze(List<Host> members) {
        return members.stream()
                .map(member ->
                        Defect.on(member, member.freeze(), Aspect.PROCESS).orCommand("resume-process"))
                .toList();
    }

    /** Whichever member leads crashes, and its service manager starts it again. Only the log of such a member says why. */
    public static List<Defect> crashEveryLeader(Cluster cluster, List<Host> members) {
        List<String> crashed = new CopyOnWriteArrayList<>();
        Undo crashing = Time.repeat(
                Duration.ofMillis(500),
                () -> cluster.leader().ifPresent(leader -> {
                    leader.kill();
                    crashed.add(leader.name());
                    Time.sleep(Duration.ofSeconds(2));
                    CommonFaults.startIfStopped(cluster, leader);
                }));
        return List.of(new Defect(crashed, Set.of(Aspect.LOG), "", crashing));
    }
}
