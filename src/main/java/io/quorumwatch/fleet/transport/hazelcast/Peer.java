package io.quorumwatch.fleet.transport.hazelcast;

import io.quorumwatch.config.ListenAddress;
import io.quorumwatch.fleet.transport.FleetTransport;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The reachability and send queue of another agent. Times are monotonic nanoseconds. */
final class Peer {

    static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** The first response also takes two TLS handshakes in a process that has just started. */
    static final Duration FIRST_RESPONSE_TIMEOUT = Duration.ofSeconds(15);

    static final int MAX_QUEUED_BYTES = 4 * FleetTransport.MAX_MESSAGE_BYTES;

    /** Charged for each message, so that the limit also bounds the number of small ones. */
    private static final int OVERHEAD_BYTES = 1024;

    private final String inbox;
    private final ListenAddress address;
    private @Nullable String name;
    private long lastResponse;
    private long sentBytes;
    private long acknowledgedBytes;

    Peer(String inbox, ListenAddress address, long now) {
        this.inbox = inbox;
        this.address = address;
        lastResponse = now;
    }

    String inbox() {
        return inbox;
    }

    ListenAddress address() {
        return address;
    }

    /** Returns the name that the peer reported on the event bus, or null unless it has responded recently. */
    @Nullable
    String liveName(long now) {
        return isOverdue(now) ? null : name;
    }

    boolean isOverdue(long now) {
        return now - lastResponse > TIMEOUT.toNanos();
    }

    /** Returns whether a starting agent still waits for this peer. Without its state, the agent would open incidents a second time. */
    boolean isConnecting(long now) {
        return name == null && now - lastResponse <= FIRST_RESPONSE_TIMEOUT.toNanos();
    }

    /** Reserves queue space for a message, or returns false if the queue is full. */
    boolean reserve(int bytes) {
        long next = sentBytes + bytes + OVERHEAD_BYTES;
        if (next - acknowledgedBytes > MAX_QUEUED_BYTES) {
            return false;
        }
        sentBytes = next;
        return true;
    }

    long sentBytes() {
        return sentBytes;
    }

    /** Records the response to a probe. The connection is ordered, so everything sent before the probe has left the queue. */
    void responded(String reportedName, long sentBeforeProbe, long now) {
        name = reportedName;
        acknowledgedBytes = Math.max(acknowledgedBytes, sentBeforeProbe);
        lastResponse = now;
    }
}
