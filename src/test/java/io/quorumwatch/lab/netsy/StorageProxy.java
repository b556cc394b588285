package io.quorumwatch.lab.netsy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.quorumwatch.lab.testbed.Undo;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import java.time.Duration;
import java.util.regex.Pattern;

/** Stands between the nodes and object storage, and can delay each request. It ends with its Vert.x instance. */
final class StorageProxy {

    private static final Pattern REQUEST = Pattern.compile("(GET|PUT|HEAD|POST|DELETE) /");

    private final Vertx vertx;
    private final int port;
    private volatile long delayMillis;

    StorageProxy(Vertx vertx, String address, String storage, int storagePort) {
        this.vertx = vertx;
        NetClient client = vertx.createNetClient();
        port = vertx.createNetServer()
                .connectHandler(node -> {
                    node.pause().exceptionHandler(ignored -> {});
                    client.connect(storagePort, storage)
                            .onSuccess(upstream -> forward(node, upstream))
                            .onFailure(refused -> close(node));
                })
                .listen(0, address)
                .await()
                .actualPort();
    }

    int port() {
        return port;
    }

    Undo delay(Duration delay) {
        delayMillis = delay.toMillis();
        return () -> delayMillis = 0;
    }

    private static void close(NetSocket socket) {
        var unused = socket.close();
    }

    private void forward(NetSocket node, NetSocket upstream) {
        upstream.handler(node::write).closeHandler(closed -> close(node)).exceptionHandler(ignored -> {});
        node.closeHandler(closed -> close(upstream)).handler(bytes -> {
            long delay = delayMillis;
            if (delay > 0 && REQUEST.matcher(bytes.toString(ISO_8859_1)).lookingAt()) {
                node.pause();
                long unused = vertx.setTimer(delay, id -> upstream.write(bytes).onComplete(sent -> node.resume()));
            } else {
                var unused = upstream.write(bytes);
            }
        });
        node.resume();
    }
}
