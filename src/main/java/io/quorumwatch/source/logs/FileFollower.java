package io.quorumwatch.source.logs;

import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.PollLoop;
import io.quorumwatch.internal.time.Timers;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Follows a file. Looks every {@link #PERIOD}, since no notification tells of writes on every file system; a look that finds nothing
 * costs a few system calls. The file is read elsewhere, a piece at a time, so a log of any speed costs a piece of memory.
 */
final class FileFollower implements LogFollower {

    static final Duration PERIOD = Duration.ofMillis(100);

    /** So much of one log is read before other logs have their turn. */
    private static final int MOST_PIECES = 16;

    /** Between the rename of a log and its creation there is none for a moment, and that is no loss. */
    private static final int LOOKS_WITHOUT_NAME = 10;

    private final FileReaders readers;
    private final Path path;
    private final FollowState state;
    private final PollLoop loop;
    private @Nullable FileTail tail;
    private Future<Void> reading = Future.succeededFuture();
    private boolean stopped;
    private int withoutName;

    /** Null once the lines of the last start have been read, or if nobody wants them. */
    private @Nullable String startMarker;

    FileFollower(Vertx vertx, FileReaders readers, AgentClock clock, Path path, Listener listener) {
        this.readers = readers;
        this.path = path;
        state = new FollowState(listener);
        startMarker = listener.startMarker();
        loop = new PollLoop(Timers.of(vertx), clock, PERIOD, tick -> look());
    }

    @Override
    public void start(@Nullable String cursor) {
        tail = new FileTail(new LogDisk(), path, cursor);
        loop.start(PollLoop.phaseOf(path.toString(), PERIOD));
    }

    @Override
    public Future<Void> stop() {
        stopped = true;
        state.end();
        loop.stop();
        FileTail closing = tail;
        if (closing == null) {
            return Future.succeededFuture();
        }
        return reading.transform(read -> readers.run(() -> {
                    closing.close();
                    return null;
                }))
                .transform(closed -> Future.succeededFuture());
    }

    private Future<?> look() {
        FileTail following = tail;
        if (following == null || stopped) {
            return Future.succeededFuture();
        }
        String marker = startMarker;
        reading = marker == null ? read(following, 1) : readBack(following, marker);
        return reading;
    }

    /** If the file cannot be read, the regular read reports that. Should that one succeed, the last start stays unknown. */
    private Future<Void> readBack(FileTail following, String marker) {
        return readers.run(() -> following.lastStart(marker)).transform(lines -> {
            if (lines.succeeded()) {
                startMarker = null;
                state.earlierLines(lines.result());
            }
            return stopped ? Future.succeededFuture() : read(following, 1);
        });
    }

    private Future<Void> read(FileTail following, int pieces) {
        return readers.run(following::read).transform(read -> {
            if (stopped) {
                return Future.succeededFuture();
            }
            if (read.failed()) {
                state.lost(reason(read.cause()), String.valueOf(read.cause().getMessage()));
                return Future.succeededFuture();
            }
            take(read.result());
            return read.result().more() && pieces < MOST_PIECES
                    ? read(following, pieces + 1)
                    : Future.succeededFuture();
        });
    }

    private void take(FileTail.Piece piece) {
        startMarker = null;
        if (piece.gap() != null) {
            state.gap(piece.gap());
        }
        withoutName = piece.missing() ? withoutName + 1 : 0;
        if (withoutName >= LOOKS_WITHOUT_NAME) {
            state.lost(LossReason.MISSING, path + " was renamed or deleted");
        } else if (withoutName == 0) {
            state.followed();
        }
        state.lines(piece.batch());
    }

    private static LossReason reason(Throwable thrown) {
        if (thrown instanceof NoSuchFileException) {
            return LossReason.MISSING;
        }
        if (thrown instanceof AccessDeniedException) {
            return LossReason.DENIED;
        }
        if (thrown instanceof OpenLog.NotAFileException) {
            return LossReason.NOT_A_FILE;
        }
        if (thrown instanceof IOException) {
            return LossReason.UNREADABLE;
        }
        throw new IllegalStateException(thrown);
    }
}
