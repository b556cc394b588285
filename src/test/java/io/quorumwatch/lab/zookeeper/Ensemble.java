package io.quorumwatch.lab.zookeeper;

import io.quorumwatch.lab.Cluster;
import io.quorumwatch.lab.testbed.Host;
import io.quorumwatch.lab.testbed.Http;
import io.quorumwatch.lab.testbed.Testbed;
import java.net.InetSocketAddress;
import java.nio.file.Path;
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

    Ensemble(Path jars, Testbed testbed) {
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
        Path configuration = member.write("zoo.cfg", """
                tickTime=2000
                initLimit=10
                syncLimit=5
                dataDir=%s
                clientPort=%d
                %s""".formatted(dataDirectory, CLIENT_PORT, servers));
        member.start(List.of(
                JAVA.toString(),
                "-Xmx128m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:-UsePerfData",
                // The default of 64 MB for each log file would fill the member's disk.
                "-Dzookeeper.preAllocSize=1024",
                "-cp",
                jars + "/*",
                "org.apache.zookeeper.server.quorum.QuorumPeerMain",
                configuration.toString()));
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
