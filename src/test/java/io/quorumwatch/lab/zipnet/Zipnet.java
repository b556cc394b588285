package io.quorumwatch.lab.zipnet;

import io.quorumwatch.lab.Cluster;
import io.quorumwatch.lab.Fault;
import io.quorumwatch.lab.SystemUnderTest;
import io.quorumwatch.lab.drill.CommonDrills;
import io.quorumwatch.lab.drill.Drill;
import io.quorumwatch.lab.testbed.Testbed;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/** Three servers and an aggregator of the program {@code zipnet-sim}. It has only drills. */
public record Zipnet(Path program) implements SystemUnderTest {

    private static final String TICKET = "ticket-expired";

    @Override
    public String name() {
        return "zipnet";
    }

    @Override
    public List<Fault> faults() {
        return List.of();
    }

    @Override
    public List<Drill> drills() {
        return List.of(
                Drill.outage("kill-majority", (cluster, members) -> CommonDrills.kill(cluster, members.subList(0, 2))),
                Drill.outage(
                        "kill-aggregator", (cluster, members) -> CommonDrills.kill(cluster, members.subList(3, 4))),
                Drill.outage("freeze-follower", (cluster, members) -> CommonDrills.freeze(members.subList(1, 2))),
                Drill.outage(TICKET, (cluster, members) -> {
                    ((Committee) cluster).awaitTicketExpiry();
                    return List.of();
                }));
    }

    @Override
    public int drillMembers() {
        return Committee.SERVERS + 1;
    }

    /** The program has fixed ports on the loopback address. */
    @Override
    public int maxClusters() {
        return 1;
    }

    @Override
    public Cluster create(Testbed testbed, List<Fault> faults) {
        return new Committee(program, testbed, faults.get(0).kind().equals(TICKET));
    }

    @Override
    public Set<String> acceptedCauses(String kind) {
        return Set.of();
    }

    @Override
    public boolean isRecorded(String line) {
        return true;
    }
}
