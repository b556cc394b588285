package io.quorumwatch.fleet.transport.hazelcast;

import io.quorumwatch.internal.time.SystemClock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;

/**
 * A running {@link MembershipGate}. It has a Vert.x instance of its own, because that of the fleet exists only after the join, and a busy
 * agent must not delay the fleet's heartbeats.
 *
 * @param inner where Hazelcast listens behind it
 */
record GatedPort(Vertx vertx, InetSocketAddress inner) {

    /** Blocks. */
    static GatedPort open(InetSocketAddress listen, MembershipGate.Admission admission) throws IOException {
        // Hazelcast would replace port 0 with the public one.
        InetSocketAddress inner;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            inner = new InetSocketAddress(free.getInetAddress(), free.getLocalPort());
        }
        VertxOptions options = new VertxOptions().setEventLoopPoolSize(1).setWorkerPoolSize(1);
        options.getFileSystemOptions().setFileCachingEnabled(false).setClassPathResolvingEnabled(false);
        Vertx vertx = Vertx.vertx(options);
        vertx.deployVerticle(new MembershipGate(listen, inner, admission, new SystemClock()))
                .onFailure(failure -> {
                    var unused = vertx.close();
                })
                .await();
        return new GatedPort(vertx, inner);
    }

    /** Frees the port. The future belongs to no Vert.x instance, because this one ends with it. */
    Future<Void> close() {
        return Future.fromCompletionStage(vertx.close().toCompletionStage());
    }
}
