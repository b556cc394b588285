package io.quorumwatch.web;

import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the server's connections without locking out probes. At the limit, a new connection replaces the idle one that was used least
 * recently, or else the one whose request has waited longest. WebSockets have their own limit and are never replaced. Used on one context.
 */
final class ConnectionLimit {

    private final IntSupplier limits;
    private final Predicate<HttpConnection> isWebSocket;

    /** Each connection's latest response, null before its first request. Least recently used first. */
    private final Map<HttpConnection, @Nullable HttpServerResponse> open = new LinkedHashMap<>();

    /** A replaced connection keeps its file descriptor until its output is flushed, so these are bounded too. */
    private final Set<HttpConnection> closing = new HashSet<>();

    ConnectionLimit(IntSupplier limits, Predicate<HttpConnection> isWebSocket) {
        this.limits = limits;
        this.isWebSocket = isWebSocket;
    }

    void opened(HttpConnection connection) {
        int limit = limits.getAsInt();
        if (open.size() >= limit) {
            HttpConnection replaced = closing.size() < limit ? replaceable() : null;
            if (replaced == null) {
                var unused = connection.close();
                return;
            }
            open.remove(replaced);
            closing.add(replaced);
            var unused = replaced.close();
        }
        open.put(connection, null);
        connection.closeHandler(closed -> closed(connection));
    }

    void received(HttpServerRequest request) {
        if (open.keySet().remove(request.connection())) {
            open.put(request.connection(), request.response());
        }
    }

    void closed(HttpConnection connection) {
        open.remove(connection);
        closing.remove(connection);
    }

    private @Nullable HttpConnection replaceable() {
        HttpConnection busy = null;
        for (HttpConnection connection : open.keySet()) {
            if (isWebSocket.test(connection)) {
                continue;
            }
            HttpServerResponse response = open.get(connection);
            if (response == null || response.ended()) {
                return connection;
            }
            busy = busy == null ? connection : busy;
        }
        return busy;
    }
}
