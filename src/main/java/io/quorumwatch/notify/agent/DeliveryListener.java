package io.quorumwatch.notify.agent;

import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** Receives the state of delivery, on the notifier's context. Receivers are named as in {@code ReceiverNames}. */
public interface DeliveryListener {

    void receiverAdded(String receiver);

    void receiverRemoved(String receiver);

    void attempted(String receiver, boolean accepted);

    /** Reports the failing receivers with their errors, whenever they change. */
    void failing(SortedMap<String, String> receivers);

    /** Reports why the deliveries cannot be persisted, or null once that works again. */
    void storeFailing(@Nullable String error);
}
