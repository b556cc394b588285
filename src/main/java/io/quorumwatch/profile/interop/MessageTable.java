package io.quorumwatch.profile.interop;

import io.quorumwatch.bus.MessageStatus;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The open messages of one executing chain, and a bounded history of closed ones. */
final class MessageTable {

    /** How long a failure in a finalized block keeps alerting. */
    static final long RETENTION_SECONDS = Duration.ofDays(1).toSeconds();

    private static final int HISTORY = 500;

    private final Map<Execution, TrackedMessage> open = new LinkedHashMap<>();

    /** The open messages that need attention. The others are valid and only wait for finality. */
    private final Set<TrackedMessage> active = new LinkedHashSet<>();

    // Separate, so that ordinary traffic does not evict the failures.
    private final Map<Execution, TrackedMessage.State> closedFailures = new LinkedHashMap<>();
    private final Map<Execution, TrackedMessage.State> closed = new LinkedHashMap<>();

    /** What the API reads from its own threads: one state for each open or retained message. */
    private final Map<Execution, TrackedMessage.State> published = new ConcurrentHashMap<>();

    final Replacements replacements = new Replacements();

    private record CountKey(String sourceChain, MessageStatus status) {}

    private final Map<CountKey, Long> counts = new HashMap<>();

    void restore(List<TrackedMessage.State> stored, List<TrackedMessage.State> failures, long now) {
        stored.forEach(state -> open.put(state.execution(), new TrackedMessage(state, now)));
        active.addAll(open.values());
        failures.forEach(state -> retain(closedFailures, state));
    }

    /** Does nothing if the message is already open. */
    void add(Execution execution, long now) {
        TrackedMessage message = new TrackedMessage(execution, now);
        if (open.putIfAbsent(execution, message) == null) {
            active.add(message);
            closed.remove(execution);
            closedFailures.remove(execution);
        }
    }

    void reverify(TrackedMessage message, long now) {
        message.reverify(now);
        active.add(message);
    }

    void deactivate(TrackedMessage message) {
        active.remove(message);
        published.put(message.execution, message.state());
    }

    void close(TrackedMessage message) {
        open.remove(message.execution);
        active.remove(message);
        retain(message.hasFailed() ? closedFailures : closed, message.state());
    }

    private void retain(Map<Execution, TrackedMessage.State> history, TrackedMessage.State state) {
        history.put(state.execution(), state);
        published.put(state.execution(), state);
        if (history.size() > HISTORY) {
            Execution oldest = history.keySet().iterator().next();
            history.remove(oldest);
            published.remove(oldest);
        }
    }

    Collection<TrackedMessage> open() {
        return open.values();
    }

    Collection<TrackedMessage> active() {
        return active;
    }

    long undecided() {
        return active.stream().filter(TrackedMessage::isUndecided).count();
    }

    boolean hasPendingUpTo(long block) {
        return active.stream()
                .anyMatch(message -> message.status == MessageStatus.PENDING && message.execution.block() <= block);
    }

    void count(String sourceChain, MessageStatus status) {
        counts.merge(new CountKey(sourceChain, status), 1L, Long::sum);
    }

    long total(String sourceChain, MessageStatus status) {
        return counts.getOrDefault(new CountKey(sourceChain, status), 0L);
    }

    List<TrackedMessage.State> openStates() {
        return open.values().stream().map(TrackedMessage::state).toList();
    }

    List<TrackedMessage.State> closedFailures() {
        return List.copyOf(closedFailures.values());
    }

    /**
     * Returns a thread-safe, unordered view of the open and retained messages. Only active messages change, so the cost does not depend on
     * how many wait for finality.
     */
    Collection<TrackedMessage.State> publish() {
        active.forEach(message -> published.put(message.execution, message.state()));
        return Collections.unmodifiableCollection(published.values());
    }
}
