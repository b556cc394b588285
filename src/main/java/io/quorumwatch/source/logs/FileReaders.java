package io.quorumwatch.source.logs;

import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.PollLoop;
import io.quorumwatch.internal.time.Timers;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The threads that read log files. Few read at once, so that many logs with much to read do not fill the memory.
 *
 * <p>A file system that hangs keeps every thread that asks it for anything, perhaps for ever. Whoever takes so long counts no more, and
 * another thread takes its place: a log that hangs holds up others for seconds, and costs a thread.
 */
final class FileReaders implements AutoCloseable {

    /** So many read at once, beside those that hang. */
    static final int AT_ONCE = 4;

    /** A piece of a log is read within milliseconds; what takes so long hangs. */
    static final Duration HANGS = Duration.ofSeconds(2);

    private static final Logger logger = LoggerFactory.getLogger(FileReaders.class);

    private static final Duration LOOKS_EVERY = Duration.ofSeconds(1);
    private static final long IDLE_SECONDS = 10;

    private final Vertx vertx;
    private final AgentClock clock;
    /** As many threads as its core: what waits never makes it begin more. */
    private final ThreadPoolExecutor threads = new ThreadPoolExecutor(
            AT_ONCE,
            Integer.MAX_VALUE,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            FileReaders::thread);

    private final Map<Thread, Long> begun = new ConcurrentHashMap<>();
    private final PollLoop loop;

    FileReaders(Vertx vertx, Timers timers, AgentClock clock) {
        this.vertx = vertx;
        this.clock = clock;
        threads.allowCoreThreadTimeOut(true);
        loop = new PollLoop(timers, clock, LOOKS_EVERY, this::makeUpForHanging);
    }

    private static Thread thread(Runnable reads) {
        Thread thread = new Thread(reads, "quorumwatch-logs");
        // One that hangs must not keep the process.
        thread.setDaemon(true);
        return thread;
    }

    /** Begins to make up for those that hang. */
    void start() {
        loop.start(Duration.ZERO);
    }

    /** Does this when it has its turn. May be called from any thread; the future completes on the caller's context. */
    <T> Future<T> run(Callable<T> reading) {
        Context caller = vertx.getOrCreateContext();
        Promise<T> done = Promise.promise();
        try {
            threads.execute(() -> {
                Future<T> result = read(reading);
                caller.runOnContext(back -> done.handle(result));
            });
        } catch (RejectedExecutionException closed) {
            return Future.failedFuture(closed);
        }
        return done.future();
    }

    private <T> Future<T> read(Callable<T> reading) {
        begun.put(Thread.currentThread(), clock.nanos());
        try {
            return Future.succeededFuture(reading.call());
        } catch (Exception failure) {
            return Future.failedFuture(failure);
        } finally {
            begun.remove(Thread.currentThread());
        }
    }

    private void makeUpForHanging() {
        long now = clock.nanos();
        int hanging = (int) begun.values().stream()
                .filter(since -> now - since >= HANGS.toNanos())
                .count();
        if (AT_ONCE + hanging > threads.getCorePoolSize()) {
            logger.atWarn().addKeyValue("files", hanging).log("log_files_hang");
        }
        threads.setCorePoolSize(AT_ONCE + hanging);
    }

    /** Does nothing more, and waits for nobody. */
    @Override
    public void close() {
        loop.stop();
        threads.shutdownNow();
    }
}
