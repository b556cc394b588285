package io.quorumwatch.runtime;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.LocalMap;
import java.util.UUID;

/** Reserves a Vert.x instance for one agent. Two would receive each other's messages, and answer a subscriber's requests in turn. */
final class VertxClaim {

    private static final String MAP = "quorumwatch.agent";
    private static final String KEY = "running";

    private final String token = UUID.randomUUID().toString();

    /** Fails if another agent runs on the instance. */
    Future<Void> acquire(Vertx vertx) {
        return claims(vertx).putIfAbsent(KEY, token) == null
                ? Future.succeededFuture()
                : Future.failedFuture(new IllegalStateException(
                        "an agent already runs on this Vert.x instance, and a second one would share its event bus addresses;"
                                + " add the clusters to that agent with addCluster, or undeploy it first"));
    }

    /** Has no effect on the claim of another agent. */
    void release(Vertx vertx) {
        claims(vertx).remove(KEY, token);
    }

    private static LocalMap<String, String> claims(Vertx vertx) {
        return vertx.sharedData().getLocalMap(MAP);
    }
}
