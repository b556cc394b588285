package io.quorumwatch.lab.netsy;

import io.quorumwatch.lab.Cluster;
import io.quorumwatch.lab.CommonFaults;
import io.quorumwatch.lab.drill.Records;
import io.quorumwatch.lab.testbed.Commands;
import io.quorumwatch.lab.testbed.Host;
import io.quorumwatch.lab.testbed.Http;
import io.quorumwatch.lab.testbed.Testbed;
import io.quorumwatch.lab.testbed.Time;
import io.quorumwatch.lab.testbed.Undo;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Netsy nodes with majority quorum, their object storage, and a client that keeps its connections as Kubernetes does. */
final class NetsyNodes implements Cluster, Records {

    private static final int CLIENT_PORT = 2378;
    private static final int PEER_PORT = 2381;
    private static final int HEALTH_PORT = 8080;
    private static final int STORAGE_PORT = 4566;
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static final String RECORD = "/record/";
    private static final String HEALTHY = "netsy_state_health{state=\"healthy\"} 1";
    private static final String DEGRADED = "netsy_state_health{state=\"degraded\"} 1";
    private static final String PRIMARY = "netsy_state_primary{state=\"active\"} 1";
    private static final String DRAINING = "netsy_state_primary{state=\"draining\"} 1";
    private static final String ELECTOR = "netsy_state_elector{state=\"leader\"} 1";

    /** Netsy's example allows two missed heartbeats, which a busy machine exceeds. */
    private static final String CONFIG = """
            {"cluster_id": "lab", "heartbeat_interval": "1s", "compaction_interval": "5m",
             "storage": {"provider": "s3", "bucket_name": "netsy-dev", "class": "STANDARD", "encryption": "provider-managed"},
             "elector": {"degradation_count": 4, "deregistration_timeout": "3m", "primary_prior_timeout": "5s"},
             "replication": {"quorum": -1, "degradation_count": 4, "chunk_buffer": {"threshold_size_mb": 4, "threshold_age_minutes": 1}},
             "snapshot": {"threshold_records": 10000, "threshold_size_mb": 10000}}
            """;

    private final Path server;
    private final Testbed testbed;
    private final boolean synchronous;
    private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    private final Host storageHost;
    private final StorageProxy storage;
    private volatile HttpClient client;
    private Undo supervision = Undo.NOTHING;
    private final AtomicLong keys = new AtomicLong();
    private volatile boolean paused;
    private volatile boolean initialized;

    NetsyNodes(Path server, Testbed testbed, boolean synchronous) {
        this.server = server;
        this.testbed = testbed;
        this.synchronous = synchronous;
        Commands.run(
                "cd %s; openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=lab -days 365 -keyout ca.key -out ca.crt",
                testbed.files());
        issue("client", "URI:netsy://lab/client/lab");
        for (Host host : testbed.hosts()) {
            renew(host);
            host.write("netsy.json", CONFIG);
        }
        storageHost = testbed.addService();
        startStorage();
        storage = new StorageProxy(vertx, Testbed.CLIENT_ADDRESS, storageHost.address(), STORAGE_PORT);
        client = newClient();
    }

    private HttpClient newClient() {
        return vertx.createHttpClient(new HttpClientOptions()
                .setProtocolVersion(HttpVersion.HTTP_2)
                .setSsl(true)
                .setUseAlpn(true)
                .setTrustOptions(new PemTrustOptions().addCertPath(file("ca.crt")))
                .setKeyCertOptions(
                        new PemKeyCertOptions().setCertPath(file("client.crt")).setKeyPath(file("client.key"))));
    }

    private void issue(String name, String names) {
        Commands.run("""
                cd %1$s
                printf 'subjectAltName=%3$s\\nextendedKeyUsage=serverAuth,clientAuth\\n' >%2$s.ext
                openssl req -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=%2$s -keyout %2$s.key -out %2$s.csr
                openssl x509 -req -in %2$s.csr -CA ca.crt -CAkey ca.key -CAcreateserial -days 365 -extfile %2$s.ext -out %2$s.crt
                """, testbed.files(), name, names);
    }

    private void renew(Host host) {
        issue(host.name(), "URI:netsy://lab/peer/" + host.name() + ",IP:" + host.address() + ",DNS:" + host.dnsName());
    }

    /** Netsy reads its certificates only when it starts, so call this before. */
    void useCertificatesValidFor(Duration validity) {
        for (Host host : testbed.hosts()) {
            Commands.run("""
                    cd %1$s
                    : >index
                    printf '[ca]\\ndefault_ca=ca\\ndatabase=index\\nserial=serial\\npolicy=any\\n[any]\\ncommonName=supplied\\n' >ca.cnf
                    openssl ca -config ca.cnf -batch -notext -rand_serial -md sha256 -outdir . -cert ca.crt -keyfile ca.key \\
                      -enddate $(date -u -d '%3$d seconds' +%%Y%%m%%d%%H%%M%%SZ) -extfile %2$s.ext -in %2$s.csr -out %2$s.crt
                    """, testbed.files(), host.name(), validity.toSeconds());
        }
    }

    /** Waits until the certificates have expired, and reconnects the client. The repair only replaces the files. */
    Undo awaitExpiry() {
        Time.require(
                "the certificates have expired",
                TIMEOUT,
                () -> Commands.output("openssl x509 -checkend 0 -in %s || true", file("m2.crt"))
                        .contains("will expire"));
        Time.sleep(Duration.ofSeconds(1));
        client = newClient();
        return () -> testbed.hosts().forEach(this::renew);
    }

    /** Netsy exits when it cannot register, and relies on a service manager. A node that was killed stays down. */
    void supervise() {
        supervision = Time.repeat(
                Duration.ofSeconds(3),
                () -> testbed.hosts().stream()
                        .filter(Host::hasFailed)
                        .forEach(host -> CommonFaults.startIfStopped(this, host)));
    }

    private String file(String name) {
        return testbed.files().resolve(name).toString();
    }

    private void startStorage() {
        String address = storageHost.address() + ":" + STORAGE_PORT;
        storageHost.start(List.of(
                server.resolveSibling("dev-s3").toString(),
                "-addr",
                address,
                "-dir",
                storageHost.disk().toString()));
        Http.retry("object storage listens", () -> Http.send(storageHost, STORAGE_PORT, "GET /", ""));
    }

    @Override
    public Testbed testbed() {
        return testbed;
    }

    /** The first start is left to {@link #initialize}. */
    @Override
    public void start(Host member) {
        if (initialized) {
            launch(member);
        }
    }

    private void launch(Host member) {
        List<String> command = new ArrayList<>(List.of(
                "env",
                "-i",
                "AWS_ENDPOINT_URL=http://" + Testbed.CLIENT_ADDRESS + ":" + storage.port(),
                "AWS_S3_USE_PATH_STYLE=true",
                "AWS_ACCESS_KEY_ID=lab",
                "AWS_SECRET_ACCESS_KEY=lab",
                "AWS_REGION=us-east-1",
                "AWS_EC2_METADATA_DISABLED=true",
                "NETSY_CONFIG=" + member.disk().resolve("netsy.json"),
                "NETSY_NODE_ID=" + member.name(),
                "NETSY_DATA_DIR=" + member.disk(),
                "NETSY_ADVERTISE_CLIENT=" + member.address() + ":" + CLIENT_PORT,
                "NETSY_ADVERTISE_PEER=" + member.address() + ":" + PEER_PORT,
                "NETSY_ADVERTISE_ELECTION=" + member.address() + ":8443",
                "NETSY_TLS_CA_CERT=" + file("ca.crt")));
        for (String side : List.of("SERVER", "CLIENT")) {
            command.add("NETSY_TLS_" + side + "_CERT=" + file(member.name() + ".crt"));
            command.add("NETSY_TLS_" + side + "_KEY=" + file(member.name() + ".key"));
        }
        command.add(server.toString());
        member.start(command);
    }

    /**
     * A Primary uses the node count of its election, so one that was elected alone writes synchronously. Restarting that first Primary
     * leaves the roles as they are after any later election.
     */
    @Override
    public void initialize() {
        Host first = testbed.hosts().get(0);
        launch(first);
        Time.require("the first node is Primary", TIMEOUT, () -> shows(first, PRIMARY));
        initialized = true;
        awaitSupervised("all nodes are healthy", this::isHealthy);
        if (!synchronous) {
            testbed.hosts().forEach(Host::kill);
            awaitSupervised("all nodes are healthy again", this::isHealthy);
        }
    }

    /** Starts every node that has exited meanwhile, as a service manager would. */
    private void awaitSupervised(String what, BooleanSupplier condition) {
        Time.require(what, TIMEOUT, () -> {
            testbed.hosts().stream().filter(host -> !host.isRunning()).forEach(this::launch);
            return condition.getAsBoolean();
        });
    }

    private boolean isHealthy() {
        return testbed.hosts().stream().allMatch(host -> shows(host, HEALTHY)) && leader().isPresent();
    }

    private static boolean shows(Host host, String line) {
        return Http.send(host, HEALTH_PORT, "GET /metrics", "").body().lines().anyMatch(line::equals);
    }

    private Optional<Host> find(String line) {
        return testbed.hosts().stream().filter(host -> shows(host, line)).findFirst();
    }

    /** The loop of the manual. */
    @Override
    public void restartInTurn(List<Host> members, Consumer<Host> onceApproved) {
        Host elector = find(ELECTOR).orElseThrow();
        Consumer<Host> approved = host -> {
            onceApproved.accept(host);
            awaitLoaded(host);
        };
        Runnable repair = () -> members.stream()
                .filter(host -> shows(host, DEGRADED) && !shows(host, ELECTOR))
                .forEach(approved);
        members.stream().filter(host -> !host.equals(elector)).forEach(approved);
        repair.run();
        elector.stop();
        awaitLoaded(elector);
        Time.sleep(Duration.ofSeconds(30));
        repair.run();
        awaitSupervised("the loop has left all nodes healthy", this::isHealthy);
    }

    private void awaitLoaded(Host host) {
        long settledAt = Time.now() + 10_000;
        awaitSupervised(host.name() + " is healthy", () -> Time.now() > settledAt && shows(host, HEALTHY));
    }

    /** Meanwhile the client's transactions reach the Primary, but change nothing. */
    Undo pauseWrites() {
        paused = true;
        Host primary = leader().orElseThrow();
        Time.require("the buffer is flushed", TIMEOUT, () -> shows(primary, "netsy_primary_chunk_buffer_records 0"));
        return () -> paused = false;
    }

    StorageProxy storage() {
        return storage;
    }

    Undo stopStorage() {
        storageHost.kill();
        return this::startStorage;
    }

    Undo closeClientPorts() {
        return Undo.all(testbed.hosts().stream()
                .map(host -> testbed.closePort(host, CLIENT_PORT))
                .toList());
    }

    /** The repair is the incident's next step: make space, and restart the node if it keeps draining. */
    Undo fillDisk(Host host) {
        Undo filler = host.fillDisk();
        return () -> {
            filler.close();
            if (shows(host, DRAINING)) {
                host.stop();
                awaitSupervised("there is a Primary", () -> leader().isPresent());
            }
        };
    }

    /** Creates a key if its mod revision is 0. While writes are paused, the key exists. */
    @Override
    public boolean write(Host member, int bytes) {
        return createKey(member, Buffer.buffer("/lab/" + (paused ? keys.get() : keys.incrementAndGet())));
    }

    @Override
    public boolean create(Host member, int number) {
        return createKey(member, Buffer.buffer(RECORD + number));
    }

    @Override
    public boolean exists(Host member, int number) {
        return call(member, "Range", field(1, Buffer.buffer(RECORD + number)))
                .filter(body -> body.toString().contains(RECORD + number))
                .isPresent();
    }

    private boolean createKey(Host member, Buffer key) {
        Buffer modIsZero = Buffer.buffer(new byte[] {0x10, 2, 0x30, 0}).appendBuffer(field(3, key));
        Buffer put = field(1, key).appendBuffer(field(2, Buffer.buffer("v")));
        Buffer txn = field(1, modIsZero)
                .appendBuffer(field(2, field(2, put)))
                .appendBuffer(field(3, field(1, field(1, key))));
        return call(member, "Txn", txn).isPresent();
    }

    private Optional<Buffer> call(Host member, String method, Buffer message) {
        Buffer frame =
                Buffer.buffer().appendByte((byte) 0).appendInt(message.length()).appendBuffer(message);
        return client.request(HttpMethod.POST, CLIENT_PORT, member.address(), "/etcdserverpb.KV/" + method)
                .compose(request -> request.putHeader("content-type", "application/grpc")
                        .putHeader("grpc-timeout", Http.TIMEOUT.toSeconds() + "S")
                        .exceptionHandler(ignored -> {})
                        .send(frame)
                        .compose(response -> response.body()
                                .map(body -> Optional.of(body)
                                        .filter(any -> "0".equals(response.getTrailer("grpc-status"))))))
                .timeout(Http.TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .otherwise(Optional.empty())
                .await();
    }

    /** A protobuf field of fewer than 128 bytes. */
    private static Buffer field(int number, Buffer content) {
        return Buffer.buffer(new byte[] {(byte) (number << 3 | 2), (byte) content.length()})
                .appendBuffer(content);
    }

    @Override
    public Optional<Host> leader() {
        return find(PRIMARY);
    }

    @Override
    public int peerPort() {
        return PEER_PORT;
    }

    @Override
    public String configuration(Host member) {
        return "{name: %s, metrics: 'http://%s:%d/metrics', logs: {file: '%s'}}"
                .formatted(member.name(), member.address(), HEALTH_PORT, member.log());
    }

    @Override
    public List<String> settings() {
        return List.of(
                "tls: {ca-file: %1$s/ca.crt, cert-file: %1$s/client.crt, key-file: %1$s/client.key}"
                        .formatted(testbed.files()),
                "write-check: true");
    }

    @Override
    public Undo rejectWriteCheck() {
        throw new UnsupportedOperationException("Netsy has no permissions");
    }

    @Override
    public Undo lockOutClients() {
        return closeClientPorts();
    }

    @Override
    public void close() {
        supervision.close();
        vertx.close().await();
    }
}
