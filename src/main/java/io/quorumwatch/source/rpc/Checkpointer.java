package io.quorumwatch.source.rpc;

import io.quorumwatch.internal.disk.DiskTrouble;
import io.quorumwatch.internal.disk.StateDirectory;
import io.quorumwatch.internal.disk.StateFile;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.Alarm;
import io.quorumwatch.internal.time.Timers;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Restores a session at start, and persists it periodically and at stop. File operations run one at a time on a worker thread. */
public final class Checkpointer {

    private static final Logger logger = LoggerFactory.getLogger(Checkpointer.class);
    private static final long MIN_INTERVAL_SECONDS = 2;

    /** Large checkpoints are written less often. */
    private static final int BYTES_PER_SECOND = 200_000;

    private static final long TIMEOUT_SECONDS = 20;
    private static final long STOP_TIMEOUT_SECONDS = 5;

    private final Vertx vertx;
    private final RpcSession session;
    private final StateFile<byte[]> file;
    private final Alarm next;
    private boolean failing;
    private boolean stopped;

    public Checkpointer(Vertx vertx, RpcSession session, StateDirectory directory, Path path, AgentClock clock) {
        this.vertx = vertx;
        this.session = session;
        // The session continues from the checkpoint that it read, and so scans everything that a later one covers.
        file = directory.file(path.toAbsolutePath().toString(), content -> content, later -> {});
        next = new Alarm(Timers.of(vertx), clock, this::save);
    }

    /** The session must not be used before this completes. Fails only if the disk does not respond. */
    public Future<Void> start() {
        return vertx.<Void>executeBlocking(() -> {
                    restore();
                    return null;
                })
                .timeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .onSuccess(restored -> save());
    }

    /** Starts persisting a session that was restored from elsewhere. */
    public void startRestored() {
        save();
    }

    private void restore() {
        try {
            byte[] stored = file.read().orElse(null);
            if (stored != null) {
                session.restore(stored);
            }
        } catch (IOException unreadable) {
            file.markDamaged();
            logger.atError()
                    .addKeyValue("file", file.path().toString())
                    .addKeyValue("error", DiskTrouble.of(unreadable))
                    .log("checkpoint_unreadable");
            session.checkpointLost();
        }
    }

    private void save() {
        Callable<byte[]> snapshot = session.checkpoint();
        vertx.executeBlocking(() -> write(snapshot))
                .onComplete(written -> {
                    if (!stopped) {
                        next.setIn(Duration.ofSeconds(Math.max(
                                MIN_INTERVAL_SECONDS, written.succeeded() ? written.result() / BYTES_PER_SECOND : 0)));
                    }
                })
                .timeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .onComplete(this::report);
    }

    private int write(Callable<byte[]> snapshot) throws Exception {
        byte[] content = snapshot.call();
        file.write(() -> content);
        return content.length;
    }

    private void report(AsyncResult<Integer> written) {
        if (written.failed() && !failing) {
            logger.atError()
                    .addKeyValue("file", file.path().toString())
                    .addKeyValue("error", DiskTrouble.of(written.cause()))
                    .log("checkpoint_write_failed");
        }
        failing = written.failed();
        session.checkpointWritten(!failing);
    }

    /** Writes a last checkpoint. Never fails. */
    public Future<Void> stop() {
        stopped = true;
        next.cancel();
        Callable<byte[]> snapshot = session.checkpoint();
        return vertx.executeBlocking(() -> write(snapshot))
                .timeout(STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .onComplete(this::report)
                .<Void>mapEmpty()
                .otherwiseEmpty();
    }
}
