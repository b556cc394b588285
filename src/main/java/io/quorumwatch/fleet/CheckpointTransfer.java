package io.quorumwatch.fleet;

import io.quorumwatch.fleet.transport.FleetTransport;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.source.rpc.CheckpointExchange;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Moves checkpoints to new owners. The next agent in line also keeps a recent copy, in case all owners fail. */
final class CheckpointTransfer {

    private static final Logger logger = LoggerFactory.getLogger(CheckpointTransfer.class);
    private static final String TOPIC = "checkpoint";
    private static final Duration COPY_INTERVAL = Duration.ofSeconds(10);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration MAX_AGE = Duration.ofMinutes(5);

    private final FleetTransport transport;
    private final CheckpointExchange local;
    private final AgentClock clock;
    private final Map<String, Copy> copies = new HashMap<>();
    private boolean copying;
    private long copiedNanos;

    private record Copy(Buffer content, long nanos) {}

    CheckpointTransfer(FleetTransport transport, CheckpointExchange local, AgentClock clock) {
        this.transport = transport;
        this.local = local;
        this.clock = clock;
        copiedNanos = clock.nanos();
    }

    void listen() {
        transport.respond(TOPIC, (sender, cluster) -> local.export(cluster.toString()));
    }

    /** Refreshes the standby copies when they are due, one at a time. */
    void copy(Map<String, SharedCluster> clusters) {
        if (copying || clock.nanos() - copiedNanos < COPY_INTERVAL.toNanos()) {
            return;
        }
        copying = true;
        copiedNanos = clock.nanos();
        copies.values().removeIf(copy -> copiedNanos - copy.nanos() > MAX_AGE.toNanos());
        Future<Void> done = Future.succeededFuture();
        for (Map.Entry<String, SharedCluster> cluster : clusters.entrySet()) {
            String source = cluster.getValue().checkpointSource();
            if (source != null) {
                done = done.compose(previous -> fetch(cluster.getKey(), source));
            }
        }
        var unused = done.onComplete(result -> copying = false);
    }

    /** Offers the newest available checkpoint to the cluster's next start. Never fails. */
    Future<Void> prepare(String cluster, @Nullable String source) {
        Future<Void> fetched = source == null ? Future.succeededFuture() : fetch(cluster, source);
        return fetched.andThen(done -> {
            Copy copy = copies.remove(cluster);
            if (copy != null) {
                local.offer(cluster, copy.content());
            }
        });
    }

    private Future<Void> fetch(String cluster, String agent) {
        return transport.request(agent, TOPIC, Buffer.buffer(cluster), TIMEOUT).transform(response -> {
            if (response.succeeded()) {
                copies.put(cluster, new Copy(response.result(), clock.nanos()));
            } else {
                logger.atWarn()
                        .addKeyValue("cluster_id", cluster)
                        .addKeyValue("peer", agent)
                        .addKeyValue("error", response.cause().getMessage())
                        .log("checkpoint_transfer_failed");
            }
            return Future.succeededFuture();
        });
    }
}
