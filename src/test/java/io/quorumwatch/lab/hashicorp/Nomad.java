package io.quorumwatch.lab.hashicorp;

import io.quorumwatch.lab.Cluster;
import io.quorumwatch.lab.CommonFaults;
import io.quorumwatch.lab.Fault;
import io.quorumwatch.lab.HealthRoute;
import io.quorumwatch.lab.Resizable;
import io.quorumwatch.lab.Scenarios;
import io.quorumwatch.lab.SystemUnderTest;
import io.quorumwatch.lab.drill.CommonDrills;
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
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Nomad servers with ACLs and without clients. The agent has only the policy that the manual asks for. */
public final class Nomad implements SystemUnderTest {

    private static final int HTTP_PORT = 4646;
    private static final int MAX_CONNECTIONS_PER_CLIENT = 100;
    private static final int RPC_PORT = 4647;

    private static final String MANAGEMENT_TOKEN = "00000000-0000-4000-8000-000000000001";
    private static final String POLICY = "agent { policy = \"read\" }\noperator { policy = \"read\" }";
    private static final String WRITE_CHECK =
            "\nnamespace \"default\" { variables { path \"quorumwatch/check\" { capabilities = [\"destroy\"] } } }";

    private final Path program;

    public Nomad(Path program) {
        this.program = program;
    }

    @Override
    public String name() {
        return "nomad";
    }

    @Override
    public Optional<HealthRoute> healthRoute() {
        return Optional.of(new HealthRoute(HTTP_PORT, "/v1/agent/health"));
    }

    @Override
    public List<Fault> faults() {
        List<Fault> faults = new ArrayList<>(Scenarios.standard(CommonFaults.each(Nomad::transferLeadership)));
        faults.addAll(Scenarios.further());
        return faults;
    }

    private static Undo transferLeadership(Cluster cluster, Host leader) {
        String request = "PUT /v1/operator/raft/transfer-leadership?address=%s:%d"
                .formatted(cluster.testbed().others(List.of(leader)).get(0).address(), RPC_PORT);
        Time.require(
                "leadership has moved",
                Duration.ofSeconds(30),
                () -> send(leader, request, "").ok());
        return Undo.NOTHING;
    }

    @Override
    public List<Drill> drills() {
        return CommonDrills.ofMajority(Drill.degradation("every-leader-crashes", CommonDrills::crashEveryLeader));
    }

    @Override
    public List<RecoveryDrill> recoveries() {
        return List.of(RecoveryDrill.emptyReplacements("empty-replacements", scene -> {}), RecoveryDrill.TWO_OF_FIVE);
    }

    @Override
    public Cluster create(Testbed testbed, List<Fault> faults) {
        return new Servers(program, testbed, new AtomicReference<>(MANAGEMENT_TOKEN));
    }

    @Override
    public Set<String> acceptedCauses(String kind) {
        return Scenarios.acceptedCauses(kind);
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
        return Http.send(member, HTTP_PORT, request, body, "X-Nomad-Token: " + MANAGEMENT_TOKEN);
    }

    private record Servers(Path program, Testbed testbed, AtomicReference<String> clientToken)
            implements Secured, Resizable {

        @Override
        public void start(Host member) {
            String tls = tls(member, HTTP_PORT, """
                    tls {
                      http = true
                      rpc = true
                      verify_server_hostname = true
                      verify_https_client = true
                      ca_file = "%s"
                      cert_file = "%s"
                      key_file = "%s"
                    }
                    """, "server.global.nomad");
            Path configuration = member.write(
                    "nomad.hcl",
                    tls
                            + """
                    name = "%s"
                    data_dir = "%s/data"
                    bind_addr = "%s"
                    disable_update_check = true
                    leave_on_interrupt = true
                    server {
                      enabled = true
                      bootstrap_expect = %d
                      server_join {
                        retry_join = [%s]
                        retry_interval = "2s"
                      }
                    }
                    acl { enabled = true }
                    consul {
                      auto_advertise = false
                      server_auto_join = false
                      client_auto_join = false
                    }
                    """.formatted(
                                            member.name(),
                                            member.disk(),
                                            member.address(),
                                            testbed.hosts().size(),
                                            testbed.hosts().stream()
                                                    .map(host -> '"' + host.address() + '"')
                                                    .collect(Collectors.joining(", "))));
            member.start(List.of(program.toString(), "agent", "-config=" + configuration));
        }

        @Override
        public void initialize() {
            Host first = testbed.hosts().get(0);
            require(first, "POST /v1/acl/bootstrap", JsonObject.of("BootstrapSecret", MANAGEMENT_TOKEN));
            allowWriteCheck(true);
            saveToken(issueToken("quorumwatch"));
            allowClient(true);
            clientToken.set(issueToken("lab"));
        }

        @Override
        public void allowWriteCheck(boolean allowed) {
            putPolicy("quorumwatch", POLICY + (allowed ? WRITE_CHECK : ""));
        }

        @Override
        public void allowClient(boolean allowed) {
            String rules = "namespace \"default\" { variables { path \"lab*\" { capabilities = [%s] } } }";
            putPolicy("lab", rules.formatted(allowed ? "\"write\", \"read\"" : "\"deny\""));
        }

        private void putPolicy(String name, String rules) {
            require(testbed.hosts().get(0), "POST /v1/acl/policy/" + name, JsonObject.of("Name", name, "Rules", rules));
        }

        @Override
        public String issueAgentToken() {
            return issueToken("quorumwatch");
        }

        private String issueToken(String policy) {
            JsonObject request = JsonObject.of("Type", "client", "Policies", List.of(policy));
            return require(testbed.hosts().get(0), "POST /v1/acl/token", request)
                    .json()
                    .path("SecretID")
                    .asText();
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
                            () -> Http.send(first, HTTP_PORT, "GET /v1/acl/token/self", "", "X-Nomad-Token: " + token))
                    .json()
                    .path("AccessorID")
                    .asText();
            require(first, "DELETE /v1/acl/token/" + accessor, new JsonObject());
        }

        /** Nomad skips the Raft log if a variable keeps its value. */
        @Override
        public boolean write(Host member, int bytes) {
            String body = "{\"Items\":{\"value\":\"%s%d\"}}".formatted("x".repeat(bytes), System.nanoTime());
            return Http.send(member, HTTP_PORT, "PUT /v1/var/lab", body, "X-Nomad-Token: " + clientToken.get())
                    .ok();
        }

        @Override
        public void use(Host member, Consumer<Boolean> written, Consumer<Boolean> usable) {
            new ReadBack(
                            HTTP_PORT,
                            "/v1/var/lab/",
                            "{\"Items\":{\"value\":\"VALUE\"}}",
                            "",
                            "X-Nomad-Token: " + clientToken.get())
                    .run(member, written, usable);
        }

        @Override
        public boolean create(Host member, int number) {
            return send(member, "PUT /v1/var/lab/record-" + number, "{\"Items\":{\"value\":\"x\"}}")
                    .ok();
        }

        @Override
        public boolean exists(Host member, int number) {
            return send(member, "GET /v1/var/lab/record-" + number, "").ok();
        }

        @Override
        public boolean votesWhenEmpty() {
            return true;
        }

        @Override
        public boolean hasApplied(Host member, int number) {
            return send(member, "GET /v1/var/lab/record-" + number + "?stale", "")
                    .ok();
        }

        @Override
        public Map<String, String> clients() {
            return Map.of("nomad", "'" + program + "'");
        }

        @Override
        public Map<String, String> shell(Host member) {
            return withTls(
                    "NOMAD",
                    Map.of(
                            "DATA_DIR", member.disk() + "/data/server",
                            "NOMAD_ADDR", "https://" + member.address() + ":" + HTTP_PORT,
                            "NOMAD_TOKEN", MANAGEMENT_TOKEN));
        }

        @Override
        public Optional<Host> leader() {
            return testbed.hosts().stream()
                    .filter(host ->
                            send(host, "GET /v1/status/leader", "").body().contains(host.address() + ":"))
                    .findFirst();
        }

        @Override
        public void join(Host member, List<Host> current) {
            start(member);
            Time.require(
                    member.name() + " votes",
                    Duration.ofSeconds(90),
                    () -> voters(current.get(0)).contains(member.name() + ".global"));
        }

        @Override
        public void retire(Host member, Host through) {
            if (send(through, "GET /v1/status/leader", "").body().contains(member.address() + ":")) {
                require(
                        member,
                        "PUT /v1/operator/raft/transfer-leadership?address=%s:%d"
                                .formatted(through.address(), RPC_PORT),
                        JsonObject.of());
            }
            Commands.run("kill -INT %d", member.pid());
            String name = member.name() + ".global";
            Time.require(name + " has left", Duration.ofSeconds(90), () -> {
                List<String> voters = voters(through);
                return !voters.isEmpty() && !voters.contains(name);
            });
        }

        private static List<String> voters(Host through) {
            return send(through, "GET /v1/operator/raft/configuration", "")
                    .json()
                    .path("Servers")
                    .valueStream()
                    .filter(server -> server.path("Voter").asBoolean())
                    .map(server -> server.path("Node").asText())
                    .toList();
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
