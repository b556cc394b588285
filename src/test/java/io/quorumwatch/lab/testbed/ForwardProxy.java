package io.quorumwatch.lab.testbed;

import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An HTTP proxy that can be made to respond to everything with 503. */
public final class ForwardProxy {

    private static final Pattern TARGET = Pattern.compile("(\\w+) (?:http://)?([\\d.]+):(\\d+)");

    private final Set<NetSocket> open = ConcurrentHashMap.newKeySet();
    private final NetClient client;
    private final NetServer server;
    private volatile boolean failing;

    /** It ends with the Vert.x instance. */
    public ForwardProxy(Vertx vertx) {
        client = vertx.createNetClient();
        server = vertx.createNetServer()
                .connectHandler(this::accept)
                .listen(0, "127.0.0.1")
                .await();
    }

    public String url() {
        return "http://127.0.0.1:" + server.actualPort();
    }

    /** Also closes the open tunnels. */
    public Undo fail() {
        failing = true;
        open.forEach(socket -> socket.close().otherwiseEmpty().await());
        return () -> failing = false;
    }

    private void accept(NetSocket socket) {
        open.add(socket);
        socket.closeHandler(closed -> open.remove(socket)).exceptionHandler(ignored -> {});
        socket.handler(request -> {
            Matcher target = TARGET.matcher(request.toString());
            if (failing || !target.lookingAt()) {
                reject(socket);
                return;
            }
            socket.pause();
            client.connect(Integer.parseInt(target.group(3)), target.group(2))
                    .onSuccess(upstream -> {
                        var unused = target.group(1).equals("CONNECT")
                                ? socket.write("HTTP/1.1 200 OK\r\n\r\n")
                                : upstream.write(request);
                        var unusedRequests = socket.pipeTo(upstream);
                        var unusedResponses = upstream.pipeTo(socket);
                    })
                    .onFailure(unreachable -> reject(socket));
        });
    }

    private static void reject(NetSocket socket) {
        var unused = socket.end(
                Buffer.buffer("HTTP/1.1 503 Service Unavailable\r\nContent-Length: 0\r\nConnection: close\r\n\r\n"));
    }
}
