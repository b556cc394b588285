package example;

import io.quorumwatch.Agent;
import io.quorumwatch.AgentOptions;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.ext.healthchecks.HealthChecks;
import io.vertx.ext.web.Router;
import java.net.HttpURLConnection;
import java.net.URI;

/** The example of the manual. Nothing listens at the members' addresses, so the cluster is not ready. */
public final class EmbeddedAgent {

    private EmbeddedAgent() {}

    public static void main(String[] arguments) throws Exception {
        Vertx vertx = Vertx.vertx();
        try {
            var options = new AgentOptions().addCluster("kv", "etcd", "127.0.0.1:1", "127.0.0.1:2", "127.0.0.1:3");
            Agent agent = new Agent(options);
            String deployment = vertx.deployVerticle(agent).await();

            HealthChecks checks = HealthChecks.create(vertx)
                    .register("kv", agent.clusterCheck("kv"))
                    .register("local-member", agent.memberCheck("kv", "127.0.0.1:1"));

            Router router = Router.router(vertx);
            router.route("/quorumwatch/*").subRouter(agent.router());
            HttpServer server = vertx.createHttpServer().requestHandler(router);
            int port = server.listen(0, "127.0.0.1").await().actualPort();

            expectDown(checks, "http://127.0.0.1:" + port + "/quorumwatch/health/kv");
            vertx.undeploy(deployment).await();
        } finally {
            vertx.close().await();
        }
    }

    private static void expectDown(HealthChecks checks, String url) throws Exception {
        int status = ((HttpURLConnection) URI.create(url).toURL().openConnection()).getResponseCode();
        if (status != 503 || checks.checkStatus().await().getUp()) {
            throw new AssertionError("Expected 503 and a failing check, but the status was " + status);
        }
    }
}
