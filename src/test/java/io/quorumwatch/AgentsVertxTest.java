package io.quorumwatch;

import static org.assertj.core.api.Assertions.assertThat;

import at.favre.lib.crypto.bcrypt.BCrypt;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.server.WebConfig;
import io.quorumwatch.metrics.VertxMetrics;
import io.quorumwatch.testing.FakeAnswer;
import io.quorumwatch.testing.FakeMember;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.Eventually;
import io.quorumwatch.testing.process.HttpProbe;
import io.quorumwatch.testing.process.MetricsPage;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(VertxExtension.class)
class AgentsVertxTest {

    @TempDir
    private Path directory;

    @Test
    void monitorsAndReloadsWithoutAnHttpServer(Vertx vertx) throws Exception {
        Path file = configuration(vertx, "listen: none");
        PrometheusMeterRegistry registry = VertxMetrics.newRegistry();
        Agent agent = new Agent(new AgentOptions().setConfigFile(file).setRegistry(registry));

        assertThat(await(vertx.deployVerticle(agent))).isNotNull();

        assertThat(agent.listen()).isEqualTo("none");
        Eventually.passes(
                "the host's registry shows the member",
                Waiting.LIMIT,
                () -> assertThat(MetricsPage.parse(registry.scrape())
                                .value("quorumwatch_member_up", Map.of("member", "a")))
                        .isEqualTo(1));
        assertThat(await(agent.reload(Agents.loadConfig(file)))).isNull();
        assertThat(await(agent.shutDown())).isNull();
        assertThat(registry.scrape()).doesNotContain("quorumwatch_");
    }

    @Test
    void appliesTheWebConfigurationFile(Vertx vertx) throws Exception {
        String hash = BCrypt.withDefaults().hashToString(4, "test".toCharArray());
        assertThat(Files.writeString(directory.resolve("web.yaml"), "basic_auth_users: {user: '" + hash + "'}"))
                .exists();
        Agent agent = new Agent(new AgentOptions()
                .setConfigFile(configuration(vertx, "listen: '127.0.0.1:0', web-config-file: web.yaml")));

        assertThat(await(vertx.deployVerticle(agent))).isNotNull();

        assertThat(new HttpProbe(URI.create("http://" + agent.listen()))
                        .get("/metrics")
                        .status())
                .isEqualTo(401);
    }

    @Test
    void aReloadWithoutWebConfigurationKeepsTheLatestUsers(Vertx vertx) throws Exception {
        Path file = configuration(vertx, "listen: '127.0.0.1:0', web-config-file: web.yaml");
        WebConfig revoked = users(file, "old");
        Agent agent = new Agent(new AgentOptions().setConfigFile(file));
        assertThat(await(vertx.deployVerticle(agent))).isNotNull();
        AgentConfig config = Agents.loadConfig(file);
        WebConfig rotated = users(file, "new");
        assertThat(rotated).isNotEqualTo(revoked);

        var unused = await(agent.reload(config, rotated).compose(done -> agent.reload(config)));

        assertThat(status(agent, "old")).isEqualTo(401);
        assertThat(status(agent, "new")).isEqualTo(200);
    }

    private WebConfig users(Path configuration, String password) throws Exception {
        String hash = BCrypt.withDefaults().hashToString(4, password.toCharArray());
        Files.writeString(directory.resolve("web.yaml"), "basic_auth_users: {user: '" + hash + "'}");
        return Agents.loadWebConfig(Agents.loadConfig(configuration));
    }

    private static int status(Agent agent, String password) throws Exception {
        var connection = (HttpURLConnection)
                URI.create("http://" + agent.listen() + "/livez").toURL().openConnection();
        connection.setReadTimeout((int) Waiting.LIMIT.toMillis());
        connection.setRequestProperty(
                "Authorization",
                "Basic " + Base64.getEncoder().encodeToString(("user:" + password).getBytes(StandardCharsets.UTF_8)));
        try {
            return connection.getResponseCode();
        } finally {
            connection.disconnect();
        }
    }

    private Path configuration(Vertx vertx, String http) throws Exception {
        FakeMember member = FakeMember.start(vertx, FakeAnswer.page("etcd_server_has_leader 1\n"));
        return Files.writeString(directory.resolve("quorumwatch.yaml"), """
                agent: {id: embedded, journal-directory: none}
                http: {%s}
                clusters: [{name: kv, profile: etcd, members: [{name: a, metrics: "%s"}]}]
                """.formatted(http, member.metrics()));
    }

    private static <T> T await(Future<T> future) throws TimeoutException {
        return future.await(Waiting.SECONDS, TimeUnit.SECONDS);
    }
}
