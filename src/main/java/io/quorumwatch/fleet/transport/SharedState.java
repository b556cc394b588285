package io.quorumwatch.fleet.transport;

import io.quorumwatch.internal.disk.StateDirectory;
import io.quorumwatch.internal.disk.StateFile;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.Deadlines;
import io.quorumwatch.internal.time.LoopMonitor;
import io.quorumwatch.internal.time.OnContext;
import io.quorumwatch.internal.time.PollLoop;
import io.quorumwatch.internal.time.Timers;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restores, saves and shares a value that any agent may change, and whose copies merge in any order. Fleet messages can be lost, so the
 * value is shared again at an interval. The abstract methods are called on workers.
 */
public abstract class SharedState extends VerticleBase {

    /** A disk that hangs must not delay the agent for long. */
    protected static final Duration DISK_TIMEOUT = Duration.ofSeconds(2);

    private static final Logger logger = LoggerFactory.getLogger(SharedState.class);

    protected final AgentClock clock;
    private final String topic;
    private final Duration interval;
    private final @Nullable StateDirectory directory;
    private final @Nullable StateFile<Boolean> file;
    private final @Nullable FleetTransport fleet;
    private Future<Void> saving = Future.succeededFuture();
    private boolean restored;
    private long savedRevision;

    /** Without a directory the value is kept in memory only. The transport is null for a single agent. */
    protected SharedState(
            String fileName,
            String topic,
            Duration interval,
            @Nullable StateDirectory directory,
            @Nullable FleetTransport fleet,
            AgentClock clock) {
        this.topic = topic;
        this.interval = interval;
        this.directory = directory;
        this.fleet = fleet;
        this.clock = clock;
        // The content is merged as it is parsed, also if it is read late.
        file = directory == null
                ? null
                : directory.file(
                        fileName,
                        content -> {
                            merge(content, directory.path().resolve(fileName));
                            return true;
                        },
                        merged -> {});
    }

    /** Starts at 0, and increases with every change. */
    protected abstract long revision();

    /** Returns the content of the file; null to delete it. */
    protected abstract byte @Nullable [] encode() throws IOException;

    /** Returns what the other agents need now, or null. An agent that has just joined needs {@code all}. */
    protected abstract byte @Nullable [] encodeToShare(boolean all) throws IOException;

    /** Adds the content of the file or of a message. It throws as a {@link StateFile.Parser} does. */
    protected abstract void merge(byte[] encoded, Path source) throws IOException;

    /** Reads the file, which merges its content. If this throws, it is called again before the next save. */
    protected abstract void restore(StateDirectory directory, StateFile<?> file) throws IOException;

    @Override
    public Future<?> start() {
        if (fleet != null) {
            fleet.subscribe(topic, this::receive);
            fleet.onMembership(agents -> share(true));
        }
        new PollLoop(Timers.of(vertx), clock, interval, this::tick).start(interval, LoopMonitor.REST_PERIOD);
        return persist().otherwiseEmpty();
    }

    @Override
    public Future<?> stop() {
        return Deadlines.within(DISK_TIMEOUT, "persist " + topic, persist()).otherwiseEmpty();
    }

    /** Shares the present value at once, and completes when it is durable. May be called from any thread. */
    public Future<Void> flush() {
        return context == null
                ? Future.failedFuture("the agent is starting")
                : OnContext.run(context, () -> {
                    share(false);
                    return persist();
                });
    }

    /** Saves any change, after it has added the stored content on first use. Blocks. A failed write is retried. */
    public synchronized void sync() throws IOException {
        if (directory == null || file == null) {
            return;
        }
        if (!restored) {
            try {
                restore(directory, file);
                restored = true;
            } catch (IOException unreadable) {
                // The save reads again, and reports the failure.
            }
        }
        long revision = revision();
        if (!restored || revision != savedRevision) {
            file.save(this::encode);
            savedRevision = revision;
        }
    }

    private void tick() {
        share(false);
        if (saving.isComplete()) {
            saving = persist();
        }
    }

    private Future<Void> persist() {
        return file == null
                ? Future.succeededFuture()
                : context.executeBlocking(() -> {
                    sync();
                    return null;
                });
    }

    private void share(boolean all) {
        FleetTransport transport = fleet;
        if (transport != null) {
            vertx.executeBlocking(() -> encodeToShare(all), false)
                    .onSuccess(encoded -> {
                        if (encoded != null) {
                            transport.publish(topic, Buffer.buffer(encoded));
                        }
                    })
                    .onFailure(failure -> logger.atDebug()
                            .addKeyValue("topic", topic)
                            .setCause(failure)
                            .log("state_not_shared"));
        }
    }

    private void receive(String sender, Buffer message) {
        vertx.executeBlocking(
                        () -> {
                            merge(message.getBytes(), Path.of(topic));
                            return null;
                        },
                        false)
                .onFailure(failure -> logger.atDebug()
                        .addKeyValue("topic", topic)
                        .addKeyValue("agent", sender)
                        .setCause(failure)
                        .log("shared_state_ignored"));
    }
}
