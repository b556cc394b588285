package io.quorumwatch.integration.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.testing.process.FreePorts;
import io.quorumwatch.testing.process.Programs;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A Nomad server with ACLs and mutual TLS. The agent's token has only the manual's policy. */
class NomadIT {

    @Test
    void isScrapedAndCheckedAsTheManualDescribes() throws Exception {
        Path nomad = Programs.require("nomad-lab");
        ManualPage page = ManualPage.of("nomad");
        List<Integer> ports = FreePorts.takeStable(3);
        try (Node node = new Node("nomad")) {
            node.run(nomad, "tls ca create");
            node.run(nomad, "tls cert create -server");
            node.run(nomad, page.inline("nomad tls cert create").substring("nomad ".length()));
            node.write("nomad.hcl", configuration(node.directory(), ports));
            node.export("NOMAD_ADDR", "https://127.0.0.1:" + ports.get(0));
            node.export("NOMAD_CACERT", "nomad-agent-ca.pem");
            node.export("NOMAD_CLIENT_CERT", "global-cli-nomad.pem");
            node.export("NOMAD_CLIENT_KEY", "global-cli-nomad-key.pem");
            node.start(nomad, "agent -config=nomad.hcl");
            node.awaitLog("cluster leadership acquired");

            node.export("NOMAD_TOKEN", secret(node.run(nomad, "acl bootstrap -json")));
            node.write("policy.hcl", page.block("policy ="));
            node.run(nomad, "acl policy apply quorumwatch policy.hcl");
            node.write("token", secret(node.run(nomad, "acl token create -policy=quorumwatch -json")));

            new Monitoring(page, node, ports.get(0))
                    .with("{bearer-token-file: token, write-check: true}")
                    .assertPasses("read", "write");

            node.write("malformed-token", "abc");
            new Monitoring(page, node, ports.get(0))
                    .with("{bearer-token-file: malformed-token}")
                    .assertDenied();

            node.run(nomad, "operator scheduler set-config -reject-job-registration=true -pause-eval-broker=true");
            new Monitoring(page, node, ports.get(0))
                    .with("{bearer-token-file: token, thresholds: {jobs-rejected: {warning: 0s}}}")
                    .assertWarns("jobs-rejected");

            Runbook runbook = Runbook.of(Profiles.load().profile("nomad").catalogue());
            for (String condition : List.of("jobs-rejected", "broker-paused")) {
                String command =
                        runbook.remedies().get(condition).get(0).template().split("`", -1)[1];
                node.run(nomad, command.substring("nomad ".length()));
            }
            assertThat(new JsonObject(node.run(nomad, "operator scheduler get-config -json"))
                            .getJsonObject("SchedulerConfig")
                            .getMap())
                    .containsEntry("RejectJobRegistration", false)
                    .containsEntry("PauseEvalBroker", false);
        }
    }

    private static String secret(String token) {
        return new JsonObject(token).getString("SecretID");
    }

    /** Without a client there is no fingerprinting. The absent socket keeps Nomad away from a Consul on this machine. */
    private static String configuration(Path directory, List<Integer> ports) {
        return """
                name = "nomad-1"
                data_dir = "%1$s/data"
                bind_addr = "127.0.0.1"
                disable_update_check = true
                ports { http = %2$d, rpc = %3$d, serf = %4$d }
                advertise { http = "127.0.0.1", rpc = "127.0.0.1", serf = "127.0.0.1" }
                server { enabled = true, bootstrap_expect = 1, num_schedulers = 1 }
                acl { enabled = true }
                tls {
                  http = true
                  rpc = true
                  verify_server_hostname = true
                  verify_https_client = true
                  ca_file = "nomad-agent-ca.pem"
                  cert_file = "global-server-nomad.pem"
                  key_file = "global-server-nomad-key.pem"
                }
                consul {
                  address = "unix://%1$s/absent.sock"
                  auto_advertise = false
                  server_auto_join = false
                  client_auto_join = false
                }
                """.formatted(directory, ports.get(0), ports.get(1), ports.get(2));
    }
}
