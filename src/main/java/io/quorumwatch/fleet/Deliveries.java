package io.quorumwatch.fleet;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.Outage;
import io.quorumwatch.incident.OutageIdentity;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.Instants;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Records which changes of one cluster's incidents the fleet has delivered, and decides when this agent sends one. Thread-safe.
 *
 * <p>If an agent cannot reach a receiver, the next in line sends the alert after 10 s, and an update after 15 s.
 */
public final class Deliveries {

    /** How long each agent in the ranking waits for the one before it. */
    static final Duration STANDBY_DELAY = Duration.ofSeconds(10);

    /** The allowance for another agent's request to its receiver, and for the receipt to arrive here. */
    static final Duration IN_FLIGHT = Duration.ofSeconds(5);

    private static final int MAX_RANK = 3;
    private static final int MAX_RECEIPTS = 4;

    /** Newest first, by a key that starts with the receiver. */
    private final Map<String, List<Instant>> receipts = new HashMap<>();

    private final Runnable onDelivery;
    private final AgentClock clock;
    private final Instant createdAt;
    private @Nullable Incident current;

    /** The agents that rank before this one; null while it joins, when all do. */
    private @Nullable List<String> ahead;

    private long heldUntilNanos;
    private boolean sent;

    Deliveries(Runnable onDelivery, AgentClock clock) {
        this.onDelivery = onDelivery;
        this.clock = clock;
        createdAt = clock.wall();
        heldUntilNanos = clock.nanos();
    }

    /** Whether the change at this time or a later one was delivered. */
    public synchronized boolean isDelivered(String key, Instant change) {
        // For the current change, a later receipt can only come from the other side of a split, and says nothing about
        // it.
        return (current != null && current.at().equals(change))
                ? hasReceipt(key, change)
                : !lastDelivery(key).isBefore(change);
    }

    /** Whether one of the latest receipts with this key has exactly this time. */
    public synchronized boolean hasReceipt(String key, Instant time) {
        return receipts.getOrDefault(key, List.of()).contains(time);
    }

    /** Returns the time of the latest delivered change, or {@link Instant#MIN}. */
    public synchronized Instant lastDelivery(String key) {
        List<Instant> times = receipts.get(key);
        return times == null || times.isEmpty() ? Instant.MIN : times.get(0);
    }

    public synchronized Set<String> keys() {
        return Set.copyOf(receipts.keySet());
    }

    /** How long this agent waits for those that rank before it. */
    public synchronized Duration standbyDelay() {
        return STANDBY_DELAY.multipliedBy(ahead == null ? 0 : Math.min(ahead.size(), MAX_RANK));
    }

    /** Whether this agent has just risen in rank, so that another one may be sending what is due here. */
    public synchronized boolean awaitsReceipts() {
        return clock.nanos() - heldUntilNanos < 0;
    }

    /** Records that the receiver has a change, and replicates that unless it was known. */
    public synchronized void delivered(String key, Instant change) {
        if (!hasReceipt(key, change)) {
            sent = true;
            add(key, List.of(change));
            onDelivery.run();
        }
    }

    /** Returns the identity that the fleet has given this outage, or null. */
    public synchronized @Nullable OutageIdentity identityOf(Outage outage) {
        return Stream.of(OutageIdentity.values())
                .filter(each -> hasReceipt(keyOf(each), outage.alertStart()))
                .findFirst()
                .orElse(null);
    }

    /** Shares the identity of an outage, unless it has one. As a receipt, it travels with its incident, and every release relays it. */
    public synchronized void shareIdentity(Outage outage, OutageIdentity identity) {
        if (identityOf(outage) == null) {
            delivered(keyOf(identity), outage.alertStart());
        }
    }

    /** Chooses the identity of an outage that this agent is the first to report. */
    synchronized void identify(Outage outage) {
        Instant earlierUntil = Stream.of(OutageIdentity.values())
                .map(each -> lastDelivery(keyOf(each)))
                .reduce(createdAt, Instants::later);
        shareIdentity(outage, OutageIdentity.choose(outage.alertStart(), earlierUntil));
    }

    private static String keyOf(OutageIdentity identity) {
        return "outage-identity/" + identity.name();
    }

    synchronized void update(@Nullable Incident latest) {
        current = latest;
    }

    synchronized void onJoining() {
        ahead = null;
    }

    /**
     * After a promotion, this agent waits for one that it has overtaken, and for each that remains before it. The successor of an agent that
     * has failed does not wait.
     *
     * @param active the other live agents that have joined
     */
    synchronized void rankBehind(List<String> before, Collection<String> active) {
        List<String> previous = ahead;
        ahead = before;
        boolean overtakes = active.stream()
                .anyMatch(agent -> !before.contains(agent) && (previous == null || previous.contains(agent)));
        if (overtakes || (previous != null && before.size() < previous.size())) {
            int senders = Math.min(before.size(), MAX_RANK) + (overtakes ? 1 : 0);
            heldUntilNanos = clock.nanos() + IN_FLIGHT.multipliedBy(senders).toNanos();
        }
    }

    /** This agent has opened an incident, of which no other can have a request in flight. */
    synchronized void onOpened() {
        heldUntilNanos = clock.nanos();
    }

    /** Adds the receipts of another agent at once, because some qualify others. */
    synchronized void addAll(Map<String, List<Instant>> others) {
        others.forEach(this::add);
    }

    synchronized void add(String receiver, List<Instant> times) {
        if (times.equals(receipts.get(receiver))) {
            return;
        }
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
