package io.quorumwatch.cli.replay;

import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.alerting.Maintenance;
import io.quorumwatch.source.logs.line.LineParser;
import io.quorumwatch.source.scrape.reader.Look;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;

/**
 * Writes the recording of one cluster into a directory that {@link Replay} then reads. What it has flushed can be replayed whatever
 * becomes of this process. Blocks; used by one thread at a time.
 */
final class RecordingWriter implements Closeable {

    /** A deadline may be put off by half a second on a machine that is busy. */
    private static final Duration LATE = Duration.ofSeconds(1);

    private final Path directory;
    private final LongAdder bytes;
    private final Consumer<Look> written;
    private final AskingOrder order;
    private final PagesWriter pages;
    private final Map<String, OutputStream> logs = new HashMap<>();
    private boolean flushed = true;

    /**
     * Makes the directory where there is none, and begins to record.
     *
     * @param declared the work that is declared, on it and others
     * @param bytes counts what reaches the disk
     * @param written told of each look that was written
     * @throws FileAlreadyExistsException when a file that it would write is there already
     */
    RecordingWriter(
            Path directory, ClusterConfig cluster, List<Maintenance> declared, LongAdder bytes, Consumer<Look> written)
            throws IOException {
        this.directory = directory;
        this.bytes = bytes;
        this.written = written;
        order = new AskingOrder(
                cluster.members().stream()
                        .filter(member -> member.metrics() != null)
                        .map(MemberConfig::name)
                        .toList(),
                cluster.scrapeTimeout().plus(LATE));
        Files.createDirectories(directory);
        refuseOccupied(directory, cluster);
        writeFile(RecordingFormat.FILE, RecordingFormat.manifest(RecordedConfig.references(cluster)));
        writeFile(RecordingFiles.CONFIG, RecordedConfig.of(cluster, declared));
        for (Map.Entry<String, String> profile :
                RecordedConfig.profileFiles(cluster).entrySet()) {
            writeFile(profile.getKey(), profile.getValue());
        }
        pages = new PagesWriter(create(RecordingFiles.PAGES));
        pages.flush();
    }

    /** Fails when the directory has a file that the recording of this cluster would write. */
    static void refuseOccupied(Path directory, ClusterConfig cluster) throws FileAlreadyExistsException {
        List<String> names =
                new ArrayList<>(List.of(RecordingFiles.PAGES, RecordingFiles.CONFIG, RecordingFormat.FILE));
        names.add(MemberChange.FILE);
        names.addAll(RecordedConfig.profileFiles(cluster).keySet());
        cluster.members().forEach(member -> names.add(RecordingFiles.readTimesOf(member.name())));
        cluster.members().forEach(member -> names.add(RecordingFiles.logOf(member.name())));
        for (String name : names) {
            if (Files.exists(directory.resolve(name))) {
                throw new FileAlreadyExistsException(directory.resolve(name).toString());
            }
        }
    }

    private void writeFile(String name, String text) throws IOException {
        Files.createDirectories(directory.resolve(name).toAbsolutePath().getParent());
        try (OutputStream file = create(name)) {
            file.write(text.getBytes(StandardCharsets.UTF_8));
        }
    }

    private OutputStream create(String name) throws IOException {
        return new Counted(
                Files.newOutputStream(directory.resolve(name), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                bytes);
    }

    /** Writes the look when no earlier one can come any more. */
    void add(Look look) throws IOException {
        order.add(look);
        write(look.answeredAt());
    }

    void add(MemberChange change) throws IOException {
        order.expect(change.members().stream().map(MemberConfig::name).toList());
        log(MemberChange.FILE).write(change.line().getBytes(StandardCharsets.UTF_8));
        flushed = false;
    }

    /** From now on the member's log is read; that it says nothing means something then. */
    void follow(String member) throws IOException {
        OutputStream unused = log(RecordingFiles.logOf(member));
    }

    /** Writes a line of the member's log. One that does not tell its time gets that at which it was read, as a container runtime writes it. */
    void add(String member, String line, Instant readAt) throws IOException {
        String one = line.replace('\n', ' ');
        String dated = LineParser.parse(one).at() == null ? readAt + " stdout F " + one : one;
        log(RecordingFiles.readTimesOf(member)).write((readAt.toEpochMilli() + "\n").getBytes(StandardCharsets.UTF_8));
        log(RecordingFiles.logOf(member)).write((dated + '\n').getBytes(StandardCharsets.UTF_8));
        flushed = false;
    }

    private OutputStream log(String file) throws IOException {
        OutputStream log = logs.get(file);
        if (log == null) {
            log = new BufferedOutputStream(create(file), 1 << 16);
            logs.put(file, log);
        }
        return log;
    }

    /** Has on the disk what can be there at this time. */
    void flush(Instant now) throws IOException {
        write(now);
        if (!flushed) {
            pages.flush();
            for (OutputStream log : logs.values()) {
                log.flush();
            }
            flushed = true;
        }
    }

    private void write(Instant now) throws IOException {
        for (Look next = order.next(now); next != null; next = order.next(now)) {
            write(next);
        }
    }

    private void write(Look look) throws IOException {
        pages.write(look);
        written.accept(look);
        flushed = false;
    }

    @Override
    public void close() throws IOException {
        try (pages) {
            for (Look last = order.last(); last != null; last = order.last()) {
                write(last);
            }
        } finally {
            for (OutputStream log : logs.values()) {
                log.close();
            }
        }
    }

    /** Counts what is written. */
    private static final class Counted extends FilterOutputStream {

        private final LongAdder count;

        private Counted(OutputStream file, LongAdder count) {
            super(file);
            this.count = count;
        }

        @Override
        public void write(int one) throws IOException {
            out.write(one);
            count.increment();
        }

        @Override
        public void write(byte[] some, int from, int length) throws IOException {
            out.write(some, from, length);
            count.add(length);
        }
    }
}
