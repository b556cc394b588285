package io.quorumwatch.state;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.Verdict;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.eventbus.DeliveryContext;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Consumer;

/**
 * The internal event bus channel for verdicts: one message per evaluation of a concern, instead of one per condition and subject.
 *
 * <p>Subscribers of {@link Addresses#verdict} still receive every verdict on its own. A verdict that is published directly on that
 * address arrives here as a batch of one. A batch is never empty, and all its verdicts have the same cluster and concern.
 */
public final class VerdictBatches {

    private static final String PREFIX = "quorumwatch.verdicts.";
    private static final String ALREADY_BATCHED = "quorumwatch-batched";
    private static final LocalCodec<List<Verdict>> CODEC = new LocalCodec<>("quorumwatch.VerdictBatch");
    private static final DeliveryOptions LOCAL =
            new DeliveryOptions().setLocalOnly(true).setCodecName(CODEC.name());
    private static final Set<EventBus> REGISTERED = Collections.newSetFromMap(new WeakHashMap<>());

    private VerdictBatches() {}

    /** Prepares the bus for {@link #publish}. Further calls for the same bus do nothing. */
    public static synchronized void register(EventBus bus) {
        if (REGISTERED.add(bus)) {
            bus.registerCodec(CODEC);
            bus.addOutboundInterceptor(delivery -> forwardUnbatched(bus, delivery));
        }
    }

    /** Calls the subscriber with each batch of the cluster, on the caller's context. */
    public static MessageConsumer<List<Verdict>> subscribe(
            EventBus bus, String cluster, Consumer<List<Verdict>> subscriber) {
        register(bus);
        return bus.localConsumer(PREFIX + cluster, message -> subscriber.accept(message.body()));
    }

    /** Publishes the verdicts of one cluster and concern, here and on the public address. */
    public static void publish(EventBus bus, List<Verdict> verdicts) {
        if (verdicts.isEmpty()) {
            return;
        }
        String cluster = verdicts.get(0).watched();
        bus.publish(PREFIX + cluster, List.copyOf(verdicts), LOCAL);
        String address = Addresses.verdict(cluster);
        for (Verdict verdict : verdicts) {
            Future<Void> sent = bus.publisher(address, new DeliveryOptions().addHeader(ALREADY_BATCHED, "true"))
                    .write(verdict);
            // Most clusters have no public subscriber, and then the rest would be discarded too.
            if (sent.cause() instanceof ReplyException failure && failure.failureType() == ReplyFailure.NO_HANDLERS) {
                return;
            }
        }
    }

    /** Returns the verdicts of an intercepted message, or none if it is not a batch. */
    @SuppressWarnings("unchecked")
    public static List<Verdict> contents(String address, Object body) {
        return body instanceof List<?> batch && address.startsWith(PREFIX) ? (List<Verdict>) batch : List.of();
    }

    private static void forwardUnbatched(EventBus bus, DeliveryContext<?> delivery) {
        if (delivery.body() instanceof Verdict verdict) {
            MultiMap headers = delivery.message().headers();
            if (headers.contains(ALREADY_BATCHED)) {
                headers.remove(ALREADY_BATCHED);
            } else if (delivery.message().address().equals(Addresses.verdict(verdict.watched()))) {
                bus.publish(PREFIX + verdict.watched(), List.of(verdict), LOCAL);
            }
        }
        delivery.next();
    }
}
