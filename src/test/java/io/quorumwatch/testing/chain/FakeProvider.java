package io.quorumwatch.testing.chain;

import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.SystemClock;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonObject;

/** Serves fake nodes over HTTP on loopback. Hold this object's monitor to touch a node or its chain. */
public final class FakeProvider implements AutoCloseable {

    private final Vertx vertx;
    private final AgentClock clock;

    /** Whether the chains mine blocks as time passes. */
    public volatile boolean mining = true;

    public FakeProvider() {
        this(Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1)), new SystemClock());
    }

    /** Closing the provider closes this Vert.x. */
    public FakeProvider(Vertx vertx, AgentClock clock) {
        this.vertx = vertx;
        this.clock = clock;
    }

    /** Returns the node's URL. */
    public String serve(FakeNode node) {
        return listen(request -> request.bodyHandler(body -> respond(node, body.toString(), request.response())));
    }

    /** Serves a fixed document, such as a health check, and returns its URL. */
    public String serve(JsonObject document) {
        return listen(request -> {
            var unused = request.response().end(document.encode());
        });
    }

    private String listen(Handler<HttpServerRequest> handler) {
        HttpServer server = vertx.createHttpServer()
                .requestHandler(handler)
                .listen(0, "127.0.0.1")
                .await();
        return "http://127.0.0.1:" + server.actualPort();
    }

    private synchronized void respond(FakeNode node, String body, HttpServerResponse response) {
        if (body.isEmpty()) {
            // The agent's connection probe.
            var unused = response.setStatusCode(405).end();
            return;
        }
        if (mining) {
            node.chain.mineUntil(clock.wall());
        }
        FakeNode.Reply reply = node.handle(body, clock.wall());
        if (reply.retryAfter() != null) {
            response.putHeader("Retry-After", reply.retryAfter());
        }
        var unused = vertx.timer(node.latency.toMillis())
                .compose(elapsed -> response.setStatusCode(reply.status()).end(reply.body()));
    }

    @Override
    public void close() {
        vertx.close().await();
    }
}
