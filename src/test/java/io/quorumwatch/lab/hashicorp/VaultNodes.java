package io.quorumwatch.lab.hashicorp;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.lab.testbed.Commands;
import io.quorumwatch.lab.testbed.Host;
import io.quorumwatch.lab.testbed.Http;
import io.quorumwatch.lab.testbed.Testbed;
import io.quorumwatch.lab.testbed.Time;
import io.quorumwatch.lab.testbed.Undo;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** A Vault cluster whose nodes are unsealed as soon as they start, as by an operator's script. */
final class VaultNodes implements Secured {

    static final int API_PORT = 8200;
    private static final int CLUSTER_PORT = 8201;
    private static final String POLICY = "path \"sys/storage/raft/configuration\" { capabilities = [\"read\"] }";
    private static final String WRITE_CHECK =
            "\npath \"cubbyhole/quorumwatch\" { capabilities = [\"create\", \"update\"] }";
    private static final Duration SETUP = Duration.ofSeconds(90);

    private final Path program;
    private final Testbed testbed;
    private final boolean audits;
    private final boolean agentHasToken;
    private final Set<Host> toUnseal = ConcurrentHashMap.newKeySet();
    private Undo unsealing = Undo.NOTHING;
    private volatile String unsealKey = "";
    private volatile String token = "";
    private volatile String clientToken = "";

    VaultNodes(Path program, Testbed testbed, boolean audits, boolean agentHasToken) {
        this.program = program;
        this.testbed = testbed;
        this.audits = audits;
        this.agentHasToken = agentHasToken;
    }

    @Override
    public Testbed testbed() {
        return testbed;
    }

    @Override
    public int peerPort() {
        return CLUSTER_PORT;
    }

    @Override
    public void start(Host member) {
        startSealed(member);
        toUnseal.add(member);
    }

    private void startSealed(Host member) {
        String listener = tls(member, API_PORT, """
                tls_require_and_verify_client_cert = true
                tls_client_ca_file = "%s"
                tls_cert_file = "%s"
                tls_key_file = "%s"
                """);
        String join = tls(member, API_PORT, """
                leader_ca_cert_file = "%s"
                leader_client_cert_file = "%s"
                leader_client_key_file = "%s"
                """);
        Path configuration = member.write("vault.hcl", """
                api_addr = "%5$s://%1$s:8200"
                cluster_addr = "https://%1$s:8201"
                disable_mlock = true
                listener "tcp" {
                  address = "%1$s:8200"
                  %6$s
                  telemetry { unauthenticated_metrics_access = true }
                }
                storage "raft" {
                  path = "%2$s"
                  node_id = "%3$s"
                  retry_join {
                    leader_api_addr = "%5$s://%4$s:8200"
                    %7$s
                  }
                }
                telemetry { disable_hostname = true }
                """.formatted(
                        member.address(),
                        member.disk(),
                        member.name(),
                        testbed.hosts().get(0).address(),
                        scheme(),
                        listener.isEmpty() ? "tls_disable = true" : listener,
                        join));
        // Every node writes its audit log to the same path, so each starts in its own directory.
        member.start(
                List.of("env", "--chdir=" + member.disk(), program.toString(), "server", "-config=" + configuration));
    }

    @Override
    public void initialize() {
        Host first = testbed.hosts().get(0);
        Time.require(
                "Vault listens",
                SETUP,
                () -> send(first, "GET /v1/sys/seal-status", "").ok());
        JsonNode secrets = Http.send(
                        first, API_PORT, SETUP, "PUT /v1/sys/init", "{\"secret_shares\":1,\"secret_threshold\":1}")
                .json();
        token = secrets.path("root_token").asText();
        unsealKey = secrets.at("/keys/0").asText();
        String key = "{\"key\":\"" + unsealKey + "\"}";
        unsealing = Time.repeat(
                Duration.ofSeconds(1),
                () -> toUnseal.removeIf(member -> !send(member, "PUT /v1/sys/unseal", key)
                        .json()
                        .path("sealed")
                        .asBoolean(true)));
        require(first, "POST /v1/sys/mounts/lab", "{\"type\":\"kv\"}");
        allowClient(true);
        clientToken = issueToken("lab");
        if (agentHasToken) {
            allowWriteCheck(true);
            saveToken(issueToken("quorumwatch"));
        }
        if (audits) {
            testbed.hosts()
                    .forEach(host ->
                            Commands.run("mkdir %1$s; mount -t tmpfs -o size=16m audit %1$s", auditVolume(host)));
            require(first, "PUT /v1/sys/audit/file", "{\"type\":\"file\",\"options\":{\"file_path\":\"audit/log\"}}");
        }
        Time.require(
                "autopilot has promoted every node",
                SETUP,
                () -> send(first, "GET /v1/sys/storage/raft/autopilot/state", "")
                                .json()
                                .at("/data/voters")
                                .size()
                        == testbed.hosts().size());
    }

    @Override
    public boolean write(Host member, int bytes) {
        String body = "{\"value\":\"" + "x".repeat(bytes) + "\"}";
        return Http.send(member, API_PORT, "PUT /v1/lab/key", body, "X-Vault-Token: " + clientToken)
                .ok();
    }

    @Override
    public void use(Host member, Consumer<Boolean> written, Consumer<Boolean> usable) {
        new ReadBack(API_PORT, "/v1/lab/", "{\"value\":\"VALUE\"}", "", "X-Vault-Token: " + clientToken)
                .run(member, written, usable);
    }

    @Override
    public void allowWriteCheck(boolean allowed) {
        putPolicy("quorumwatch", POLICY + (allowed ? WRITE_CHECK : ""));
    }

    @Override
    public void allowClient(boolean allowed) {
        putPolicy(
                "lab",
                "path \"lab/*\" { capabilities = [%s] }"
                        .formatted(allowed ? "\"create\", \"read\", \"update\"" : "\"deny\""));
    }

    private void putPolicy(String name, String rules) {
        require(
                testbed.hosts().get(0),
                "PUT /v1/sys/policies/acl/" + name,
                JsonObject.of("policy", rules).encode());
    }

    @Override
    public String issueAgentToken() {
        return issueToken("quorumwatch");
    }

    @Override
    public void revoke(String revoked) {
        require(
                testbed.hosts().get(0),
                "POST /v1/auth/token/revoke",
                JsonObject.of("token", revoked).encode());
    }

    private String issueToken(String policy) {
        String request = JsonObject.of("policies", List.of(policy), "no_default_policy", true)
                .encode();
        return Http.retry(
                        "Vault creates a token",
                        () -> send(testbed.hosts().get(0), "POST /v1/auth/token/create", request))
                .json()
                .at("/auth/client_token")
                .asText();
    }

    @Override
    public boolean create(Host member, int number) {
        return send(member, "PUT /v1/lab/record-" + number, "{\"value\":\"x\"}").ok();
    }

    @Override
    public boolean exists(Host member, int number) {
        return send(member, "GET /v1/lab/record-" + number, "").ok();
    }

    @Override
    public Optional<Host> leader() {
        return testbed.hosts().stream()
                .filter(host -> send(host, "GET /v1/sys/leader", "")
                        .json()
                        .path("is_self")
                        .asBoolean())
                .findFirst();
    }

    @Override
    public String configuration(Host member) {
        return "{name: %s, metrics: '%s://%s:%d'}".formatted(member.name(), scheme(), member.address(), API_PORT);
    }

    @Override
    public void startForPlan(Host member, String printed) {
        startSealed(member);
    }

    @Override
    public void startEmpty(Host member) {
        startSealed(member);
    }

    @Override
    public String input(String step) {
        return step.equals("unseal") ? unsealKey + "\n" : "";
    }

    @Override
    public Map<String, String> clients() {
        return Map.of("vault", "'" + program + "'");
    }

    @Override
    public Map<String, String> shell(Host member) {
        return withTls(
                "VAULT",
                Map.of(
                        "DATA_DIR",
                        member.disk().toString(),
                        "CONFIG_FILE",
                        member.disk() + "/vault.hcl",
                        "VAULT_ADDR",
                        "https://" + member.address() + ":" + API_PORT,
                        "VAULT_TOKEN",
                        token));
    }

    Undo stepDown(Host leader) {
        require(leader, "PUT /v1/sys/step-down", "");
        return Undo.NOTHING;
    }

    Undo restartSealed(Host member) {
        member.kill();
        startSealed(member);
        return () -> toUnseal.add(member);
    }

    Undo fillAuditVolume(Host member) {
        return member.fill(auditVolume(member));
    }

    @Override
    public void close() {
        unsealing.close();
    }

    private static Path auditVolume(Host member) {
        return member.disk().resolve("audit");
    }

    private void require(Host member, String request, String body) {
        Http.retry(member.name() + " accepts " + request, () -> send(member, request, body));
    }

    private Http.Response send(Host member, String request, String body) {
        return Http.send(member, API_PORT, request, body, "X-Vault-Token: " + token);
    }
}
