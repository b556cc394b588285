package io.quorumwatch.fleet;

import io.quorumwatch.bus.Incident;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Records which changes of one cluster's incidents the fleet has delivered, and decides when this agent sends one. Thread-safe. */
public final class Deliveries {

    /** How long each agent in the ranking waits for the one before it. */
    static final Duration STANDBY_DELAY = Duration.ofSeconds(10);

    private static final int MAX_RANK = 3;
    private static final int MAX_RECEIPTS = 4;

    /** Newest first, by a key that starts with the receiver. */
    private final Map<String, List<Instant>> receipts = new HashMap<>();

    private final Runnable onDelivery;
    private @Nullable Incident current;
    private int rank;
    private boolean sent;

    Deliveries(Runnable onDelivery) {
        this.onDelivery = onDelivery;
    }

    /** Whether the change at this time or a later one was delivered. */
    public synchronized boolean isDelivered(String key, Instant change) {
        // For the current change, a later receipt can only come from the other side of a split, and says nothing about
        // it.
        return (current != null && current.at().equals(change))
                ? receipts.getOrDefault(key, List.of()).contains(change)
                : !lastDelivery(key).isBefore(change);
    }

    /** Returns the time of the latest delivered change, or {@link Instant#MIN}. */
    public synchronized Instant lastDelivery(String key) {
        List<Instant> times = receipts.get(key);
        return times == null || times.isEmpty() ? Instant.MIN : times.get(0);
    }

    /** How long this agent waits for those that rank before it. */
    public synchronized Duration standbyDelay() {
        return STANDBY_DELAY.multipliedBy(Math.max(0, Math.min(rank, MAX_RANK)));
    }

    /** Records that the receiver has a change, and replicates that unless it was known. */
    public synchronized void delivered(String key, Instant change) {
        if (!receipts.getOrDefault(key, List.of()).contains(change)) {
            sent = true;
            add(key, List.of(change));
            onDelivery.run();
        }
    }

    synchronized void update(@Nullable Incident latest, int position) {
        current = latest;
        rank = position;
    }

    /** Adds the receipts of another agent at once, because some qualify others. */
    synchronized void addAll(Map<String, List<Instant>> others) {
        others.forEach(this::add);
    }

    synchronized void add(String receiver, List<Instant> times) {
        receipts.put(
                receiver,
                Stream.concat(receipts.getOrDefault(receiver, List.of()).stream(), times.stream())
                        .distinct()
                        .sorted(Comparator.reverseOrder())
                        .limit(MAX_RECEIPTS)
                        .toList());
    }

    /** Returns the receipts to replicate. Owners relay them, so that they outlive the sender. */
    synchronized Map<String, List<Instant>> receipts(boolean relay) {
        return relay || sent ? Map.copyOf(receipts) : Map.of();
    }
}
