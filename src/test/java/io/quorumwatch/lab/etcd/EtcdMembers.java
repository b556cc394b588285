package io.quorumwatch.lab.etcd;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.lab.Resizable;
import io.quorumwatch.lab.recovery.Recoverable;
import io.quorumwatch.lab.testbed.Commands;
import io.quorumwatch.lab.testbed.Host;
import io.quorumwatch.lab.testbed.Http;
import io.quorumwatch.lab.testbed.PeerCertificates;
import io.quorumwatch.lab.testbed.Testbed;
import io.quorumwatch.lab.testbed.Time;
import io.quorumwatch.lab.testbed.Undo;
import io.quorumwatch.testing.CanIgnoreReturnValue;
import io.quorumwatch.testing.process.Programs;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An etcd cluster with default timeouts, reached through its JSON gateway. */
final class EtcdMembers implements Resizable, Recoverable {

    static final int CLIENT_PORT = 2379;

    /** Low enough for the lab to exhaust a client listener. */
    static final int MAX_OPEN_FILES = 400;

    private static final int PEER_PORT = 2380;

    private final Path program;
    private final Testbed testbed;
    private final List<String> flags;
    private final @Nullable PeerCertificates certificates;
    private boolean separateLogs;

    EtcdMembers(Path program, Testbed testbed, List<String> flags, boolean peerTls) {
        this.program = program;
        this.testbed = testbed;
        this.flags = flags;
        certificates = peerTls || testbed.isSecure() ? testbed.certificates() : null;
    }

    @Override
    public Testbed testbed() {
        return testbed;
    }

    @Override
    public int peerPort() {
        return PEER_PORT;
    }

    PeerCertificates certificates() {
        return Objects.requireNonNull(certificates);
    }

    @Override
    public void start(Host member) {
        start(member, List.of());
    }

    /** Later flags override earlier ones. */
    void start(Host member, List<String> overrides) {
        String clients = clientUrl(member);
        List<String> command = new ArrayList<>(List.of(
                "prlimit",
                "--nofile=" + MAX_OPEN_FILES,
                program.toString(),
                "--name=" + member.name(),
                "--data-dir=" + member.disk().resolve("etcd"),
                "--listen-client-urls=" + clients,
                "--advertise-client-urls=" + clients,
                "--listen-peer-urls=" + peerUrl(member),
                "--initial-advertise-peer-urls=" + peerUrl(member),
                "--initial-cluster="
                        + testbed.hosts().stream()
                                .map(host -> host.name() + "=" + peerUrl(host))
                                .collect(Collectors.joining(","))));
        if (certificates != null) {
            command.addAll(List.of(
                    "--peer-client-cert-auth",
                    "--peer-trusted-ca-file=" + certificates.authority(),
                    "--peer-cert-file=" + certificates.certificate(member),
                    "--peer-key-file=" + certificates.key(member)));
        }
        if (testbed.isSecure()) {
            member.useTls(CLIENT_PORT, certificates());
            command.addAll(List.of(
                    "--client-cert-auth",
                    "--trusted-ca-file=" + certificates().authority(),
                    "--cert-file=" + certificates().certificate(member),
                    "--key-file=" + certificates().key(member)));
        }
        if (separateLogs) {
            command.add("--wal-dir=" + walDirectory(member));
        }
        command.addAll(flags);
        command.addAll(overrides);
        member.start(command);
    }

    @Override
    public void separateLogs() {
        separateLogs = true;
    }

    private Path walDirectory(Host member) {
        return member.disk().resolve(separateLogs ? "wal" : "etcd/member/wal");
    }

    /** Each starts a cluster of its own, as an emptied kubeadm member does. */
    @Override
    public void startEmpty(Host member) {
        start(member, List.of("--initial-cluster=" + member.name() + "=" + peerUrl(member)));
    }

    /** A member that has data ignores these settings. */
    @Override
    public void startForPlan(Host member, String printed) {
        long logged = member.log().toFile().length();
        start(
                member,
                printed.lines()
                        .filter(line -> line.startsWith("ETCD_INITIAL_CLUSTER"))
                        .map(line -> line.replace("ETCD_INITIAL_CLUSTER_STATE", "--initial-cluster-state")
                                .replace("ETCD_INITIAL_CLUSTER", "--initial-cluster")
                                .replace("\"", ""))
                        .toList());
        Time.require(
                member.name() + " has read its data",
                Duration.ofSeconds(30),
                () -> !member.isRunning()
                        || Commands.output("tail -c +%d '%s'", logged + 1, member.log())
                                .matches("(?s).*(starting a new election|ready to serve).*"));
    }

    @Override
    public Map<String, String> clients() {
        Path directory = Path.of(System.getProperty("quorumwatch.programs", ""), "etcd-clients-lab");
        return Map.of("etcdctl", "'" + directory + "/etcdctl'", "etcdutl", "'" + directory + "/etcdutl'");
    }

    @Override
    public Map<String, String> shell(Host member) {
        return Map.of(
                "DATA_DIR", member.disk().resolve("etcd").toString(),
                "WAL_DIR", walDirectory(member).toString(),
                "SNAPSHOT", testbed.files() + "/backup.db",
                "ETCDCTL_CACERT", testbed.files() + "/ca.crt",
                "ETCDCTL_CERT", testbed.files() + "/client.crt",
                "ETCDCTL_KEY", testbed.files() + "/client.key");
    }

    void backUp() {
        etcdctl("snapshot save backup.db");
    }

    @Override
    public boolean hasApplied(Host member, int number) {
        return post(
                        member,
                        "/v3/kv/range",
                        new JsonObject(key(number)).put("serializable", true).encode())
                .filter(range -> range.has("kvs"))
                .isPresent();
    }

    /** Whether the leader discards log entries soon after a snapshot. */
    boolean keepsFewEntries() {
        return flags.stream().anyMatch(flag -> flag.contains("snapshot-catchup-entries"));
    }

    String peerUrl(Host member) {
        return (certificates == null ? "http://" : "https://") + member.address() + ":" + PEER_PORT;
    }

    @Override
    public boolean write(Host member, int bytes) {
        String value = Base64.getEncoder().encodeToString(new byte[bytes]);
        return post(member, "/v3/kv/put", "{\"key\":\"aw==\",\"value\":\"" + value + "\"}")
                .isPresent();
    }

    @Override
    public boolean create(Host member, int number) {
        return post(member, "/v3/kv/put", key(number)).isPresent();
    }

    @Override
    public boolean exists(Host member, int number) {
        return post(member, "/v3/kv/range", key(number))
                .filter(range -> range.has("kvs"))
                .isPresent();
    }

    private static String key(int number) {
        return JsonObject.of(
                        "key",
                        Base64.getEncoder().encodeToString(("record-" + number).getBytes(StandardCharsets.UTF_8)))
                .encode();
    }

    @Override
    public Optional<Host> leader() {
        return testbed.hosts().stream()
                .filter(host -> post(host, "/v3/maintenance/status", "{}")
                        .filter(status -> status.path("leader").equals(status.at("/header/member_id")))
                        .isPresent())
                .findFirst();
    }

    @Override
    public String configuration(Host member) {
        return "{name: %s, metrics: '%s/metrics'}".formatted(member.name(), clientUrl(member));
    }

    private String clientUrl(Host member) {
        return (testbed.isSecure() ? "https://" : "http://") + member.address() + ":" + CLIENT_PORT;
    }

    /** A secure cluster admits clients by certificate, as in Kubernetes. */
    @Override
    public List<String> settings() {
        return testbed.isSecure() ? List.of(certificates().agentSetting()) : List.of();
    }

    /** The check has a certificate of its own. */
    @Override
    public String writeCheck() {
        return "{" + certificates().checkSetting() + "}";
    }

    @Override
    public Undo rejectWriteCheck() {
        return certificates().distrustCheck();
    }

    /** With authentication on, the JSON gateway rejects every certificate that has a common name. */
    @Override
    public Undo lockOutClients() {
        Stream.of(
                        "user add root --no-password",
                        "role add root",
                        "user grant-role root root",
                        "user add client --no-password",
                        "user grant-role client root",
                        "auth enable")
                .forEach(this::etcdctl);
        return () -> etcdctl("auth disable");
    }

    private void etcdctl(String arguments) {
        Commands.run(
                "cd %s; '%s' --endpoints %s --cacert ca.crt --cert client.crt --key client.key %s",
                testbed.files(),
                Programs.find("etcdctl").orElseThrow(),
                clientUrl(testbed.hosts().get(0)),
                arguments);
    }

    @Override
    public void join(Host member, List<Host> current) {
        Host through = current.get(0);
        call(
                through,
                "/v3/cluster/member/add",
                "{\"peerURLs\":[\"%s\"],\"isLearner\":true}".formatted(peerUrl(member)));
        String all = Stream.concat(current.stream(), Stream.of(member))
                .map(host -> host.name() + "=" + peerUrl(host))
                .collect(Collectors.joining(","));
        start(member, List.of("--initial-cluster=" + all, "--initial-cluster-state=existing"));
        call(through, "/v3/cluster/member/promote", "{\"ID\":\"%s\"}".formatted(id(member, through)));
    }

    @Override
    public void retire(Host member, Host through) {
        if (leader().filter(member::equals).isPresent()) {
            call(
                    member,
                    "/v3/maintenance/transfer-leadership",
                    "{\"targetID\":\"%s\"}".formatted(id(through, through)));
        }
        call(through, "/v3/cluster/member/remove", "{\"ID\":\"%s\"}".formatted(id(member, through)));
        Time.require(member.name() + " has exited", Duration.ofSeconds(30), () -> !member.isRunning());
    }

    /** The id under which the cluster lists the member. */
    String id(Host member, Host through) {
        for (JsonNode listed : call(through, "/v3/cluster/member/list", "{}").path("members")) {
            if (listed.at("/peerURLs/0").asText().equals(peerUrl(member))) {
                return listed.path("ID").asText();
            }
        }
        throw new IllegalStateException(member.name() + " is not a member");
    }

    /** Retries, because etcd refuses membership changes until its peers have been connected for 5 s. */
    @CanIgnoreReturnValue
    JsonNode call(Host member, String path, String body) {
        AtomicReference<JsonNode> response = new AtomicReference<>();
        Time.require(member.name() + " accepts " + path, Duration.ofSeconds(40), () -> {
            post(member, path, body).ifPresent(response::set);
            return response.get() != null;
        });
        return response.get();
    }

    private static Optional<JsonNode> post(Host member, String path, String body) {
        return Optional.of(Http.send(member, CLIENT_PORT, "POST " + path, body))
                .filter(Http.Response::ok)
                .map(Http.Response::json);
    }
}
