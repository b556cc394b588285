package io.quorumwatch.notify.agent;

import io.quorumwatch.metrics.DeliveryCollector;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Receives the state of delivery, on the notifier's context. Receivers are named as in {@code ReceiverNames}. */
public interface DeliveryListener {

    void receiverAdded(String receiver);

    void receiverRemoved(String receiver);

    void attempted(String receiver, boolean accepted);

    /** Reports the failing receivers with their errors, whenever they change. */
    void failing(SortedMap<String, String> receivers);

    /** Hands over the source of which clusters' alerts reach an Alertmanager. It may be read from any thread. */
    default void alertmanagerRoutes(Supplier<List<DeliveryCollector.Route>> source) {}

    /** Reports every second whose {@code split-brain-risk} still waits for a receiver, each as a cluster and a member. */
    default void undeliveredRisks(Set<List<String>> members) {}

    /** Reports why the deliveries cannot be persisted, or null once that works again. */
    void storeFailing(@Nullable String error);
}
