package io.quorumwatch.lab.zookeeper;

import io.quorumwatch.lab.Cluster;
import io.quorumwatch.lab.testbed.Host;
import io.quorumwatch.lab.testbed.Http;
import io.quorumwatch.lab.testbed.Testbed;
import io.quorumwatch.lab.testbed.Time;
import io.quorumwatch.lab.testbed.Undo;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** A ZooKeeper ensemble as a default installation runs it: with the AdminServer, and without a metrics provider. */
final class Ensemble implements Cluster {

    static final Path JAVA = Path.of(System.getProperty("java.home"), "bin", "java");

    private static final int CLIENT_PORT = 2181;
    private static final int QUORUM_PORT = 2888;
    private static final int ELECTION_PORT = 3888;
    private static final int ADMIN_PORT = 8080;

    private final Path jars;
    private final Testbed testbed;
    private final boolean reconfigurable;

    Ensemble(Path jars, Testbed testbed, boolean reconfigurable) {
        this.reconfigurable = reconfigurable;
        this.jars = jars;
        this.testbed = testbed;
    }

    @Override
    public Testbed testbed() {
        return testbed;
    }

    @Override
    public void start(Host member) {
        String servers = testbed.hosts().stream()
                .map(host -> "server.%d=%s:%d:%d\n".formatted(id(host), host.address(), QUORUM_PORT, ELECTION_PORT))
                .collect(Collectors.joining());
        Path dataDirectory = member.write("myid", id(member) + "\n").getParent();
        Path configuration =
                member.write("zoo.cfg", """
                tickTime=2000
                initLimit=10
                syncLimit=5
                dataDir=%s
                clientPort=%d
                reconfigEnabled=%b
                %s""".formatted(dataDirectory, CLIENT_PORT, reconfigurable, servers));
        member.start(List.of(
                JAVA.toString(),
                "-Xmx128m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:-UsePerfData",
                // The default of 64 MB for each log file would fill the member's disk.
                "-Dzookeeper.preAllocSize=1024",
                "-Dzookeeper.skipACL=" + (reconfigurable ? "yes" : "no"),
                "-cp",
                jars + "/*",
                "org.apache.zookeeper.server.quorum.QuorumPeerMain",
                configuration.toString()));
    }

    /** ZooKeeper has no command that transfers leadership, but a leader hands over when a reconfiguration changes its quorum port. */
    Undo moveQuorumPort(Host leader) {
        String server = "server.%d=%s:%d:%d;%d"
                .formatted(id(leader), leader.address(), QUORUM_PORT + 1, ELECTION_PORT, CLIENT_PORT);
        // The handover may close the connection before the reply.
        boolean unused = ZooKeeperClient.reconfigure(new InetSocketAddress(leader.address(), CLIENT_PORT), server);
        Time.require(
                "another server leads",
                Duration.ofSeconds(30),
                () -> leader().filter(next -> !next.equals(leader)).isPresent());
        return Undo.NOTHING;
    }

    private int id(Host member) {
        return testbed.hosts().indexOf(member) + 1;
    }

    @Override
    public boolean write(Host member, int bytes) {
        return ZooKeeperClient.setRoot(new InetSocketAddress(member.address(), CLIENT_PORT), new byte[bytes]);
    }

    @Override
    public Optional<Host> leader() {
        return testbed.hosts().stream()
                .filter(host -> Http.send(host, ADMIN_PORT, "GET /commands/leader", "")
                        .json()
                        .path("is_leader")
                        .asBoolean())
                .findFirst();
    }

    @Override
    public int peerPort() {
        return QUORUM_PORT;
    }

    @Override
    public String configuration(Host member) {
        return "{name: %s, metrics: 'http://%s:%d'}".formatted(member.name(), member.address(), ADMIN_PORT);
    }
}
