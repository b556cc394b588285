package io.quorumwatch.fleet;

import io.quorumwatch.fleet.transport.FleetTransport;
import io.quorumwatch.internal.time.AgentClock;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Publishes this agent's entries and keeps copies of the others'. Changes and heartbeats are the same message; a receiver that finds a gap
 * in the sequence numbers requests what it missed. Confined to the coordinator's context.
 */
final class Replicator {

    static final String STATE = "state";
    static final String SYNC = "sync";
    static final Duration EXPIRY = Duration.ofSeconds(10);

    private static final Duration HEARTBEAT = Duration.ofSeconds(1);
    private static final Duration SYNC_TIMEOUT = Duration.ofSeconds(5);

    private final FleetTransport transport;
    private final AgentClock clock;
    private final Consumer<String> onChange;
    private final long incarnation = ThreadLocalRandom.current().nextLong();
    private final EntryLog log = new EntryLog();
    private final Map<String, Peer> peers = new HashMap<>();
    private final SortedMap<String, String> errors = new TreeMap<>();
    private @Nullable AgentStatus status;
    private long published;
    private long publishedNanos;

    /** {@code incarnation} changes when the sender restarts. */
    record Update(long incarnation, AgentStatus status, EntryLog.Page page) {}

    record SyncRequest(long after) {}

    private static final class Peer {
        final long incarnation;
        final Map<String, ClusterEntry> entries = new HashMap<>();

        /** Null until the first copy is complete. */
        @Nullable
        AgentStatus status;

        long sequence;
        long heardNanos;
        boolean syncing;

        Peer(long incarnation, long nanos) {
            this.incarnation = incarnation;
            heardNanos = nanos;
        }
    }

    /** The listener receives the name of each cluster for which another agent's entry changes. */
    Replicator(FleetTransport transport, AgentClock clock, Consumer<String> onChange) {
        this.transport = transport;
        this.clock = clock;
        this.onChange = onChange;
    }

    void listen() {
        transport.subscribe(STATE, this::receive);
        transport.respond(
                SYNC,
                (sender, body) -> status == null || clock.nanos() - publishedNanos >= JoinState.PAUSE.toNanos()
                        ? Future.failedFuture("the agent is starting or was paused")
                        : Future.succeededFuture(WireFormat.encode(new Update(
                                incarnation,
                                status,
                                log.after(WireFormat.decode(body, SyncRequest.class)
                                        .after())))));
    }

    EntryLog log() {
        return log;
    }

    /** Publishes one page of changes, or a heartbeat if one is due. Receivers request further pages at their own pace. */
    void publish(AgentStatus current) {
        if (published == log.latest()
                && current.equals(status)
                && clock.nanos() - publishedNanos < HEARTBEAT.toNanos()) {
            return;
        }
        EntryLog.Page page = log.after(published);
        status = current;
        published = log.latest();
        publishedNanos = clock.nanos();
        transport.publish(STATE, WireFormat.encode(new Update(incarnation, current, page)));
    }

    /** Drops the agents that are silent or no longer members, and returns the others. */
    SortedMap<String, AgentStatus> retainLive(Set<String> members) {
        errors.keySet().retainAll(members);
        peers.entrySet()
                .removeIf(peer -> !members.contains(peer.getKey())
                        || clock.nanos() - peer.getValue().heardNanos >= EXPIRY.toNanos());
        SortedMap<String, AgentStatus> live = new TreeMap<>();
        peers.forEach((name, peer) -> {
            if (peer.status != null) {
                live.put(name, peer.status);
            }
        });
        return live;
    }

    SortedMap<String, ClusterEntry> entries(String cluster) {
        SortedMap<String, ClusterEntry> entries = new TreeMap<>();
        peers.forEach((name, peer) -> {
            if (peer.status != null) {
                entries.put(name, peer.entries.getOrDefault(cluster, ClusterEntry.EMPTY));
            }
        });
        return entries;
    }

    void forget(String cluster) {
        log.remove(cluster);
        peers.values().forEach(peer -> peer.entries.remove(cluster));
    }

    Duration age(String agent) {
        Peer peer = peers.get(agent);
        return peer == null ? Duration.ZERO : Duration.ofNanos(clock.nanos() - peer.heardNanos);
    }

    /** Describes a member whose messages cannot be read; null if there is none. */
    @Nullable
    String error() {
        return errors.values().stream().findFirst().orElse(null);
    }

    private void receive(String sender, Buffer body) {
        Update update = decode(sender, body);
        if (update == null) {
            return;
        }
        Peer peer = peers.get(sender);
        if (peer == null || peer.incarnation != update.incarnation()) {
            if (peer != null) {
                peer.entries.keySet().forEach(onChange);
            }
            peer = new Peer(update.incarnation(), clock.nanos());
            peers.put(sender, peer);
        }
        // A published message may have waited in a buffer during a pause, so only a response makes a peer live.
        if (peer.status == null || update.page().from() > peer.sequence) {
            sync(sender, peer);
        } else {
            apply(sender, peer, update);
        }
    }

    private void sync(String name, Peer peer) {
        if (peer.syncing) {
            return;
        }
        peer.syncing = true;
        var unused = transport
                .request(name, SYNC, WireFormat.encode(new SyncRequest(peer.sequence)), SYNC_TIMEOUT)
                .onComplete(response -> {
                    // After a failure, the next heartbeat triggers a retry.
                    peer.syncing = false;
                    Update update = response.succeeded() ? decode(name, response.result()) : null;
                    if (update != null && update.incarnation() == peer.incarnation && peer.equals(peers.get(name))) {
                        apply(name, peer, update);
                    }
                });
    }

    private void apply(String name, Peer peer, Update update) {
        EntryLog.Page page = update.page();
        if (page.to() < peer.sequence) {
            return;
        }
        peer.entries.putAll(page.entries());
        peer.sequence = page.to();
        peer.heardNanos = clock.nanos();
        page.entries().keySet().forEach(onChange);
        if (page.last()) {
            peer.status = update.status();
        } else {
            sync(name, peer);
        }
    }

    private @Nullable Update decode(String sender, Buffer body) {
        try {
            errors.remove(sender);
            return WireFormat.decode(body, Update.class);
        } catch (IllegalArgumentException e) {
            errors.put(sender, "agent " + sender + ": " + e.getMessage());
            return null;
        }
    }
}
