package io.quorumwatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.HttpProbe;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.junit5.VertxExtension;
import java.net.URI;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The agent's router, mounted in a host's, takes only the agent's own paths. */
@Timeout(Waiting.SECONDS)
@ExtendWith(VertxExtension.class)
class HostedRouterVertxTest {

    @ParameterizedTest(name = "under ''{0}'', agent first: {1}")
    @CsvSource({"'', true", "'', false", "/qw, true", "/qw, false"})
    void theHostKeepsItsRoutesAndErrorHandlers(String prefix, boolean agentFirst, Vertx vertx) {
        Agent agent = new Agent(new AgentOptions());
        vertx.deployVerticle(agent).await();
        Router router = Router.router(vertx);
        if (agentFirst) {
            router.route(prefix + "/*").subRouter(agent.router());
        }
        router.get(prefix + "/orders").handler(request -> end(request, 200, "orders"));
        router.get(prefix + "/broken").handler(request -> request.fail(500));
        if (!agentFirst) {
            router.route(prefix + "/*").subRouter(agent.router());
        }
        router.errorHandler(404, request -> end(request, 404, "the host's 404"));
        router.errorHandler(500, request -> end(request, 500, "the host's 500"));
        HttpServer server = vertx.createHttpServer()
                .requestHandler(router)
                .listen(0, "127.0.0.1")
                .await();
        HttpProbe http = new HttpProbe(URI.create("http://127.0.0.1:" + server.actualPort()));

        assertThat(http.get(prefix + "/metrics").body()).contains("quorumwatch_");
        assertThat(http.get(prefix + "/orders").body()).isEqualTo("orders");
        assertThat(http.get(prefix + "/nothing").body()).isEqualTo("the host's 404");
        assertThat(http.get(prefix + "/broken").body()).isEqualTo("the host's 500");
    }

    private static void end(RoutingContext request, int status, String body) {
        var unused = request.response().setStatusCode(status).end(body);
    }
}
