package io.quorumwatch.subscriber;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.Shareable;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Connects the subscriptions of one Vert.x instance with its fakes, whichever comes first. On the event bus, a fake could not know when
 * every handler has run. Thread-safe.
 */
final class OpenSubscriptions implements Shareable {

    private final Set<ClusterSubscription> open = new HashSet<>();
    private final Map<String, ClusterReply> faked = new HashMap<>();

    private OpenSubscriptions() {}

    static OpenSubscriptions of(Vertx vertx) {
        // Verticles with class loaders of their own each have another copy of this class.
        int copy = System.identityHashCode(OpenSubscriptions.class);
        return vertx.sharedData()
                .<Integer, OpenSubscriptions>getLocalMap("quorumwatch.subscriptions")
                .computeIfAbsent(copy, absent -> new OpenSubscriptions());
    }

    synchronized void add(ClusterSubscription subscription) {
        open.add(subscription);
        ClusterReply current = faked.get(subscription.cluster());
        if (current != null) {
            var unused = subscription.fake(current);
        }
    }

    synchronized void remove(ClusterSubscription subscription) {
        open.remove(subscription);
    }

    /** The latest state of each fake cluster. */
    synchronized Map<String, ClusterReply> faked() {
        return Map.copyOf(faked);
    }

    /** Completes when each subscription to the reply's cluster has handled it. */
    synchronized Future<Void> fake(ClusterReply reply) {
        String cluster = reply.report().watched();
        faked.put(cluster, reply);
        return Future.join(open.stream()
                        .filter(subscription -> subscription.cluster().equals(cluster))
                        .map(subscription -> subscription.fake(reply))
                        .toList())
                .mapEmpty();
    }
}
