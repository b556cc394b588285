package io.quorumwatch.lab.patroni;

import io.quorumwatch.lab.drill.Defect;
import io.quorumwatch.lab.recovery.Recoverable;
import io.quorumwatch.lab.testbed.Commands;
import io.quorumwatch.lab.testbed.Host;
import io.quorumwatch.lab.testbed.Http;
import io.quorumwatch.lab.testbed.PeerCertificates;
import io.quorumwatch.lab.testbed.Testbed;
import io.quorumwatch.lab.testbed.Time;
import io.quorumwatch.lab.testbed.Undo;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Patroni nodes with one etcd on a host of its own. */
final class PatroniNodes implements Recoverable {

    enum Mode {
        ASYNCHRONOUS,
        /** {@code synchronous_mode_strict}. */
        STRICT,
        /** The second node has that tag. */
        NOFAILOVER,
        /** {@code failsafe_mode}. */
        FAILSAFE
    }

    static final String NEEDED_TO_COMMIT = "needed-to-commit";
    static final String NO_SUCCESSOR = "no-successor";

    static final int API_PORT = 8008;
    private static final int STORE_PORT = 2379;
    private static final String TRUST_ALL = "host all all all trust\nhost replication all all trust\n";

    /** The lab's table, and what the manual asks for the write check. */
    private static final String SCHEMA = """
            CREATE TABLE IF NOT EXISTS writes (id bigint PRIMARY KEY, value text);
            DROP TABLE IF EXISTS quorumwatch;
            DROP ROLE IF EXISTS quorumwatch;
            CREATE ROLE quorumwatch LOGIN PASSWORD 'lab';
            CREATE TABLE quorumwatch (id int PRIMARY KEY, at timestamptz);
            GRANT SELECT, INSERT, UPDATE ON quorumwatch TO quorumwatch;
            """;

    /** Returns the timeline, with which the name of a WAL file starts. */
    private static final String INSERT =
            "INSERT INTO writes VALUES (%d, repeat('x', %d)) RETURNING left(pg_walfile_name(pg_current_wal_lsn()), 8)";

    /** Tiny rows would fit into the table's last page for up to a minute after the disk is full. */
    private static final int MIN_ROW_BYTES = 1000;

    private final Path environment;
    private final Testbed testbed;
    private final Host store;
    private final Mode mode;
    private final Postgres postgres;
    private final String binaries = Commands.output("pg_config --bindir").strip();
    private final AtomicLong rows = new AtomicLong();

    /** The members that have confirmed a write, by timeline. */
    private final ConcurrentSkipListMap<String, Host> primaries = new ConcurrentSkipListMap<>();

    /** Whether the operator has lifted the mode's restriction. */
    private volatile boolean relaxed;

    private final Set<Host> delayed = ConcurrentHashMap.newKeySet();

    PatroniNodes(Path environment, Testbed testbed, Mode mode) {
        this.mode = mode;
        this.environment = environment;
        this.testbed = testbed;
        postgres = new Postgres(testbed.isSecure() ? testbed.certificates().clientContext() : null);
        if (testbed.isSecure()) {
            testbed.hosts().forEach(host -> host.useTls(API_PORT, testbed.certificates()));
        }
        store = testbed.addService();
        startStore();
    }

    @Override
    public void startService(String step) {
        if (step.equals("start-dcs")) {
            startStore();
        }
    }

    @Override
    public Map<String, String> clients() {
        return Map.of(
                "patronictl",
                "'%s' -c 'from patroni.ctl import ctl; ctl()'".formatted(environment.resolve("bin/python")));
    }

    @Override
    public Map<String, String> shell(Host member) {
        return Map.of(
                "DATA_DIR",
                member.disk() + "/data",
                "PATRONICTL_CONFIG_FILE",
                member.disk() + "/patroni.yaml",
                "CURL_TLS",
                "--cacert %1$s/ca.crt --cert %1$s/client.crt --key %1$s/client.key".formatted(testbed.files()),
                "PGHOST",
                member.address(),
                "PGUSER",
                "replicator");
    }

    /** PostgreSQL creates no data in a directory that has a lost+found, but its WAL can be moved to one. */
    @Override
    public void makeVolumes(Host member) {
        member.makeVolume(member.disk());
        Commands.run("mkdir -m 700 %s/data/pg_wal/lost+found", member.disk());
    }

    /** The replica keeps receiving WAL, and replays no more commits. */
    void delay(Host replica) {
        delayed.add(replica);
        Path unused = configure(replica);
        Commands.run("kill -HUP %d", replica.pid());
        Time.require(
                "the replica is delayed",
                Duration.ofMinutes(1),
                () -> postgres.query(replica, "SHOW recovery_min_apply_delay", deadline())
                        .equals(Optional.of("1h")));
    }

    /** Adds a table of about this size, and returns when every node has it. */
    void fill(int megabytes) {
        Duration patience = Duration.ofMinutes(2);
        testbed.hosts().forEach(host -> Commands.run("mount -o remount,size=2g %s", host.disk()));
        String create = "CREATE TABLE filler AS SELECT repeat('x', 960) FROM generate_series(1, %d)"
                .formatted(megabytes * 1024);
        String unused = postgres.query(leader().orElseThrow(), create, Time.now() + patience.toMillis())
                .orElseThrow();
        Time.require(
                "every node has the table",
                patience,
                () -> testbed.hosts().stream()
                        .allMatch(host -> postgres.query(host, "SELECT 1 FROM filler LIMIT 1", deadline())
                                .isPresent()));
    }

    @Override
    public boolean hasApplied(Host member, int number) {
        return exists(member, number);
    }

    private void startStore() {
        String url = "http://" + store.address() + ":" + STORE_PORT;
        store.start(List.of(
                environment.resolveSibling("etcd-lab").toString(),
                "--data-dir=" + store.disk().resolve("etcd"),
                "--listen-client-urls=" + url,
                "--advertise-client-urls=" + url));
    }

    @Override
    public Testbed testbed() {
        return testbed;
    }

    Host store() {
        return store;
    }

    Undo cutOffStore() {
        return testbed.drop(testbed.hosts(), List.of(store), 100);
    }

    /** Patroni uses etcd's JSON gateway, which replies with 503 while it cannot reach the gRPC server on its own port. */
    Undo breakStoreGateway() {
        Undo repair = store.closePortToItself(STORE_PORT);
        Time.require(
                "the gateway replies with 503",
                Duration.ofSeconds(30),
                () -> Http.send(store, STORE_PORT, "POST /v3/kv/range", "{\"key\": \"YQ==\"}")
                                .status()
                        == 503);
        return repair;
    }

    private Path configure(Host member) {
        boolean nofailover = mode == Mode.NOFAILOVER
                && !relaxed
                && member.equals(testbed.hosts().get(1));
        String apiTls = "";
        String postgresTls = "";
        String clientTls = "";
        if (testbed.isSecure()) {
            PeerCertificates files = testbed.certificates();
            Object[] paths = {files.certificate(member), files.key(member), files.authority()};
            apiTls = ", certfile: %s, keyfile: %s, cafile: %s, verify_client: required".formatted(paths);
            clientTls = "certfile: %s, keyfile: %s, cacert: %s".formatted(paths);
            postgresTls = ", ssl: 'on', ssl_cert_file: %s, ssl_key_file: %s".formatted(paths[0], paths[1]);
        }
        return member.write("patroni.yaml", """
                scope: lab
                name: %1$s
                restapi: {listen: "%2$s:8008", connect_address: "%2$s:8008"%8$s}
                ctl: {%9$s}
                etcd3: {host: "%3$s:2379"}
                bootstrap:
                  dcs: {synchronous_mode: %6$s, synchronous_mode_strict: %6$s, failsafe_mode: %12$s, postgresql: {use_pg_rewind: true}}
                  initdb: [data-checksums, no-sync, {locale: C}]
                  pg_hba: [host all quorumwatch all scram-sha-256, host all all all trust, host replication all all trust]
                postgresql:
                  listen: "%2$s:5432"
                  connect_address: "%2$s:5432"
                  data_dir: %4$s/data
                  bin_dir: %5$s
                  pgpass: %4$s/pgpass
                  authentication: {superuser: {username: postgres}, replication: {username: replicator}}
                  parameters: {unix_socket_directories: "", shared_buffers: 16MB, dynamic_shared_memory_type: mmap%10$s}
                  basebackup: {checkpoint: fast}
                  %11$s
                tags: {nofailover: %7$s}
                """.formatted(
                        member.name(),
                        member.address(),
                        store.address(),
                        member.disk(),
                        binaries,
                        mode == Mode.STRICT,
                        nofailover,
                        apiTls,
                        clientTls,
                        postgresTls,
                        delayed.contains(member) ? "recovery_conf: {recovery_min_apply_delay: 1h}" : "",
                        mode == Mode.FAILSAFE));
    }

    @Override
    public void start(Host member) {
        Path configuration = configure(member);
        // PostgreSQL refuses to run as root, so it gets a user namespace in which the lab's user has another id.
        member.start(List.of(
                "unshare",
                "--map-user=nobody",
                "--ipc",
                environment.resolve("bin/python").toString(),
                "-m",
                "patroni",
                configuration.toString()));
    }

    @Override
    public void initialize() {
        Time.require(
                "a primary accepts writes",
                Duration.ofMinutes(2),
                () -> leader().filter(primary ->
                                postgres.query(primary, SCHEMA, deadline()).isPresent() && write(primary, 1))
                        .isPresent());
    }

    @Override
    public List<String> settings() {
        return testbed.isSecure()
                ? List.of(testbed.certificates().agentSetting(), "parameters: {postgres-sslmode: verify-full}")
                : List.of();
    }

    @Override
    public String writeCheck() {
        Commands.run("printf lab >%s/password", testbed.files());
        return "{basic-auth: {username: quorumwatch, password-file: %s/password}}".formatted(testbed.files());
    }

    @Override
    public Undo rejectWriteCheck() {
        Commands.run("printf rotated >%s/password", testbed.files());
        return () -> Commands.run("printf lab >%s/password", testbed.files());
    }

    @Override
    public Optional<Runnable> revocableSecret(Path files) {
        return Optional.of(() -> Commands.run("printf outdated >%s/password", files));
    }

    @Override
    public Optional<String> connectionLimitSetting() {
        return Optional.of("too many connections for role");
    }

    @Override
    public Undo exhaustAgentConnections() {
        Host primary = leader().orElseThrow();
        execute(primary, "ALTER ROLE quorumwatch CONNECTION LIMIT 0; SELECT true");
        return () -> execute(primary, "ALTER ROLE quorumwatch CONNECTION LIMIT -1; SELECT true");
    }

    /** Only Patroni's own connections and replication stay allowed. */
    @Override
    public Undo lockOutClients() {
        testbed.hosts()
                .forEach(host -> reload(
                        host, "host all all %s/32 trust\nhost replication all all trust\n".formatted(host.address())));
        return () -> testbed.hosts().forEach(host -> reload(host, TRUST_ALL));
    }

    @Override
    public void reloadCertificates(Host member) {
        Commands.run("kill -HUP %d", member.pid());
    }

    /** A replica takes no writes, so it counts as serving if it shows a row that was just written to the newest primary. */
    @Override
    public boolean write(Host member, int bytes) {
        long deadline = deadline();
        return write(member, readRole(member, deadline), bytes, deadline);
    }

    /** A replica is usable if it answers a read, however old. A primary must commit, and must not have been replaced. */
    @Override
    public void use(Host member, Consumer<Boolean> written, Consumer<Boolean> usable) {
        long deadline = deadline();
        String role = readRole(member, deadline);
        if (role.equals("t")) {
            usable.accept(true);
            written.accept(write(member, role, 1, deadline));
        } else {
            boolean committed = write(member, role, 1, deadline);
            written.accept(committed);
            usable.accept(committed && primaries.lastEntry().getValue().equals(member));
        }
    }

    /** Reads from the table. Returns "t" for a replica, "f" for a primary and "" after a failure. */
    private String readRole(Host member, long deadline) {
        return postgres.query(member, "SELECT pg_is_in_recovery() FROM (SELECT max(id) FROM writes) newest", deadline)
                .orElse("");
    }

    private boolean write(Host member, String role, int bytes, long deadline) {
        long row = rows.incrementAndGet();
        if (role.equals("f")) {
            return insert(member, row, bytes, deadline);
        }
        Map.Entry<String, Host> primary = primaries.lastEntry();
        return role.equals("t")
                && primary != null
                && insert(primary.getValue(), row, bytes, deadline)
                && Time.await(
                        Duration.ofMillis(deadline - Time.now()),
                        () -> postgres.query(member, "SELECT count(*) FROM writes WHERE id = " + row, deadline)
                                .equals(Optional.of("1")));
    }

    private boolean insert(Host primary, long row, int bytes, long deadline) {
        Optional<String> timeline =
                postgres.query(primary, INSERT.formatted(row, Math.max(bytes, MIN_ROW_BYTES)), deadline);
        timeline.ifPresent(id -> primaries.put(id, primary));
        return timeline.isPresent();
    }

    private static long deadline() {
        return Time.now() + Http.TIMEOUT.toMillis();
    }

    /** Records have negative ids, unlike the other rows. */
    @Override
    public boolean create(Host member, int number) {
        return insert(member, -number, 1, deadline());
    }

    @Override
    public boolean exists(Host member, int number) {
        return postgres.query(member, "SELECT count(*) FROM writes WHERE id = " + -number, deadline())
                .equals(Optional.of("1"));
    }

    @Override
    public void run(String command, List<Host> members) {
        if (command.equals("failover") && leader().isEmpty()) {
            // Without a candidate in the step, patronictl offers the replicas that run.
            Host candidate = Stream.concat(members.stream(), testbed.hosts().stream())
                    .filter(Host::isRunning)
                    .findFirst()
                    .orElseThrow();
            patronictl("failover --force --candidate " + candidate.name());
        }
    }

    /** The primary's host is lost for good while both replicas are too far behind for an automatic failover. */
    List<Defect> loseLaggedPrimary(List<Host> members) {
        Host primary = members.get(0);
        try (Undo unused = testbed.blockInbound(primary, Postgres.PORT)) {
            execute(
                    primary,
                    "CREATE TABLE batch AS SELECT repeat('x', 1000) FROM generate_series(1, 12000); SELECT true");
            // Patroni publishes the primary's position every 10 s.
            Time.sleep(Duration.ofSeconds(13));
            Undo unplugged = testbed.unplug(primary);
            primary.kill();
            return List.of(Defect.on(primary, unplugged));
        }
    }

    @Override
    public Optional<Host> leader() {
        return testbed.hosts().stream()
                .filter(host -> Http.send(host, API_PORT, "GET /primary", "").ok())
                .findFirst();
    }

    @Override
    public Optional<Undo> followRefusal(String reason) {
        if (!relaxed && mode == Mode.STRICT && reason.equals(NEEDED_TO_COMMIT)) {
            relaxed = true;
            patronictl("edit-config --force -s synchronous_mode_strict=false");
            return Optional.of(() -> {
                // Strict mode without a standby would stop the writes.
                Time.require(
                        "a standby is synchronous",
                        Duration.ofMinutes(1),
                        () -> testbed.hosts().stream()
                                .anyMatch(host -> Http.send(host, API_PORT, "GET /sync", "")
                                        .ok()));
                patronictl("edit-config --force -s synchronous_mode_strict=true");
            });
        }
        if (!relaxed && mode == Mode.NOFAILOVER && reason.equals(NO_SUCCESSOR)) {
            relaxed = true;
            Host replica = testbed.hosts().get(1);
            Path unused = configure(replica);
            patronictl("reload --force lab " + replica.name());
            return Optional.of(Undo.NOTHING);
        }
        return Optional.empty();
    }

    /** The asynchronous scenario leaves the switchover to Patroni's shutdown. */
    @Override
    public boolean handOver(Host member) {
        boolean switches = mode != Mode.ASYNCHRONOUS && leader().equals(Optional.of(member));
        if (switches) {
            patronictl("switchover --force");
        }
        return switches;
    }

    private void patronictl(String arguments) {
        Commands.run(
                "'%s' -c 'from patroni.ctl import ctl; ctl()' -c '%s' %s",
                environment.resolve("bin/python"), testbed.hosts().get(0).disk().resolve("patroni.yaml"), arguments);
    }

    /** What {@code patronictl switchover} requests. */
    Undo switchover(Host primary) {
        Http.Response response = Http.send(
                primary,
                API_PORT,
                Duration.ofSeconds(30),
                "POST /switchover",
                "{\"leader\":\"" + primary.name() + "\"}");
        if (!response.ok()) {
            throw new IllegalStateException("the switchover failed: " + response);
        }
        return Undo.NOTHING;
    }

    /** While the cluster is paused, Patroni leaves the second primary alone. */
    Undo promoteByHand(Host replica) {
        patronictl("pause --wait");
        Time.require(
                "the replica is promoted",
                Duration.ofSeconds(30),
                () -> postgres.query(replica, "SELECT pg_promote()", deadline()).isPresent());
        return () -> patronictl("resume");
    }

    /** A replica reads its archive once more before it leaves recovery. */
    Undo switchOverWithHangingArchive(Host replica) {
        Path hang = replica.write("hang", "");
        String command = "while test -e " + hang + "; do sleep 1; done; false";
        Path script = replica.write("restore.sh", command);
        patronictl(
                "edit-config --force -s \"postgresql.recovery_conf.restore_command=test ! -e %s || test $PWD != %s/data || sh %s; false\""
                        .formatted(hang, replica.disk(), script)
                        .replace("$", "\\$"));
        Time.sleep(Duration.ofSeconds(12));
        Http.Response unused = Http.send(
                replica,
                API_PORT,
                "POST /switchover",
                "{\"leader\":\"%s\",\"candidate\":\"%s\"}"
                        .formatted(leader().orElseThrow().name(), replica.name()));
        return () -> Commands.run("rm %s", hang);
    }

    /** Patroni and the sessions that exist keep working. */
    Undo freezePostmaster(Host primary) {
        String signal = "kill -%s $(head -n 1 %s/data/postmaster.pid)";
        Commands.run(signal, "STOP", primary.disk());
        return () -> Commands.run(signal, "CONT", primary.disk());
    }

    /** Makes the primary refuse the replica, as a wrong pg_hba.conf does. */
    Undo rejectReplication(Host replica) {
        Host primary = leader().orElseThrow();
        reload(primary, "host replication all " + replica.address() + "/32 reject\n" + TRUST_ALL);
        execute(
                primary,
                "SELECT pg_terminate_backend(pid) FROM pg_stat_replication WHERE application_name = '" + replica.name()
                        + "'");
        return () -> reload(primary, TRUST_ALL);
    }

    private static void reload(Host member, String rules) {
        Path unused = member.write("data/pg_hba.conf", rules);
        Commands.run("kill -HUP $(head -n 1 %s/data/postmaster.pid)", member.disk());
    }

    private void execute(Host host, String sql) {
        if (!postgres.query(host, sql, deadline()).equals(Optional.of("t"))) {
            throw new IllegalStateException(sql + " failed on " + host.name());
        }
    }

    @Override
    public int peerPort() {
        return Postgres.PORT;
    }

    @Override
    public String configuration(Host member) {
        return "{name: %s, metrics: '%s://%s:%d'}"
                .formatted(member.name(), testbed.isSecure() ? "https" : "http", member.address(), API_PORT);
    }
}
