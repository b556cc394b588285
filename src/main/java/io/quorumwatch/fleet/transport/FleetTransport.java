package io.quorumwatch.fleet.transport;

import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * Connects an agent to the other agents of its fleet. Deployment completes immediately and joins in the background; undeployment leaves.
 *
 * <p>Methods may be called from any thread, also before deployment. Handlers and futures run on the caller's Vert.x context, if it has one.
 * Delivery is at most once. Messages from one sender arrive in order, except across a reconnection.
 */
public interface FleetTransport extends Deployable {

    /** The size limit of a message or response. */
    int MAX_MESSAGE_BYTES = 8 * 1024 * 1024;

    /** Returns this agent's name. */
    String self();

    /** Returns the current membership. */
    Membership membership();

    /** Calls the listener with the current membership and after every change. */
    void onMembership(Consumer<Membership> listener);

    /**
     * Sends a message to every other live agent. It is dropped for an agent whose queue is full, and for all if it exceeds the size limit.
     */
    void publish(String topic, Buffer body);

    /**
     * Sends a request to one agent, which may be this one.
     *
     * @return the response; fails on timeout, or if the agent is not live, its queue is full, its handler is missing or fails, or the size
     *     limit is exceeded
     */
    Future<Buffer> request(String agent, String topic, Buffer body, Duration timeout);

    /** Sets the only handler of a topic. It receives the sender's name and the request, and returns the response. */
    void respond(String topic, BiFunction<String, Buffer, Future<Buffer>> handler);

    /** Like {@link #respond}, with an empty response. */
    default void subscribe(String topic, BiConsumer<String, Buffer> handler) {
        respond(topic, (sender, body) -> {
            handler.accept(sender, body);
            return Future.succeededFuture(Buffer.buffer());
        });
    }
}
