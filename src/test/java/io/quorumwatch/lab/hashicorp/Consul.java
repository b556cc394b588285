package io.quorumwatch.lab.hashicorp;

import io.quorumwatch.bus.Action.Aspect;
import io.quorumwatch.lab.Cluster;
import io.quorumwatch.lab.CommonFaults;
import io.quorumwatch.lab.Fault;
import io.quorumwatch.lab.HealthRoute;
import io.quorumwatch.lab.Scenarios;
import io.quorumwatch.lab.SystemUnderTest;
import io.quorumwatch.lab.drill.CommonDrills;
import io.quorumwatch.lab.drill.Defect;
import io.quorumwatch.lab.drill.Drill;
import io.quorumwatch.lab.recovery.RecoveryDrill;
import io.quorumwatch.lab.testbed.Commands;
import io.quorumwatch.lab.testbed.Host;
import io.quorumwatch.lab.testbed.Http;
import io.quorumwatch.lab.testbed.IdleConnections;
import io.quorumwatch.lab.testbed.Testbed;
import io.quorumwatch.lab.testbed.Time;
import io.quorumwatch.lab.testbed.Undo;
import io.quorumwatch.testing.CanIgnoreReturnValue;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Consul servers with ACLs and without clients. The agent has only the policy that the manual asks for. */
public final class Consul implements SystemUnderTest {

    private static final int HTTP_PORT = 8500;
    private static final int MAX_CONNECTIONS_PER_CLIENT = 200;
    private static final int RPC_PORT = 8300;
    private static final int GOSSIP_PORT = 8301;
    private static final String OWN_CLUSTER = "own-cluster";
    private static final String OTHER_KEY = "dGVzdC1vbmx5LWtleS0wMg==";

    private static final String MANAGEMENT_TOKEN = "00000000-0000-4000-8000-000000000001";
    private static final String CLIENT_TOKEN = "00000000-0000-4000-8000-000000000002";
    private static final String POLICY = "agent_prefix \"\" { policy = \"read\" }\noperator = \"read\"";
    private static final String WRITE_CHECK = "\nkey \"quorumwatch/check\" { policy = \"write\" }";

    private final Path program;

    public Consul(Path program) {
        this.program = program;
    }

    @Override
    public String name() {
        return "consul";
    }

    @Override
    public Optional<HealthRoute> healthRoute() {
        return Optional.of(new HealthRoute(HTTP_PORT, "/v1/status/leader"));
    }

    @Override
    public List<Fault> faults() {
        List<Fault> faults = new ArrayList<>(Scenarios.standard(CommonFaults.each(Consul::transferLeadership)));
        faults.addAll(Scenarios.further());
        Fault.Injector block =
                CommonFaults.each((cluster, host) -> cluster.testbed().blockProtocols(host, GOSSIP_PORT));
        faults.add(Fault.of("gossip-blocked", Fault.Target.LEADER, block).lasting(Duration.ofSeconds(75)));
        faults.add(Fault.of("wrong-gossip-key", Fault.Target.FOLLOWER, restartWith(false, "-encrypt=" + OTHER_KEY))
                .lasting(Duration.ofSeconds(75)));
        faults.add(Fault.of(
                        OWN_CLUSTER,
                        Fault.Target.FOLLOWER,
                        restartWith(true, "-encrypt=" + OTHER_KEY, "-bootstrap-expect=1"))
                .lasting(Duration.ofSeconds(60)));
        return faults;
    }

    /** Restarts a server with other options, and repairs it as the runbook says. */
    private static Fault.Injector restartWith(boolean wiped, String... options) {
        return CommonFaults.each((cluster, host) -> {
            host.kill();
            if (wiped) {
                // Otherwise the leader would overwrite the new log.
                awaitRemoval(cluster, host);
                host.wipeDisk();
            }
            ((Servers) cluster).start(host, List.of(options));
            return () -> {
                host.kill();
                Commands.run("rm -rf %s/%s", host.disk(), wiped ? "data" : "data/serf/*.keyring");
                cluster.start(host);
            };
        });
    }

    private static void awaitRemoval(Cluster cluster, Host server) {
        Time.require(
                "autopilot has removed the server",
                Duration.ofSeconds(60),
                () -> !send(cluster.leader().orElseThrow(), "GET /v1/status/peers", "")
                        .body()
                        .contains(server.address()));
    }

    /** The first server has lost its vote by then, so only the second restores the quorum. */
    private static List<Defect> killOneByOne(Cluster cluster, List<Host> members) {
        List<Defect> defects = new ArrayList<>(CommonDrills.kill(cluster, members.subList(1, 2)));
        awaitRemoval(cluster, members.get(1));
        Time.sleep(Duration.ofSeconds(20));
        defects.addAll(CommonDrills.kill(cluster, members.subList(0, 1)));
        return defects;
    }

    /** A server returns without its data, and forms a cluster of its own that knows none of the tokens. */
    private static List<Defect> emptyAServer(Cluster cluster, List<Host> members) {
        List<Host> server = members.subList(1, 2);
        Undo repair = restartWith(true, "-encrypt=" + OTHER_KEY, "-bootstrap-expect=1")
                .inject(cluster, server);
        return List.of(Defect.on(server, repair, Aspect.DATA, Aspect.MEMBERSHIP).orCommand("replace-member"));
    }

    /** Old versions have no transfer. There the leader loses its Raft connections until the others have elected another. */
    private static Undo transferLeadership(Cluster cluster, Host leader) {
        if (!send(leader, "POST /v1/operator/raft/transfer-leader", "").ok()) {
            try (Undo unused = cluster.testbed().blockOutbound(leader, RPC_PORT)) {
                Time.require(
                        "leadership has moved",
                        Duration.ofSeconds(60),
                        () -> cluster.leader()
                                .filter(next -> !next.equals(leader))
                                .isPresent());
            }
        }
        return Undo.NOTHING;
    }

    @Override
    public List<Drill> drills() {
        return CommonDrills.ofMajority(
                Drill.outage("one-by-one", Consul::killOneByOne),
                Drill.degradation("emptied-server", Consul::emptyAServer));
    }

    @Override
    public List<RecoveryDrill> recoveries() {
        return List.of(RecoveryDrill.emptyReplacements("empty-replacements", scene -> {}), RecoveryDrill.TWO_OF_FIVE);
    }

    @Override
    public Cluster create(Testbed testbed, List<Fault> faults) {
        return new Servers(program, testbed);
    }

    @Override
    public Set<String> acceptedCauses(String kind) {
        return switch (kind) {
            case "gossip-blocked", "wrong-gossip-key" -> Set.of("gossip-failing");
            case OWN_CLUSTER -> Set.of("split-brain");
            default -> Scenarios.acceptedCauses(kind);
        };
    }

    @Override
    public boolean risksSplitBrain(String kind) {
        return kind.equals(OWN_CLUSTER);
    }

    /** A follower waits up to 10 s for a heartbeat, and the election may take as long. */
    @Override
    public Duration election() {
        return Duration.ofSeconds(20);
    }

    @Override
    public boolean isRecorded(String line) {
        return true;
    }

    @CanIgnoreReturnValue
    private static Http.Response require(Host member, String request, JsonObject body) {
        return Http.retry(member.name() + " accepts " + request, () -> send(member, request, body.encode()));
    }

    private static Http.Response send(Host member, String request, String body) {
        return Http.send(member, HTTP_PORT, request, body, "X-Consul-Token: " + MANAGEMENT_TOKEN);
    }

    private record Servers(Path program, Testbed testbed) implements Secured {

        @Override
        public void start(Host member) {
            start(member, List.of());
        }

        void start(Host member, List<String> options) {
            String tls = tls(member, HTTP_PORT, """
                    ca_file = "%s"
                    cert_file = "%s"
                    key_file = "%s"
                    verify_incoming = true
                    verify_outgoing = true
                    verify_server_hostname = true
                    ports { http = -1, https = 8500 }
                    """, "server.dc1.consul");
            Path configuration = member.write(
                    "consul.hcl",
                    tls
                            + """
                    node_name = "%1$s"
                    data_dir = "%2$s/data"
                    bind_addr = "%3$s"
                    client_addr = "%3$s"
                    disable_update_check = true
                    server = true
                    bootstrap_expect = %4$d
                    retry_join = [%5$s]
                    retry_interval = "2s"
                    acl {
                      enabled = true
                      default_policy = "deny"
                      tokens {
                        master = "%6$s"
                        agent = "%6$s"
                      }
                    }
                    """.formatted(
                                            member.name(),
                                            member.disk(),
                                            member.address(),
                                            testbed.hosts().size(),
                                            testbed.hosts().stream()
                                                    .map(host -> '"' + host.address() + '"')
                                                    .collect(Collectors.joining(", ")),
                                            MANAGEMENT_TOKEN));
            List<String> command =
                    new ArrayList<>(List.of(program.toString(), "agent", "-config-file=" + configuration));
            command.addAll(options);
            member.start(command);
        }

        @Override
        public void initialize() {
            allowWriteCheck(true);
            saveToken(issueAgentToken());
            allowClient(true);
            require(
                    testbed.hosts().get(0),
                    "PUT /v1/acl/token",
                    JsonObject.of("SecretID", CLIENT_TOKEN, "Policies", List.of(JsonObject.of("Name", "lab"))));
        }

        @Override
        public void allowWriteCheck(boolean allowed) {
            putPolicy("quorumwatch", POLICY + (allowed ? WRITE_CHECK : ""));
        }

        @Override
        public void allowClient(boolean allowed) {
            putPolicy("lab", "key_prefix \"lab\" { policy = \"%s\" }".formatted(allowed ? "write" : "deny"));
        }

        private void putPolicy(String name, String rules) {
            Host first = testbed.hosts().get(0);
            String id = Http.retry("the policies are listed", () -> send(first, "GET /v1/acl/policies", ""))
                    .json()
                    .valueStream()
                    .filter(policy -> policy.path("Name").asText().equals(name))
                    .map(policy -> "/" + policy.path("ID").asText())
                    .findFirst()
                    .orElse("");
            require(first, "PUT /v1/acl/policy" + id, JsonObject.of("Name", name, "Rules", rules));
        }

        @Override
        public String issueAgentToken() {
            Host first = testbed.hosts().get(0);
            Http.Response token = require(
                    first,
                    "PUT /v1/acl/token",
                    JsonObject.of("Policies", List.of(JsonObject.of("Name", "quorumwatch"))));
            return token.json().path("SecretID").asText();
        }

        @Override
        public Undo revokeAgentCredentials() {
            revoke(savedToken());
            return () -> saveToken(issueAgentToken());
        }

        @Override
        public Optional<String> connectionLimitSetting() {
            return Optional.of("http_max_conns_per_client");
        }

        @Override
        public Undo exhaustAgentConnections() {
            return IdleConnections.hold(testbed.hosts(), HTTP_PORT, MAX_CONNECTIONS_PER_CLIENT);
        }

        @Override
        public void revoke(String token) {
            Host first = testbed.hosts().get(0);
            String accessor = Http.retry(
                            "the agent's token is found",
                            () -> Http.send(first, HTTP_PORT, "GET /v1/acl/token/self", "", "X-Consul-Token: " + token))
                    .json()
                    .path("AccessorID")
                    .asText();
            require(first, "DELETE /v1/acl/token/" + accessor, new JsonObject());
        }

        @Override
        public boolean write(Host member, int bytes) {
            return Http.send(member, HTTP_PORT, "PUT /v1/kv/lab", "x".repeat(bytes), "X-Consul-Token: " + CLIENT_TOKEN)
                    .ok();
        }

        @Override
        public void use(Host member, Consumer<Boolean> written, Consumer<Boolean> usable) {
            new ReadBack(HTTP_PORT, "/v1/kv/lab/", "VALUE", "?raw", "X-Consul-Token: " + CLIENT_TOKEN)
                    .run(member, written, usable);
        }

        @Override
        public boolean create(Host member, int number) {
            return Http.send(
                            member,
                            HTTP_PORT,
                            "PUT /v1/kv/lab/record-" + number,
                            "x",
                            "X-Consul-Token: " + CLIENT_TOKEN)
                    .ok();
        }

        @Override
        public boolean exists(Host member, int number) {
            return send(member, "GET /v1/kv/lab/record-" + number, "").ok();
        }

        @Override
        public boolean votesWhenEmpty() {
            return true;
        }

        @Override
        public boolean hasApplied(Host member, int number) {
            return send(member, "GET /v1/kv/lab/record-" + number + "?stale", "")
                    .ok();
        }

        @Override
        public Map<String, String> clients() {
            return Map.of("consul", "'" + program + "'");
        }

        @Override
        public Map<String, String> shell(Host member) {
            return withTls(
                    "CONSUL",
                    Map.of(
                            "DATA_DIR", member.disk() + "/data",
                            "CONSUL_HTTP_ADDR", "https://" + member.address() + ":" + HTTP_PORT,
                            "CONSUL_HTTP_TOKEN", MANAGEMENT_TOKEN));
        }

        @Override
        public Optional<Host> leader() {
            return testbed.hosts().stream()
                    .filter(host ->
                            send(host, "GET /v1/status/leader", "").body().contains(host.address() + ":"))
                    .findFirst();
        }

        @Override
        public int peerPort() {
            return RPC_PORT;
        }

        @Override
        public String configuration(Host member) {
            return "{name: %s, metrics: '%s://%s:%d'}".formatted(member.name(), scheme(), member.address(), HTTP_PORT);
        }
    }
}
