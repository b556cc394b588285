package example;

import io.quorumwatch.Agent;
import io.quorumwatch.AgentOptions;
import io.quorumwatch.raft.RaftReply;
import io.quorumwatch.raft.RaftReplyHandler;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.ext.web.Router;
import java.time.Instant;
import java.util.function.Supplier;

/** What an application adds to its Raft member: the reply at {@code /raft}, and an agent for its own readiness. */
final class RaftRoutes {

    private RaftRoutes() {}

    static Future<HttpServer> serve(Vertx vertx, String member, Supplier<RaftReply> reply, String host, int port) {
        Instant startedAt = Instant.now();
        RaftReplyHandler handler =
                RaftReplyHandler.createBlocking(() -> reply.get().setStartedAt(startedAt));
        Agent agent = new Agent(new AgentOptions().addRaftGroup("orders", member, handler));

        return vertx.deployVerticle(agent).compose(deployment -> {
            Router router = Router.router(vertx);
            router.get("/raft").handler(handler);
            router.route("/quorumwatch/*").subRouter(agent.router());
            return vertx.createHttpServer().requestHandler(router).listen(port, host);
        });
    }
}
