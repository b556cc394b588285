package io.quorumwatch.source.rpc;

import io.quorumwatch.internal.Gzip;
import io.quorumwatch.internal.disk.StateFile;
import io.quorumwatch.internal.time.OnContext;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Exports the checkpoints of running sessions, and holds those of other agents until a session starts. Both are gzipped. Thread-safe. */
public final class CheckpointExchange {

    private static final Logger logger = LoggerFactory.getLogger(CheckpointExchange.class);

    private final Map<String, Running> running = new ConcurrentHashMap<>();
    private final Map<String, Buffer> offered = new ConcurrentHashMap<>();

    private record Running(Context context, RpcSession session) {}

    /** Makes a session that runs on this context available for export. */
    public void register(String cluster, Context context, RpcSession session) {
        running.put(cluster, new Running(context, session));
    }

    public void unregister(String cluster) {
        running.remove(cluster);
    }

    public boolean canExport(String cluster) {
        return running.containsKey(cluster);
    }

    public Future<Buffer> export(String cluster) {
        Running source = running.get(cluster);
        if (source == null) {
            return Future.failedFuture("the cluster has no checkpoint on this agent");
        }
        return OnContext.run(source.context(), () -> {
            Callable<byte[]> snapshot = source.session().checkpoint();
            return source.context().executeBlocking(() -> Buffer.buffer(Gzip.compress(snapshot.call())));
        });
    }

    /** Makes the cluster's next session start from an exported checkpoint instead of the local file. */
    public void offer(String cluster, Buffer checkpoint) {
        offered.put(cluster, checkpoint);
    }

    /** Restores a new session from the offered checkpoint, and returns whether there was a readable one. */
    public Future<Boolean> restore(String cluster, Context context, RpcSession session) {
        Buffer checkpoint = offered.remove(cluster);
        if (checkpoint == null) {
            return Future.succeededFuture(false);
        }
        return context.executeBlocking(() -> {
            try {
                session.restore(Gzip.decompress(checkpoint.getBytes(), StateFile.MAX_BYTES));
                return true;
            } catch (IOException e) {
                logger.atWarn()
                        .addKeyValue("cluster_id", cluster)
                        .addKeyValue("error", e.getMessage())
                        .log("checkpoint_transfer_failed");
                return false;
            }
        });
    }
}
