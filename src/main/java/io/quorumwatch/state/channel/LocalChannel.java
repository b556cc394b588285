package io.quorumwatch.state.channel;

import io.quorumwatch.config.alerting.Maintenance;
import io.quorumwatch.state.verdict.Repetitions;
import io.quorumwatch.state.verdict.ServiceFindings;
import io.quorumwatch.state.verdict.TableChange;
import io.quorumwatch.state.verdict.VerdictUpdate;
import io.quorumwatch.state.verdict.WaitResults;
import io.quorumwatch.state.verdict.WatcherHeartbeat;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.MessageCodec;
import io.vertx.core.eventbus.MessageConsumer;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Consumer;

/** A typed address of the event bus whose immutable messages never leave the JVM. */
public final class LocalChannel<T> {

    /**
     * Watchers report to the health aggregator here. Updates of one cluster and concern arrive in order. Every 5 s, each cluster either has a
     * heartbeat here or is named on {@link #HEARTBEATS}. Silence on both for three heartbeats means that the watcher has stopped.
     */
    public static final LocalChannel<VerdictUpdate> UPDATES = new LocalChannel<>("quorumwatch.internal.updates");

    /** Each watcher publishes one message here every 5 s, after the updates that it confirms. The health aggregator reads it. */
    public static final LocalChannel<WatcherHeartbeat> HEARTBEATS =
            new LocalChannel<>("quorumwatch.internal.heartbeats");

    /** The health aggregator, the only sender, publishes one message here for each of the {@link #HEARTBEATS}. It changes no verdict. */
    public static final LocalChannel<Repetitions> REPETITIONS = new LocalChannel<>("quorumwatch.internal.repetitions");

    /** The health aggregator, the only sender, publishes one message here for each update that it has applied, in order. */
    public static final LocalChannel<TableChange> TABLES = new LocalChannel<>("quorumwatch.internal.tables");

    /**
     * The maintenance manager, the only sender, publishes the approvals of all clusters here after each update. A message replaces the
     * previous one. Silence means that nothing has changed.
     */
    public static final LocalChannel<List<Approval>> APPROVALS = new LocalChannel<>("quorumwatch.internal.approvals");

    /** The incident tracker, the only sender, publishes the maintenance windows of all clusters here. It repeats them, because it starts first. */
    public static final LocalChannel<List<Maintenance>> WINDOWS = new LocalChannel<>("quorumwatch.internal.windows");

    /** From the aggregator to the state tracker, after each update of a cluster that has findings, and once when it has none any more. */
    public static final LocalChannel<ServiceFindings.Update> FINDINGS =
            new LocalChannel<>("quorumwatch.internal.findings");

    /**
     * The incident tracker, the only sender, publishes here whenever a cluster's results have changed, and before the incident that follows
     * from them. A message replaces the cluster's previous one. Silence means that nothing has changed.
     */
    public static final LocalChannel<WaitResults> WAITS = new LocalChannel<>("quorumwatch.internal.waits");

    private static final LocalCodec CODEC = new LocalCodec();
    private static final DeliveryOptions LOCAL =
            new DeliveryOptions().setLocalOnly(true).setCodecName(CODEC.name());
    private static final Set<EventBus> REGISTERED = Collections.newSetFromMap(new WeakHashMap<>());

    private final String address;

    private LocalChannel(String address) {
        this.address = address;
    }

    /**
     * The cluster state tracker, the only sender, publishes the state after every reading here, in order: a whole round in one message while
     * the cluster is steady, and otherwise each at once. Silence means that there are no readings.
     * During a reload, a state's plan can be older or newer than the subscriber's.
     */
    public static LocalChannel<ScrapeRound> states(String cluster) {
        return new LocalChannel<>("quorumwatch.state." + cluster);
    }

    /** Calls the subscriber with each message, on the caller's context. */
    public MessageConsumer<T> subscribe(EventBus bus, Consumer<T> subscriber) {
        return bus.localConsumer(address, message -> subscriber.accept(message.body()));
    }

    /** Returns a function that publishes on this channel. */
    public Consumer<T> publisher(EventBus bus) {
        synchronized (REGISTERED) {
            if (REGISTERED.add(bus)) {
                bus.registerCodec(CODEC);
            }
        }
        return message -> bus.publish(address, message, LOCAL);
    }

    /** Passes messages by reference. */
    private static final class LocalCodec implements MessageCodec<Object, Object> {

        @Override
        public void encodeToWire(Buffer buffer, Object message) {
            throw new UnsupportedOperationException("local messages cannot be sent to another JVM");
        }

        @Override
        public Object decodeFromWire(int position, Buffer buffer) {
            throw new UnsupportedOperationException("local messages cannot be sent to another JVM");
        }

        @Override
        public Object transform(Object message) {
            return message;
        }

        @Override
        public String name() {
            return "quorumwatch.local";
        }

        @Override
        public byte systemCodecID() {
            return -1;
        }
    }
}
