package io.quorumwatch.fleet.transport;

import io.quorumwatch.config.AllowedHosts;
import io.quorumwatch.internal.time.OnContext;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * Connects an agent to the other agents of its fleet. Deployment completes immediately and joins in the background; undeployment leaves.
 *
 * <p>Methods may be called from any thread, also before deployment. Handlers and futures run on the caller's Vert.x context, if it has one.
 * Delivery is at most once. Messages from one sender arrive in order, except across a reconnection.
 */
public abstract class FleetTransport extends VerticleBase {

    /** The size limit of a message or response. */
    public static final int MAX_MESSAGE_BYTES = 8 * 1024 * 1024;

    private final String self;
    private final Map<String, BiFunction<String, Buffer, Future<Buffer>>> handlers = new ConcurrentHashMap<>();
    private final List<Consumer<Membership>> listeners = new CopyOnWriteArrayList<>();
    private volatile Membership membership;

    protected FleetTransport(String self, int expected) {
        this.self = self;
        membership = new Membership(new TreeSet<>(Set.of(self)), true, expected, null);
    }

    /** Returns this agent's name. */
    public final String self() {
        return self;
    }

    /** Returns the current membership. */
    public final Membership membership() {
        return membership;
    }

    /** Whether the agent cannot join, and an earlier attempt cannot be ended inside this process. Absent peers never cause that. */
    public boolean needsRestart() {
        return false;
    }

    /** Calls the listener with the current membership and after every change. */
    public final synchronized void onMembership(Consumer<Membership> listener) {
        Context caller = Vertx.currentContext();
        Consumer<Membership> bound =
                caller == null ? listener : next -> caller.runOnContext(now -> listener.accept(next));
        listeners.add(bound);
        bound.accept(membership);
    }

    /** Sets the only handler of a topic. It receives the sender's name and the request, and returns the response. */
    public final void respond(String topic, BiFunction<String, Buffer, Future<Buffer>> handler) {
        Context caller = Vertx.currentContext();
        handlers.put(
                topic,
                caller == null ? handler : (sender, body) -> OnContext.run(caller, () -> handler.apply(sender, body)));
    }

    /**
     * Sends a message to every other live agent. It is dropped for an agent whose queue is full, and for all if it exceeds the size limit.
     */
    public abstract void publish(String topic, Buffer body);

    /** Admits new connections from these hosts too, beside those of the peers. May be called from any thread, also before the start. */
    public void allow(AllowedHosts hosts) {}

    /**
     * Sends a request to one agent, which may be this one.
     *
     * @return the response; fails on timeout, or if the agent is not live, its queue is full, its handler is missing or fails, or the size
     *     limit is exceeded
     */
    public abstract Future<Buffer> request(String agent, String topic, Buffer body, Duration timeout);

    /** Like {@link #respond}, with an empty response. */
    public final void subscribe(String topic, BiConsumer<String, Buffer> handler) {
        respond(topic, (sender, body) -> {
            handler.accept(sender, body);
            return Future.succeededFuture(Buffer.buffer());
        });
    }

    /** Stores the membership and notifies the listeners if it has changed. */
    protected final synchronized void setMembership(Membership next) {
        if (!next.equals(membership)) {
            membership = next;
            listeners.forEach(listener -> listener.accept(next));
        }
    }

    /** Passes a message to the topic's handler and returns the response. */
    protected final Future<Buffer> dispatch(String sender, String topic, Buffer body) {
        BiFunction<String, Buffer, Future<Buffer>> handler = handlers.get(topic);
        if (handler == null) {
            return Future.failedFuture("agent " + self + " has no handler for " + topic);
        }
        return withinLimit(body)
                .compose(request -> handler.apply(sender, request))
                .compose(FleetTransport::withinLimit);
    }

    /** Fails if the message exceeds the size limit. */
    protected static Future<Buffer> withinLimit(Buffer body) {
        return body.length() <= MAX_MESSAGE_BYTES
                ? Future.succeededFuture(body)
                : Future.failedFuture(
                        "message of " + body.length() + " bytes exceeds the limit of " + MAX_MESSAGE_BYTES);
    }
}
