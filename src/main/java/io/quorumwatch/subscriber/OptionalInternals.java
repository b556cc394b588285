package io.quorumwatch.subscriber;

import io.quorumwatch.internal.HostFutures;
import io.quorumwatch.internal.VertxInternals;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;

/** The subscriber's only uses of Vert.x's internal API. Each has a fallback, so that a change of that API cannot stop a subscriber. */
final class OptionalInternals {

    private OptionalInternals() {}

    /** Whether the context's verticle has already been undeployed; false if this Vert.x does not reveal it. */
    static boolean isUndeployed(Context context) {
        try {
            return context.deploymentID() != null && VertxInternals.isUndeployed(context);
        } catch (LinkageError otherVertx) {
            return false;
        }
    }

    /** Returns a future that reports the exceptions of its listeners, or else the given one. Both outlive {@code vertx.close()}. */
    static Future<Void> forCaller(Vertx vertx, Future<Void> result) {
        try {
            return HostFutures.onCallerContext(vertx, result);
        } catch (LinkageError otherVertx) {
            return result;
        }
    }
}
