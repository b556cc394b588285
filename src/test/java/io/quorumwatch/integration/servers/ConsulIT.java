package io.quorumwatch.integration.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.testing.process.FreePorts;
import io.quorumwatch.testing.process.Programs;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** A Consul server with ACLs and mutual TLS. The agent's token has only the manual's policy. */
class ConsulIT {

    @Test
    void isScrapedAndCheckedAsTheManualDescribes() throws Exception {
        Path consul = Programs.require("consul-1.7");
        ManualPage page = ManualPage.of("consul");
        List<Integer> ports = FreePorts.takeStable(3);
        String management = UUID.randomUUID().toString();
        try (Node node = new Node("consul")) {
            node.run(consul, "tls ca create");
            node.run(consul, "tls cert create -server");
            node.run(consul, page.inline("consul tls cert create").substring("consul ".length()));
            node.write("consul.hcl", configuration(ports, management));
            node.export("CONSUL_HTTP_ADDR", "https://127.0.0.1:" + ports.get(0));
            node.export("CONSUL_HTTP_TOKEN", management);
            node.export("CONSUL_CACERT", "consul-agent-ca.pem");
            node.export("CONSUL_CLIENT_CERT", "dc1-cli-consul-0.pem");
            node.export("CONSUL_CLIENT_KEY", "dc1-cli-consul-0-key.pem");
            node.start(consul, "agent -config-file=consul.hcl");
            node.awaitLog("member joined, marking health alive");

            node.await("Consul has left its legacy ACL mode", () -> node.run(consul, "acl policy list"));
            node.write("policy.hcl", page.block("policy ="));
            node.run(consul, "acl policy create -name=quorumwatch -rules=@policy.hcl");
            String token = UUID.randomUUID().toString();
            node.run(consul, "acl token create -policy-name=quorumwatch -secret=" + token);
            node.write("token", token);

            new Monitoring(page, node, ports.get(0))
                    .with("{bearer-token-file: token, write-check: true}")
                    .assertPasses("read", "write");

            assertThat(node.run(consul, "kv get quorumwatch/check")).isEqualTo("1");
        }
    }

    private static String configuration(List<Integer> ports, String managementToken) {
        return """
                node_name = "consul-1"
                data_dir = "data"
                bind_addr = "127.0.0.1"
                client_addr = "127.0.0.1"
                disable_update_check = true
                disable_host_node_id = true
                server = true
                bootstrap_expect = 1
                performance { raft_multiplier = 1 }
                ports { https = %1$d, server = %2$d, serf_lan = %3$d, serf_wan = -1, http = -1, dns = -1 }
                ca_file = "consul-agent-ca.pem"
                cert_file = "dc1-server-consul-0.pem"
                key_file = "dc1-server-consul-0-key.pem"
                verify_incoming = true
                verify_outgoing = true
                verify_server_hostname = true
                acl {
                  enabled = true
                  default_policy = "deny"
                  tokens { master = "%4$s", agent = "%4$s" }
                }
                """.formatted(ports.get(0), ports.get(1), ports.get(2), managementToken);
    }
}
