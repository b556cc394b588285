package io.quorumwatch.notify;

import io.quorumwatch.notify.DeliveryFailure.Scope;
import io.quorumwatch.notify.Transport.Destination;
import io.quorumwatch.notify.Transport.Response;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The network between one {@link SimulatedAgent} and its receivers. A request that has left arrives, even if the agent dies. */
final class ModelLink {

    static final long USUAL_MILLIS = 20;

    /** The host of a receiver that refuses every connection. */
    static final String DEAD_HOST = "dead.test";

    private static final long TIMEOUT_MILLIS = 10_000;

    /** The time until a request arrives, and until its response is back. */
    record Latency(long requestMillis, long roundTripMillis) {}

    Supplier<Latency> latency = () -> new Latency(0, USUAL_MILLIS);

    /** Whether the agent is one of several that do not know of each other. */
    boolean independent;

    /** Whether all packets are dropped. */
    boolean cut;

    /** Decides for each new connection whether it is reset. */
    Predicate<ModelReceiver> resetsConnection = receiver -> false;

    /** How many requests to each receiver have failed. */
    final Map<ModelReceiver, Integer> failures = new HashMap<>();

    private final Simulation world;
    private final SimulatedAgent agent;

    /** When each receiver responded again after a timeout or a reset; {@link Instant#MAX} if it has not. */
    private final Map<ModelReceiver, Instant> respondedAgainAt = new HashMap<>();

    ModelLink(Simulation world, SimulatedAgent agent) {
        this.world = world;
        this.agent = agent;
    }

    /** Whether the agent could reach the receiver, but it was failing to respond at or after this time. */
    boolean hasFailedSince(ModelReceiver receiver, Instant time) {
        return respondedAgainAt.getOrDefault(receiver, Instant.MIN).isAfter(time);
    }

    Future<Response> post(Destination destination, String json, boolean repeat) {
        ModelReceiver receiver = world.receiver(destination);
        if (destination.url().getHost().equals(DEAD_HOST)) {
            return Future.failedFuture(unreachable());
        }
        Instant sentAt = world.time.wall();
        return exchange(receiver, () -> {
            receiver.sender = independent ? agent.name : "";
            return receiver.post(destination, json, sentAt, repeat).map(receiver.response());
        });
    }

    Future<Void> probe(Destination destination) {
        ModelReceiver receiver = world.receiver(destination);
        return exchange(
                receiver,
                () -> receiver.mode == ModelReceiver.Mode.DOWN
                                || destination.url().getHost().equals(DEAD_HOST)
                        ? Future.failedFuture(unreachable())
                        : Future.succeededFuture());
    }

    Future<Response> head(Destination destination) {
        return probe(destination).map(connected -> world.receiver(destination).response());
    }

    Future<String> listAlerts(Destination destination) {
        ModelReceiver receiver = world.receiver(destination);
        return destination.url().getHost().equals(DEAD_HOST)
                ? Future.failedFuture(unreachable())
                : exchange(receiver, receiver::listAlerts);
    }

    private <T> Future<T> exchange(ModelReceiver receiver, Supplier<Future<T>> request) {
        Promise<T> promise = Promise.promise();
        promise.future().onFailure(failure -> failures.merge(receiver, 1, Integer::sum));
        if (cut || resetsConnection.test(receiver)) {
            if (!cut) {
                respondedAgainAt.put(receiver, Instant.MAX);
            }
            var unused = agent.after(cut ? TIMEOUT_MILLIS : USUAL_MILLIS, () -> promise.fail(unreachable()));
            return promise.future();
        }
        Latency drawn = latency.get();
        Promise<T> response = Promise.promise();
        if (drawn.requestMillis() == 0) {
            response.handle(request.get());
        } else {
            var unused = world.time.after(drawn.requestMillis(), () -> response.handle(request.get()));
        }
        var unused = agent.after(Math.min(drawn.roundTripMillis(), TIMEOUT_MILLIS), () -> {
            if (drawn.roundTripMillis() < TIMEOUT_MILLIS) {
                respondedAgainAt.replace(receiver, Instant.MAX, world.time.wall());
                promise.handle(response.future());
            } else {
                respondedAgainAt.put(receiver, Instant.MAX);
                promise.fail(new DeliveryFailure("no response", Scope.UNCERTAIN, Duration.ZERO));
            }
        });
        return promise.future();
    }

    private static DeliveryFailure unreachable() {
        return new DeliveryFailure("connection refused", Scope.RECEIVER, Duration.ZERO);
    }
}
