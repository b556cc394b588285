package io.quorumwatch.lab.zookeeper;

import io.quorumwatch.lab.recovery.Recoverable;
import io.quorumwatch.lab.testbed.Commands;
import io.quorumwatch.lab.testbed.Host;
import io.quorumwatch.lab.testbed.Http;
import io.quorumwatch.lab.testbed.IdleConnections;
import io.quorumwatch.lab.testbed.PeerCertificates;
import io.quorumwatch.lab.testbed.Testbed;
import io.quorumwatch.lab.testbed.Time;
import io.quorumwatch.lab.testbed.Undo;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.net.SocketFactory;

/** A ZooKeeper ensemble as a default installation runs it: with the AdminServer, and without a metrics provider. */
final class Ensemble implements Recoverable {

    static final Path JAVA = Path.of(System.getProperty("java.home"), "bin", "java");

    private static final int CLIENT_PORT = 2181;
    private static final int QUORUM_PORT = 2888;
    private static final int ELECTION_PORT = 3888;
    static final int ADMIN_PORT = 8080;
    private static final int MAX_CLIENT_CONNECTIONS = 60;

    private final Path jars;
    private final Testbed testbed;
    private final boolean reconfigurable;
    private boolean separateLogs;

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
        member.write("myid", id(member) + "\n");
        start(member, true);
    }

    @Override
    public void separateLogs() {
        separateLogs = true;
    }

    private Path logDirectory(Host member) {
        return separateLogs ? member.disk().resolve("log") : member.disk();
    }

    @Override
    public Map<String, String> clients() {
        return Map.of();
    }

    @Override
    public Map<String, String> shell(Host member) {
        return Map.of(
                "DATA_DIR", member.disk().toString(),
                "CONFIG_FILE", member.disk().resolve("zoo.cfg").toString(),
                "LOG_DIR", logDirectory(member).toString(),
                "CURL_TLS",
                        "--cacert %1$s/ca.crt --cert %1$s/client.crt --key %1$s/client.key".formatted(testbed.files()));
    }

    @Override
    public void startForPlan(Host member, String printed) {
        // With separate logs, the plan must also work where an empty server may not vote by default.
        start(member, !separateLogs);
    }

    private void start(Host member, boolean autocreate) {
        String servers = testbed.hosts().stream()
                .map(host -> "server.%d=%s:%d:%d\n".formatted(id(host), host.address(), QUORUM_PORT, ELECTION_PORT))
                .collect(Collectors.joining());
        Path configuration = member.write("zoo.cfg", """
                tickTime=2000
                initLimit=10
                syncLimit=5
                dataDir=%s
                dataLogDir=%s
                %s
                reconfigEnabled=%b
                %s""".formatted(
                        member.disk(),
                        logDirectory(member),
                        testbed.isSecure() ? secure(member) : "clientPort=" + CLIENT_PORT,
                        reconfigurable,
                        servers));
        member.start(List.of(
                JAVA.toString(),
                "-Xmx128m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:-UsePerfData",
                // The default of 64 MB for each log file would fill the member's disk.
                "-Dzookeeper.preAllocSize=1024",
                "-Dzookeeper.db.autocreate=" + autocreate,
                "-Dzookeeper.skipACL=" + (reconfigurable ? "yes" : "no"),
                "-cp",
                jars + "/*",
                "org.apache.zookeeper.server.quorum.QuorumPeerMain",
                configuration.toString()));
    }

    /** Turns on mutual TLS on every port. The server reads its key store only when it starts. */
    private String secure(Host member) {
        PeerCertificates certificates = testbed.certificates();
        member.useTls(ADMIN_PORT, certificates);
        member.useTls(CLIENT_PORT, certificates);
        Path keyStore = testbed.files().resolve(member.name() + ".p12");
        Commands.run(
                "openssl pkcs12 -export -in %s -inkey %s -passout pass:laboratory -out %s",
                certificates.certificate(member), certificates.key(member), keyStore);
        String stores = """
                ssl.keyStore.location=%s
                ssl.keyStore.password=laboratory
                ssl.trustStore.location=%s
                ssl.trustStore.type=PEM
                ssl.hostnameVerification=false
                """.formatted(keyStore, certificates.authority());
        return stores + stores.replaceAll("(?m)^ssl", "ssl.quorum") + """
                secureClientPort=%d
                serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory
                sslQuorum=true
                admin.forceHttps=true
                admin.needClientAuth=true""".formatted(CLIENT_PORT);
    }

    @Override
    public List<String> settings() {
        return testbed.isSecure()
                ? List.of(
                        testbed.certificates().agentSetting(), "parameters: {secure-client-port: " + CLIENT_PORT + "}")
                : List.of();
    }

    /** A znode that the check created itself would also admit its client certificate, whatever the password. */
    @Override
    public String writeCheck() {
        InetSocketAddress server = new InetSocketAddress(testbed.hosts().get(0).address(), CLIENT_PORT);
        String digest = Commands.output("printf quorumwatch:laboratory | openssl sha1 -binary | openssl base64")
                .strip();
        Time.require(
                "the check's znode exists",
                Duration.ofMinutes(1),
                () -> ZooKeeperClient.createFor(sockets(), server, "/quorumwatch", "quorumwatch:" + digest));
        Path password = testbed.files().resolve("digest-password");
        Commands.run("printf laboratory >%s", password);
        return "{basic-auth: {username: quorumwatch, password-file: %s}}".formatted(password);
    }

    /** Changes the password. A missing file would block the shared agent's reloads. */
    @Override
    public Undo rejectWriteCheck() {

        Commands.run("cd %s; printf other >next; mv next digest-password", testbed.files());
        return () -> Commands.run("cd %s; printf laboratory >next; mv next digest-password", testbed.files());
    }

    @Override
    public Optional<Runnable> revocableSecret(Path files) {
        return Optional.of(() -> Commands.run("printf outdated >%s/digest-password", files));
    }

    @Override
    public Optional<String> connectionLimitSetting() {
        return Optional.of("maxClientCnxns");
    }

    @Override
    public Undo exhaustAgentConnections() {
        return IdleConnections.holdAfterHandshake(testbed.hosts(), CLIENT_PORT, MAX_CLIENT_CONNECTIONS);
    }

    @Override
    public Undo lockOutClients() {
        return Undo.all(testbed.hosts().stream()
                .map(host -> testbed.blockClients(host, CLIENT_PORT))
                .toList());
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
    public void initialize() {
        InetSocketAddress server = new InetSocketAddress(testbed.hosts().get(0).address(), CLIENT_PORT);
        Time.require("the lab's znode exists", Duration.ofMinutes(2), () -> ZooKeeperClient.create(sockets(), server));
    }

    @Override
    public boolean write(Host member, int bytes) {
        return ZooKeeperClient.set(sockets(), new InetSocketAddress(member.address(), CLIENT_PORT), new byte[bytes]);
    }

    private SocketFactory sockets() {
        return testbed.isSecure()
                ? testbed.certificates().clientContext().getSocketFactory()
                : SocketFactory.getDefault();
    }

    @Override
    public boolean create(Host member, int number) {
        return ZooKeeperClient.createRecord(sockets(), new InetSocketAddress(member.address(), CLIENT_PORT), number);
    }

    @Override
    public boolean exists(Host member, int number) {
        return ZooKeeperClient.hasRecord(sockets(), new InetSocketAddress(member.address(), CLIENT_PORT), number);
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
        return "{name: %s, metrics: '%s://%s:%d'}"
                .formatted(member.name(), testbed.isSecure() ? "https" : "http", member.address(), ADMIN_PORT);
    }
}
