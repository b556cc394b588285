package io.quorumwatch.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.cli.CliHarness;
import io.quorumwatch.cli.CliHarness.Ended;
import io.quorumwatch.testing.ConfigSchemas;
import io.quorumwatch.testing.Endpoints;
import io.quorumwatch.testing.FakeAnswer;
import io.quorumwatch.testing.FakeMember;
import io.quorumwatch.testing.chain.FakeChain;
import io.quorumwatch.testing.chain.FakeNode;
import io.quorumwatch.testing.chain.FakeProvider;
import io.vertx.core.Vertx;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@ExtendWith(VertxExtension.class)
@Tag("slow")
class InitCommandVertxTest {

    private static final String TLS = "src/test/resources/tls/";

    private final CliHarness cli = CliHarness.ofProgram();

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({
        "etcd, /metrics, etcd-member.prom",
        "zipnet, /metrics, mosaik-member.prom",
        "mosaik, /metrics, mosaik-member-plain.prom",
        "zksync, /health, zksync-external-node.json"
    })
    void detectsTheProfileAndPath(String profile, String path, String response, Vertx vertx) throws Exception {
        String first = serve(vertx, Endpoints.only(path, response));
        String second = serve(vertx, Endpoints.only(path, response));

        assertThat(checked(cli.run("init", first + ",http://" + second + "/")))
                .contains("1 cluster, 2 members", "profile " + profile, first + path, second + path);
    }

    @Test
    void zipnetGetsTheSettingsThatTwoAlertsNeed(Vertx vertx) throws Exception {
        assertThat(cli.run("init", serve(vertx, Endpoints.only("/metrics", "mosaik-member.prom")))
                        .out())
                .contains("#   logs:", "ticket-expiry", "min-participants", "round-period");
    }

    @Test
    void differentSystemsBecomeSeparateClusters(Vertx vertx) throws Exception {
        try (FakeProvider provider = new FakeProvider()) {
            String chain =
                    provider.serve(new FakeNode(new FakeChain(10, Instant.now().minusSeconds(60))));
            String main = provider.serve(JsonObject.of(
                    "status", "ready", "components", JsonObject.of("state_keeper", JsonObject.of("status", "ready"))));
            String netsy = serve(vertx, FakeAnswer.page("netsy_state_health{state=\"healthy\"} 1\n"));

            Ended init = cli.run("init", "--name", "prod", chain, chain + "/v2/provider-key", main, netsy);

            assertThat(init.out()).contains(chain + "/\n", chain + "/v2/provider-key");
            assertThat(init.err()).contains("url-file");
            assertThat(checked(init))
                    .contains("prod.interop, profile interop", "profile netsy", ", main, " + main + "/health");
        }
    }

    @Test
    void aNodeWithoutCommitteeMetricsDoesNotBecomeAVoter(Vertx vertx) throws Exception {
        String server = serve(vertx, Endpoints.only("/metrics", "mosaik-member.prom"));
        String other = serve(vertx, FakeAnswer.page("mosaik_network_ingress_bytes 5\n"));

        assertThat(checked(cli.run("init", server, other)))
                .contains("1 cluster", server + ", committee", other + ", client");
    }

    @ParameterizedTest
    @CsvSource({"1, '1 cluster, 3 members'", "2, '2 clusters, 4 members'"})
    void anotherInstanceIsAnotherClusterOnlyIfSeveralServersHaveIt(int others, String expected, Vertx vertx)
            throws Exception {
        String page = Files.readString(Path.of("src/test/resources/pages/mosaik-member.prom"));
        List<String> arguments = new ArrayList<>(List.of("init"));
        for (int i = 0; i < 2 + others; i++) {
            arguments.add(serve(vertx, FakeAnswer.page(i < 2 ? page : page.replace("acme.mainnet", "acme.main"))));
        }

        Ended init = cli.run(arguments.toArray(String[]::new));

        Path config = Files.writeString(directory.resolve("quorumwatch.yaml"), init.out());
        assertThat(cli.run("check", config.toString()).out()).contains(expected);
    }

    @Test
    void usesMutualTlsAndAToken(Vertx vertx) throws Exception {
        NetServerOptions tls = new NetServerOptions()
                .setSsl(true)
                .setClientAuth(ClientAuth.REQUIRED)
                .setKeyCertOptions(
                        new PemKeyCertOptions().setCertPath(TLS + "member.pem").setKeyPath(TLS + "member.key"))
                .setTrustOptions(new PemTrustOptions().addCertPath(TLS + "agent.pem"));
        String address = "127.0.0.1:"
                + FakeMember.start(vertx, protectedBy("Bearer hunter2"), tls).port();
        Path token = Files.writeString(directory.resolve("a: ${token}"), "hunter2\n");

        Ended init = cli.run(
                "init",
                address,
                "--server-name=member.test",
                "--ca-file=" + TLS + "authority.pem",
                "--cert-file=" + TLS + "agent.pem",
                "--key-file=" + TLS + "agent.key",
                "--bearer-token-file=" + token);

        assertThat(checked(init)).contains("https://" + address);
        assertThat(init.out()).doesNotContain("hunter2");
        assertThat(cli.run("init", "https://" + address).err()).contains("--ca-file");
        assertThat(cli.run("init", address, "--ca-file=" + TLS + "authority.pem")
                        .err())
                .contains("set --server-name");
    }

    @Test
    void usesBasicAuthentication(Vertx vertx) throws Exception {
        String address = serve(vertx, protectedBy("Basic dTpw"));
        Path password = Files.writeString(directory.resolve("password"), "p");

        assertThat(checked(cli.run("init", address, "--username=u", "--password-file=" + password)))
                .contains("responded");
        assertThat(cli.run("init", address).err()).contains("status 401", "--username");
        assertThat(cli.run("init", "http://u:hunter2@" + address).err())
                .contains("--password-file")
                .doesNotContain("hunter2");
    }

    @Test
    void printsNothingUnlessEveryMemberIsRecognised(Vertx vertx) throws Exception {
        String known = serve(vertx, Endpoints.only("/metrics", "etcd-member.prom"));
        String exporter = serve(vertx, FakeAnswer.page("node_load1 1\n"));
        String application =
                serve(vertx, FakeAnswer.page("{\"status\":\"UP\",\"components\":{\"db\":{\"status\":\"UP\"}}}"));

        Ended init = cli.run("init", known, exporter, application);

        assertThat(init.code()).isOne();
        assertThat(init.out()).isEmpty();
        assertThat(init.errLines()).hasSize(2).allMatch(line -> line.contains("no built-in profile matches"));
    }

    private static FakeAnswer protectedBy(String authorization) throws IOException {
        return Endpoints.requiring(authorization, Endpoints.only("/metrics", "etcd-member.prom"), "401 Unauthorized");
    }

    private static String serve(Vertx vertx, FakeAnswer response) throws Exception {
        return "127.0.0.1:" + FakeMember.start(vertx, response).port();
    }

    /** Runs {@code check --live} on the output, with a timeout that suits a loaded machine. */
    private String checked(Ended init) throws IOException {
        assertThat(init.code()).as(init.err()).isZero();
        assertThat(init.out()).startsWith("# yaml-language-server: $schema=");
        assertThat(ConfigSchemas.errors(init.out())).isEmpty();
        String config = init.out().replace("    members:", "    poll-every: 1m\n    scrape-timeout: 30s\n    members:");
        Ended check = cli.run(
                "check",
                "--live",
                Files.writeString(directory.resolve("quorumwatch.yaml"), config).toString());
        assertThat(check.code()).as(check.out() + check.err()).isZero();
        return check.out();
    }
}
