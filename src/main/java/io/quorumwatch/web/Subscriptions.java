package io.quorumwatch.web;

import io.vertx.ext.web.handler.sockjs.SockJSSocket;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Who subscribes to the event bus, and to which addresses. Any name may be that of a cluster to come, so whoever may subscribe could listen
 * to names until the memory is full; there is a bound over all subscribers. Used from one event loop.
 */
final class Subscriptions {

    private final WebLimits limits;
    private final Map<SockJSSocket, Set<String>> addresses = new HashMap<>();
    private int total;

    Subscriptions(WebLimits limits) {
        this.limits = limits;
    }

    /** Whether there is room for this subscriber, who listens to nothing yet. */
    boolean come(SockJSSocket subscriber) {
        return addresses.size() < limits.subscribers() && addresses.putIfAbsent(subscriber, new HashSet<>()) == null;
    }

    /** The subscriber has gone, and listens to nothing any more. */
    void leave(SockJSSocket subscriber) {
        Set<String> left = addresses.remove(subscriber);
        total -= left == null ? 0 : left.size();
    }

    /** Whether the subscriber may listen to this address too; one that it listens to already is not counted again. */
    boolean begin(SockJSSocket subscriber, String address) {
        Set<String> own = addresses.get(subscriber);
        if (own == null || (total >= limits.subscriptions() && !own.contains(address))) {
            return false;
        }
        total += own.add(address) ? 1 : 0;
        return true;
    }

    /** The subscriber does not listen to this address, whether or not it did. */
    void end(SockJSSocket subscriber, String address) {
        Set<String> own = addresses.get(subscriber);
        total -= own != null && own.remove(address) ? 1 : 0;
    }
}
