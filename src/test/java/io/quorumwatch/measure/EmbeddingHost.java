package io.quorumwatch.measure;

import io.quorumwatch.Agent;
import io.quorumwatch.AgentOptions;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import java.util.Arrays;

/** A Vert.x application that serves {@code /health} on a port: its own without further arguments, or else an agent's for those etcd members. */
final class EmbeddingHost {

    private EmbeddingHost() {}

    public static void main(String[] arguments) {
        Vertx vertx = Vertx.vertx();
        Router router = Router.router(vertx);
        String[] members = Arrays.copyOfRange(arguments, 1, arguments.length);
        if (members.length == 0) {
            router.get("/health").handler(request -> {
                var unused = request.end();
            });
        } else {
            Agent agent = new Agent(new AgentOptions().addCluster("kv", "etcd", members));
            vertx.deployVerticle(agent).await();
            router.route("/*").subRouter(agent.router());
        }
        vertx.createHttpServer()
                .requestHandler(router)
                .listen(Integer.parseInt(arguments[0]), "127.0.0.1")
                .await();
        System.out.println("listening");
    }
}
