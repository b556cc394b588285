package io.quorumwatch.testing.browser;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.quorumwatch.testing.process.HttpProbe;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** A reverse proxy for GET requests that serves an agent below a path prefix, and can edit its JSON responses. */
public final class PrefixProxy implements AutoCloseable {

    private static final String PREFIX = "/tools/quorumwatch";

    private final HttpProbe agent;
    private final HttpServer server;
    private final Map<String, Consumer<ObjectNode>> edits = new ConcurrentHashMap<>();
    private final Set<String> requested = ConcurrentHashMap.newKeySet();
    private volatile boolean failing;
    private volatile boolean loggedOut;

    public PrefixProxy(HttpProbe agent) throws IOException {
        this.agent = agent;
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(PREFIX + "/", this::forward);
        server.start();
    }

    /** The address of a page, such as {@code #/fleet}. */
    public URI page(String fragment) {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + PREFIX + "/" + fragment);
    }

    public void edit(String path, Consumer<ObjectNode> edit) {
        edits.put(path, edit);
    }

    /** While failing, the proxy responds with 502. */
    public void setFailing(boolean failing) {
        this.failing = failing;
    }

    /** From now on, the proxy redirects every request to its login. */
    public void logOut() {
        loggedOut = true;
    }

    /** The paths requested so far, without the prefix. */
    public Set<String> requested() {
        return Set.copyOf(requested);
    }

    private void forward(HttpExchange exchange) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().toString().substring(PREFIX.length());
            requested.add(path);
            if (loggedOut) {
                exchange.getResponseHeaders().add("Location", "/login");
                exchange.sendResponseHeaders(302, -1);
                return;
            }
            if (failing) {
                exchange.sendResponseHeaders(502, -1);
                return;
            }
            HttpProbe.Answer response = agent.get(path);
            String body = response.body();
            Consumer<ObjectNode> edit = edits.get(path);
            if (edit != null) {
                ObjectNode json = (ObjectNode) response.json();
                edit.accept(json);
                body = json.toString();
            }
            byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
            response.headers().map().forEach(exchange.getResponseHeaders()::put);
            exchange.sendResponseHeaders(response.status(), bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
