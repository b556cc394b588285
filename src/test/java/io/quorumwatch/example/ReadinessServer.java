package io.quorumwatch.example;

import io.quorumwatch.Agent;
import io.quorumwatch.AgentOptions;
import io.quorumwatch.subscriber.ClusterSubscription;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.ext.healthchecks.HealthChecks;
import io.vertx.ext.healthchecks.Status;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.healthchecks.HealthCheckHandler;

/** The example of the manual. Its arguments are the client addresses of an etcd cluster, such as {@code 10.0.0.1:2379}. */
public final class ReadinessServer {

    private ReadinessServer() {}

    public static void main(String[] members) {
        start(Vertx.vertx(), 8080, members).await();
    }

    static Future<HttpServer> start(Vertx vertx, int port, String... members) {
        ClusterSubscription kv = ClusterSubscription.open(vertx, "kv");
        HealthChecks checks = HealthChecks.create(vertx).register("kv", check -> {
            check.complete(kv.latest().status().healthy() ? Status.OK() : Status.KO());
        });

        Agent agent = new Agent(new AgentOptions().addCluster("kv", "etcd", members));
        return vertx.deployVerticle(agent).compose(deployment -> {
            Router router = Router.router(vertx);
            router.get("/ready").handler(HealthCheckHandler.createWithHealthChecks(checks));
            router.route("/quorumwatch/*").subRouter(agent.router());
            return vertx.createHttpServer().requestHandler(router).listen(port, "127.0.0.1");
        });
    }
}
