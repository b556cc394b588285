package io.quorumwatch.fleet.transport;

import io.quorumwatch.time.OnContext;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/** Holds a transport's handlers and membership listeners, and calls each on the context that registered it. */
public abstract class AbstractTransport extends VerticleBase implements FleetTransport {

    private final String self;
    private final Map<String, BiFunction<String, Buffer, Future<Buffer>>> handlers = new ConcurrentHashMap<>();
    private final List<Consumer<Membership>> listeners = new CopyOnWriteArrayList<>();
    private volatile Membership membership;

    protected AbstractTransport(String self, int expected) {
        this.self = self;
        membership = new Membership(new TreeSet<>(Set.of(self)), true, expected, null);
    }

    @Override
    public final String self() {
        return self;
    }

    @Override
    public final Membership membership() {
        return membership;
    }

    @Override
    public final synchronized void onMembership(Consumer<Membership> listener) {
        Context caller = Vertx.currentContext();
        Consumer<Membership> bound =
                caller == null ? listener : next -> caller.runOnContext(now -> listener.accept(next));
        listeners.add(bound);
        bound.accept(membership);
    }

    @Override
    public final void respond(String topic, BiFunction<String, Buffer, Future<Buffer>> handler) {
        Context caller = Vertx.currentContext();
        handlers.put(
                topic,
                caller == null ? handler : (sender, body) -> OnContext.run(caller, () -> handler.apply(sender, body)));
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
                .compose(AbstractTransport::withinLimit);
    }

    /** Fails if the message exceeds the size limit. */
    protected static Future<Buffer> withinLimit(Buffer body) {
        return body.length() <= MAX_MESSAGE_BYTES
                ? Future.succeededFuture(body)
                : Future.failedFuture(
                        "message of " + body.length() + " bytes exceeds the limit of " + MAX_MESSAGE_BYTES);
    }
}
