package io.quorumwatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.subscriber.FakeCluster;
import io.quorumwatch.testing.Waiting;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import io.vertx.junit5.VertxExtension;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** The health routes on a host's own server. The member is a mock. */
@Timeout(Waiting.SECONDS)
@ExtendWith(VertxExtension.class)
class HealthRouterVertxTest {

    private static final String READY = "200 {\"status\":\"ready\"}";
    private static final String NOT_READY = "503 {\"status\":\"not_ready\"}";
    private static final List<String> PROBES =
            List.of("/readyz", "/health", "/health/kv", "/health/kv/service", "/health/kv/members/m1");

    private EmbeddingHost host;
    private Agent agent;
    private int port;

    @BeforeEach
    void mountTheRouter(Vertx vertx) throws Exception {
        host = new EmbeddingHost(vertx);
        agent = new Agent(new AgentOptions().addCluster(host.cluster("kv")));
        Router router = Router.router(vertx);
        router.route("/ops/*").subRouter(agent.healthRouter());
        router.route().handler(request -> {
            var unused = request.response().setStatusCode(418).end("host");
        });
        port = vertx.createHttpServer()
                .requestHandler(router)
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
    }

    @Test
    void followsTheAgentFromBeforeItsStartUntilAfterItsStop(Vertx vertx) {
        assertThat(PROBES).allSatisfy(path -> assertThat(get(path)).isEqualTo(NOT_READY));
        assertThat(get("/livez")).startsWith("200");

        String deployment = vertx.deployVerticle(agent).await();
        EmbeddingHost.await(() ->
                assertThat(PROBES).allSatisfy(path -> assertThat(get(path)).startsWith("200")));
        assertThat(get("/health/typo")).isEqualTo("404 {\"status\":\"not_found\"}");
        assertThat(List.of("/", "/metrics", "/api/v1/incidents", "/page/main.js"))
                .allSatisfy(path -> assertThat(get(path)).isEqualTo("418 host"));

        vertx.undeploy(deployment).await();
        assertThat(PROBES).allSatisfy(path -> assertThat(get(path)).isEqualTo("503 {\"status\":\"shutting_down\"}"));
    }

    @Test
    void followsAFakeCluster(Vertx vertx) {
        FakeCluster kv = FakeCluster.starting(vertx, "kv", "m1", "m2", "m3");
        assertThat(PROBES).allSatisfy(path -> assertThat(get(path)).isEqualTo(NOT_READY));
        assertThat(get("/health/kv?unknown=keep")).startsWith("200");

        kv.serve("m1").await();
        assertThat(PROBES).allSatisfy(path -> assertThat(get(path)).isEqualTo(READY));
        assertThat(get("/health/typo")).startsWith("404");

        kv.holdElection().await();
        assertThat(get("/health/kv")).startsWith("200");
        assertThat(get("/health/kv/members/m1")).isEqualTo(NOT_READY);
        assertThat(get("/health/kv/members/m2")).isEqualTo(READY);

        kv.goDown("kv is down.").await();
        assertThat(get("/health/kv?unknown=keep")).isEqualTo(NOT_READY);
        assertThat(get("/readyz")).isEqualTo(READY);

        kv.loseAgent().await();
        assertThat(PROBES).allSatisfy(path -> assertThat(get(path)).isEqualTo(NOT_READY));
    }

    private String get(String path) {
        HttpResponse<String> response =
                host.send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/ops" + path)));
        return response.statusCode() + " " + response.body();
    }
}
