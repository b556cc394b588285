package io.quorumwatch.notify.pagerduty;

import io.quorumwatch.notify.Alert;
import io.quorumwatch.notify.AlertText;
import io.quorumwatch.notify.Delivery;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the alerts that this agent's own request may have overwritten at a receiver that keeps alerts by key. Two agents' requests can
 * cross: one resolves a key just after the other has triggered it for the next outage, or triggers it just after the other has resolved it.
 * A receipt then proves nothing. If every agent follows such a request with the current state, the request that arrives last is right.
 */
final class CrossedRequests {

    /** Another agent can learn of a change, and send it, this long before the change is known here. */
    private static final Duration WINDOW = Duration.ofSeconds(15);

    private record Request(boolean resolved, long endedNanos) {}

    private final Map<String, Request> latestByKey = new HashMap<>();

    /** Records a request that has arrived, or may have. */
    void ended(Alert sent, long nanos) {
        latestByKey.put(AlertText.dedupKey(sent), new Request(sent.resolved(), nanos));
    }

    /** Returns the deliveries whose state differs from this agent's recent request for their key. Each request is reported once. */
    List<Delivery> take(List<Delivery> all, long nanos) {
        if (latestByKey.isEmpty()) {
            return List.of();
        }
        Map<String, Delivery> current = new LinkedHashMap<>();
        for (Delivery each : all) {
            if (!each.isRetired()) {
                // The resolution of an earlier outage shares its key with the next one.
                current.merge(
                        AlertText.dedupKey(each.alert()),
                        each,
                        (one, other) -> one.alert().resolved() ? other : one);
            }
        }
        List<Delivery> crossed = new ArrayList<>();
        current.forEach((key, delivery) -> {
            Request request = latestByKey.get(key);
            if (request != null && request.resolved() != delivery.alert().resolved()) {
                latestByKey.remove(key);
                crossed.add(delivery);
            }
        });
        latestByKey.values().removeIf(request -> nanos - request.endedNanos() >= WINDOW.toNanos());
        return crossed;
    }
}
