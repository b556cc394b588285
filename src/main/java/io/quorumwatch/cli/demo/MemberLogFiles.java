package io.quorumwatch.cli.demo;

import io.quorumwatch.cli.demo.simulation.CommitteeEvent;
import io.quorumwatch.cli.demo.simulation.CommitteeOptions;
import io.quorumwatch.cli.demo.simulation.MemberLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The logs of simulated members as files that grow like those of real ones, so that they can be followed and searched like them. Each is
 * begun anew at 1 MiB, and the one before it is kept.
 *
 * <p>Lines are written by a thread of its own; {@link #accept} never waits. When the disk is more than 10,000 lines behind, the oldest are
 * lost.
 */
public final class MemberLogFiles implements Consumer<CommitteeEvent>, AutoCloseable {

    private static final long LONGEST_FILE = 1 << 20;
    private static final int MOST_WAITING = 10_000;
    private static final long LAST_LINES_SECONDS = 2;
    private static final long CLEAR_SECONDS = 30;

    private final Path directory;
    private final ThreadPoolExecutor writer = new ThreadPoolExecutor(
            1,
            1,
            0,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(MOST_WAITING),
            work -> {
                Thread thread = new Thread(work, "demo-logs");
                thread.setDaemon(true);
                return thread;
            },
            new ThreadPoolExecutor.DiscardOldestPolicy());

    private MemberLogFiles(Path directory) {
        this.directory = directory;
    }

    /**
     * Empty logs for all members of such a committee, in a new directory among the temporary ones.
     *
     * @throws IOException when nothing can be written there
     */
    public static MemberLogFiles create(CommitteeOptions options) throws IOException {
        MemberLogFiles files = new MemberLogFiles(Files.createTempDirectory("quorumwatch-demo-"));
        for (String member : options.roles().keySet()) {
            Files.createFile(files.of(member));
        }
        return files;
    }

    /** Where all logs are. */
    public Path directory() {
        return directory;
    }

    /** Where the member's log is. */
    public Path of(String member) {
        return directory.resolve(member + ".log");
    }

    @Override
    public void accept(CommitteeEvent event) {
        writer.execute(() -> write(event.member(), MemberLog.line(event)));
    }

    private void write(String member, String line) {
        try {
            Files.writeString(of(member), line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            if (Files.size(of(member)) >= LONGEST_FILE) {
                Files.move(of(member), directory.resolve(member + ".log.1"), StandardCopyOption.REPLACE_EXISTING);
            }
        } catch (IOException lost) {
            // The next line begins with a new attempt; a demonstration goes on without its logs.

        }
    }

    /** Empties the logs once the lines accepted so far are written. Blocks until then. */
    void clear() throws InterruptedException, ExecutionException, TimeoutException {
        writer.submit(this::truncate).get(CLEAR_SECONDS, TimeUnit.SECONDS);
    }

    private @Nullable Void truncate() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.toList()) {
                Files.write(file, new byte[0]);
            }
        }
        return null;
    }

    /** Removes all logs. */
    @Override
    public void close() {
        writer.shutdown();
        try {
            if (!writer.awaitTermination(LAST_LINES_SECONDS, TimeUnit.SECONDS)) {
                writer.shutdownNow();
            }

            try (Stream<Path> all = Files.walk(directory)) {
                for (Path each : all.sorted(Comparator.reverseOrder()).toList()) {
                    Files.deleteIfExists(each);
                }
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } catch (IOException stays) {
            throw new UncheckedIOException("cannot delete the demo logs in " + directory, stays);
        }
    }
}
