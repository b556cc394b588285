package io.quorumwatch.integration.servers;

import io.quorumwatch.testing.process.FreePorts;
import io.quorumwatch.testing.process.Programs;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Vault with Raft storage and TLS. The agent's token has only the manual's policy. */
class VaultIT {

    @Test
    void isScrapedAndCheckedAsTheManualDescribes() throws Exception {
        Path vault = Programs.require("vault-lab");
        Path openssl = Programs.require("openssl");
        ManualPage page = ManualPage.of("vault");
        List<Integer> ports = FreePorts.takeStable(2);
        try (Node node = new Node("vault")) {
            // The second name is the one that the chart's example verifies.
            node.run(
                    openssl,
                    "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=vault -keyout key.pem"
                            + " -out vault-ca.pem -addext subjectAltName=IP:127.0.0.1,DNS:vault-0.vault-internal");
            node.write("vault.hcl", configuration(page, ports.get(0), ports.get(1)));
            node.export("VAULT_ADDR", "https://127.0.0.1:" + ports.get(0));
            node.export("VAULT_CACERT", "vault-ca.pem");
            node.export("VAULT_CLIENT_TIMEOUT", Node.LIMIT.toSeconds() + "s");
            // Otherwise a library in Vault can start a D-Bus daemon, which outlives it.
            node.export("DBUS_SESSION_BUS_ADDRESS", "/dev/null");
            node.start(vault, "server -config=vault.hcl");
            node.awaitLog("Vault server started");

            JsonObject secrets =
                    new JsonObject(node.run(vault, "operator init -key-shares=1 -key-threshold=1 -format=json"));
            node.run(
                    vault,
                    "operator unseal " + secrets.getJsonArray("unseal_keys_hex").getString(0));
            node.awaitLog("acquired lock, enabling active operation");
            node.export("VAULT_TOKEN", secrets.getString("root_token"));
            node.write("policy.hcl", page.block("capabilities"));
            node.await("Vault is active", () -> node.run(vault, "policy write quorumwatch policy.hcl"));
            node.write("token", node.run(vault, "token create -policy=quorumwatch -no-default-policy -field=token"));

            new Monitoring(page, node, ports.get(0))
                    .with("{bearer-token-file: token, write-check: true}")
                    .assertPasses("connect", "write");

            // Renewing by an increment shortens the token's life, but not its creation TTL.
            String token = Files.readString(node.directory().resolve("token"));
            node.run(vault, "token renew -increment=1h " + token);
            new Monitoring(page, node, ports.get(0))
                    .with("{bearer-token-file: token}")
                    .assertWarns("token-expiring");
        }
    }

    private static String configuration(ManualPage page, int apiPort, int clusterPort) {
        String listener = "listener \"tcp\" {\n";
        String settings = page.block(listener).replace(listener, listener + """
                address = "127.0.0.1:%d"
                cluster_address = "127.0.0.1:%d"
                tls_cert_file = "vault-ca.pem"
                tls_key_file = "key.pem"
                """.formatted(apiPort, clusterPort));
        return settings + """
                api_addr = "https://127.0.0.1:%d"
                cluster_addr = "https://127.0.0.1:%d"
                disable_mlock = true
                storage "raft" {
                  path = "."
                  node_id = "vault-1"
                }
                """.formatted(apiPort, clusterPort);
    }
}
