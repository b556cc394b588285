package io.quorumwatch.cli.replay;

import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.alerting.Maintenance;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.source.scrape.reader.Look;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * Takes looks and lines from event loops, and has a thread of its own write them. What waits in memory is bounded: when the disk is too
 * slow for it, looks and lines are left out and counted. May be used by any thread.
 */
public final class RecordingQueue implements AutoCloseable {

    /** A look or a line costs so much beside its text. */
    private static final int OVERHEAD_BYTES = 500;

    /** An estimate for one parsed JSON response. */
    private static final int RESPONSE_BYTES = 32 * 1024;

    /** A look whose turn has come by time alone waits for at most so long. */
    private static final Duration FLUSH = Duration.ofSeconds(1);

    /** A disk that hangs must not hold up the end of the process. */
    private static final Duration LONGEST_CLOSE = Duration.ofSeconds(8);

    private static final Task END = () -> {};

    private final Map<String, RecordingWriter> writers = new LinkedHashMap<>();
    private final BlockingQueue<Task> tasks = new LinkedBlockingQueue<>();
    private final long mostBytes;
    private final AgentClock clock;
    private final Thread thread = new Thread(this::write, "recording");
    private final AtomicLong waitingBytes = new AtomicLong();
    private final LongAdder looks = new LongAdder();
    private final LongAdder failedLooks = new LongAdder();
    private final LongAdder lines = new LongAdder();
    private final LongAdder bytes = new LongAdder();
    private final LongAdder lostLooks = new LongAdder();
    private final LongAdder lostLines = new LongAdder();
    private volatile @Nullable Exception failure;

    /** Something to be written. */
    private interface Task {
        void run() throws IOException;
    }

    /**
     * What a recording has come to.
     *
     * @param looks how many looks were written
     * @param failedLooks how many of them brought no page
     * @param lines how many lines of logs were written
     * @param bytes how many bytes of files that makes
     * @param lostLooks looks that were left out, because the disk was too slow or the page too large
     * @param lostLines lines that were left out, because the disk was too slow
     */
    public record Tally(long looks, long failedLooks, long lines, long bytes, long lostLooks, long lostLines) {}

    /**
     * Begins the recordings.
     *
     * @param directories where each cluster's goes
     * @param declared the work that is declared, on these and others
     * @param mostBytes how much may wait in memory
     * @throws java.nio.file.FileAlreadyExistsException when one of them has a recording already; nothing was made then
     */
    public RecordingQueue(
            Map<ClusterConfig, Path> directories, List<Maintenance> declared, long mostBytes, AgentClock clock)
            throws IOException {
        this.mostBytes = mostBytes;
        this.clock = clock;
        for (Map.Entry<ClusterConfig, Path> each : directories.entrySet()) {
            RecordingWriter.refuseOccupied(each.getValue(), each.getKey());
        }
        for (Map.Entry<ClusterConfig, Path> each : directories.entrySet()) {
            ClusterConfig cluster = each.getKey();
            writers.put(cluster.name(), new RecordingWriter(each.getValue(), cluster, declared, bytes, this::written));
        }
        thread.setDaemon(true);
        thread.start();
    }

    /** A look has ended. */
    void add(Look look) {
        boolean isWhole = look.failure() != null || look.body() != null;
        if (!isWhole || !offer(size(look), () -> writer(look.watched()).add(look))) {
            lostLooks.increment();
        }
    }

    void add(String watched, MemberChange change) {
        boolean unused = offer(0, () -> writer(watched).add(change));
    }

    /** From now on the member's log is read. */
    void follow(String watched, String member) {
        boolean unused = offer(0, () -> writer(watched).follow(member));
    }

    /** A line of the member's log was read. */
    void add(String watched, String member, String line, Instant readAt) {
        long size = OVERHEAD_BYTES + line.length();
        boolean taken = offer(size, () -> {
            writer(watched).add(member, line, readAt);
            lines.increment();
            waitingBytes.addAndGet(-size);
        });
        if (!taken) {
            lostLines.increment();
        }
    }

    private RecordingWriter writer(String watched) {
        RecordingWriter writer = writers.get(watched);
        if (writer == null) {
            throw new IllegalArgumentException("not recorded: " + watched);
        }
        return writer;
    }

    private static long size(Look look) {
        ByteBuffer page = look.body();
        return OVERHEAD_BYTES
                + (page == null ? 0 : page.remaining())
                + (long) RESPONSE_BYTES * look.responses().size();
    }

    /** Whether there was room; it is taken until the task, or what it leads to, gives it back. */
    private boolean offer(long size, Task task) {
        if (waitingBytes.addAndGet(size) > mostBytes) {
            waitingBytes.addAndGet(-size);
            return false;
        }
        return tasks.add(task);
    }

    private void written(Look look) {
        looks.increment();
        if (look.failure() != null) {
            failedLooks.increment();
        }
        waitingBytes.addAndGet(-size(look));
    }

    private void write() {
        try {
            for (Task next = next(); next != END; next = next()) {
                next.run();
            }
        } catch (IOException | RuntimeException refused) {
            failure = refused;
        }
        for (RecordingWriter writer : writers.values()) {
            try {
                writer.close();
            } catch (IOException | RuntimeException refused) {
                failure = failure == null ? refused : failure;
            }
        }
    }

    /** The next task; while there is none, all that was written is made readable. */
    private Task next() throws IOException {
        Task next = tasks.poll();
        while (next == null) {
            for (RecordingWriter writer : writers.values()) {
                writer.flush(clock.wall());
            }
            try {
                next = tasks.poll(FLUSH.toMillis(), TimeUnit.MILLISECONDS);
            } catch (InterruptedException asked) {
                return END;
            }
        }
        return next;
    }

    /** What has been written so far. */
    public Tally tally() {
        return new Tally(looks.sum(), failedLooks.sum(), lines.sum(), bytes.sum(), lostLooks.sum(), lostLines.sum());
    }

    /** Why nothing can be written any more; null as long as it can. */
    public @Nullable Exception failure() {
        return failure;
    }

    /** Writes what still waits and finishes the files, unless the disk hangs. */
    @Override
    public void close() {
        boolean taken = tasks.add(END);
        assert taken;
        try {
            thread.join(LONGEST_CLOSE.toMillis());
            if (thread.isAlive()) {
                failure = new IOException("the write did not finish within " + LONGEST_CLOSE.toSeconds() + " s");
            }
        } catch (InterruptedException asked) {
            Thread.currentThread().interrupt();
        }
    }
}
