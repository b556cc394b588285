package io.quorumwatch.testing;

import io.quorumwatch.config.access.UrlHost;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** An HTTP server on a free loopback port that returns a fixed response for each path, whatever the query, and 404 otherwise. */
public final class MockApi {

    private record Response(int status, String body) {}

    private final Map<String, Response> responses = new ConcurrentHashMap<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final String address;

    public MockApi(Vertx vertx) throws TimeoutException {
        this(vertx, "127.0.0.1", 0);
    }

    public MockApi(Vertx vertx, String host, int port) throws TimeoutException {
        this(vertx, host, port, new HttpServerOptions());
    }

    public MockApi(Vertx vertx, String host, int port, HttpServerOptions options) throws TimeoutException {
        HttpServer server = vertx.createHttpServer(options)
                .requestHandler(this::respond)
                .listen(port, host)
                .await(Waiting.SECONDS, TimeUnit.SECONDS);
        address = UrlHost.bracketed(host) + ":" + server.actualPort();
    }

    private void respond(HttpServerRequest request) {
        requests.add(request.method() + " " + request.uri() + " " + request.getHeader("Authorization"));
        Response response = responses.getOrDefault(request.path(), new Response(404, "not found"));
        var unused = request.response().setStatusCode(response.status()).end(response.body());
    }

    public void put(String path, int status, String body) {
        responses.put(path, new Response(status, body));
    }

    /** {@code HOST:PORT}. */
    public String address() {
        return address;
    }

    public String url() {
        return "http://" + address;
    }

    public int port() {
        return URI.create(url()).getPort();
    }

    /** The method, target and Authorization header of each request so far. */
    public List<String> requests() {
        return requests;
    }
}
