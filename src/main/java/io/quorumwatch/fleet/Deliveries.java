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

    /** Newest first, by receiver. */
    private final Map<String, List<Instant>> receipts = new HashMap<>();

    /** Kept per receiver and not per change, so that frequent changes cannot postpone a standby forever. */
    private final Map<String, Long> waitingSinceNanos = new HashMap<>();

    private final Runnable onDelivery;
    private @Nullable Incident current;
    private int rank;
    private boolean sent;

    Deliveries(Runnable onDelivery) {
        this.onDelivery = onDelivery;
    }

    /** Whether the change or a later one was delivered, or it would resolve the incident that is still open. */
    public synchronized boolean isObsolete(String receiver, Incident change) {
        List<Instant> delivered = receipts.getOrDefault(receiver, List.of());
        if (current != null && current.id().equals(change.id())) {
            if (current.resolved() == change.resolved() && current.at().equals(change.at())) {
                // A later receipt can only come from the other side of a split, and says nothing about this change.
                return delivered.contains(change.at());
            }
            if (change.resolved() && !current.resolved()) {
                return true;
            }
        }
        return delivered.stream().anyMatch(at -> !at.isBefore(change.at()));
    }

    /** Whether it is this agent's turn to send an undelivered change. The first call starts the wait. */
    public synchronized boolean isDue(String receiver, long nanos) {
        long since = waitingSinceNanos.computeIfAbsent(receiver, key -> nanos);
        return nanos - since >= STANDBY_DELAY.toNanos() * Math.min(rank, MAX_RANK);
    }

    /** Records that the receiver accepted a change from this agent. */
    public synchronized void delivered(String receiver, Incident change) {
        sent = true;
        add(receiver, List.of(change.at()));
        onDelivery.run();
    }

    synchronized void update(@Nullable Incident latest, int position) {
        current = latest;
        rank = position;
    }

    synchronized void add(String receiver, List<Instant> times) {
        List<Instant> known = receipts.getOrDefault(receiver, List.of());
        List<Instant> merged = Stream.concat(known.stream(), times.stream())
                .distinct()
                .sorted(Comparator.reverseOrder())
                .limit(MAX_RECEIPTS)
                .toList();
        if (!merged.equals(known)) {
            receipts.put(receiver, merged);
            waitingSinceNanos.remove(receiver);
        }
    }

    /** Returns the receipts to replicate. Owners relay them, so that they outlive the sender. */
    synchronized Map<String, List<Instant>> receipts(boolean relay) {
        return relay || sent ? Map.copyOf(receipts) : Map.of();
    }
}
