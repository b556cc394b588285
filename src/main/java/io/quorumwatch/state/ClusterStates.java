package io.quorumwatch.state;

import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.MessageConsumer;
import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Consumer;

/**
 * The internal event bus channel for {@link ClusterState}. It never leaves the JVM.
 *
 * <p>{@link ClusterStateTracker} is the only sender. It publishes one state for each reading, in the order of the readings, and never
 * repeats one. Silence means that there are no readings. During a reload, a state's plan can be older or newer than the subscriber's.
 */
public final class ClusterStates {

    private static final String PREFIX = "quorumwatch.state.";
    private static final LocalCodec<ClusterState> CODEC = new LocalCodec<>("quorumwatch.ClusterState");
    private static final DeliveryOptions LOCAL =
            new DeliveryOptions().setLocalOnly(true).setCodecName(CODEC.name());
    private static final Set<EventBus> REGISTERED = Collections.newSetFromMap(new WeakHashMap<>());

    private ClusterStates() {}

    /** Calls the subscriber with each new state of the cluster, on the caller's context. */
    public static MessageConsumer<ClusterState> subscribe(
            EventBus bus, String cluster, Consumer<ClusterState> subscriber) {
        return bus.localConsumer(PREFIX + cluster, message -> subscriber.accept(message.body()));
    }

    /** Returns a function that publishes states on the bus. */
    public static synchronized Consumer<ClusterState> publisher(EventBus bus) {
        if (REGISTERED.add(bus)) {
            bus.registerCodec(CODEC);
        }
        return state -> bus.publish(PREFIX + state.plan().watched(), state, LOCAL);
    }
}
