package io.quorumwatch.incident.journal;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.internal.disk.StateDirectory;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a journal. What could not be written can be written again: nothing of it counts then.
 * Blocks; used by one thread at a time.
 */
final class JournalWriter implements AutoCloseable {

    /** How large a file usually gets. */
    static final long FILE_BYTES = 4L * 1024 * 1024;

    /** So many are kept. */
    static final int MOST_FILES = 16;

    private static final Logger logger = LoggerFactory.getLogger(JournalWriter.class);

    private final Path directory;
    private final String agent;
    private final long fileBytes;
    private final Recollection recollection = new Recollection();
    private int number;
    private FileChannel channel;
    private String hash = JournalLine.BEGINNING;
    private long length;
    /** At which length the present file gets a successor. */
    private long full;

    /**
     * Goes on with the journal that is there, or begins one. A last line that was not finished is cut off; behind other damage a new file
     * begins, and the damaged one stays as it is.
     *
     * @param agent whose journal it is
     * @param resumes whether somebody goes on with what stands in it, if that is worth it
     * @param fileBytes so large a file gets a successor, if it is twice as large as it began
     * @throws IOException also while another agent writes it
     */
    JournalWriter(StateDirectory state, String agent, boolean resumes, long fileBytes, Instant now) throws IOException {
        directory = state.path();
        this.agent = agent;
        this.fileBytes = fileBytes;
        full = fileBytes;
        state.lock();
        channel = goOn(state, resumes, now);
        try {
            write(List.of(JournalRecord.of("started", agent, now, hash)), now);
        } catch (IOException | RuntimeException failure) {
            channel.close();
            throw failure;
        }
    }

    /** Reads what an agent would restore, for a directory that cannot be written. */
    static Remembered read(StateDirectory state, Instant now) throws IOException {
        state.requireNoOtherAgent();
        Recollection recollection = new Recollection();
        if (readLatest(state, recollection, now) != null && recollection.isTooOld(now)) {
            recollection.dropPending();
        }
        return recollection.remembered();
    }

    /** The newest file that has records. */
    private record Latest(JournalFile file, JournalFile.Content content) {}

    private static @Nullable Latest readLatest(StateDirectory state, Recollection into, Instant now)
            throws IOException {
        List<JournalFile> files = JournalFile.all(state.path());
        for (int i = files.size() - 1; i >= 0; i--) {
            JournalFile file = files.get(i);
            JournalFile.Content content = file.read(null, into::recall);
            if (content.records() == 0 || content.isCutOff() || content.damage() != null) {
                state.markDamaged(file.path());
            }
            if (content.records() > 0) {
                Instant touched = Files.getLastModifiedTime(file.path()).toInstant();
                into.livedAt(touched.isAfter(now) ? now : touched);
                return new Latest(file, content);
            }
        }
        return null;
    }

    private FileChannel goOn(StateDirectory state, boolean resumes, Instant now) throws IOException {
        List<JournalFile> files = JournalFile.all(directory);
        number = files.isEmpty() ? 0 : files.get(files.size() - 1).number();
        Latest latest = readLatest(state, recollection, now);
        if (latest == null) {
            return begin("begun", now);
        }
        state.prepareToChange(latest.file().path());
        hash = latest.content().hash();
        length = latest.content().bytes();
        boolean ends = !resumes || recollection.isTooOld(now);
        if (!resumes) {
            recollection.end();
        } else if (ends) {
            recollection.dropPending();
        }
        return ends || latest.content().damage() != null || latest.file().number() != number
                ? begin("continued", now)
                : FileChannel.open(latest.file().path(), StandardOpenOption.WRITE);
    }

    /** What there is to go on with. */
    Remembered remembered() {
        return recollection.remembered();
    }

    /** Writes it down, and returns when it is on the disk. */
    void write(Collection<Incident> incidents, Collection<ClusterMemory> memories, Instant now) throws IOException {
        if (length >= full || Files.notExists(present())) {
            succeed(now);
        }
        List<String> records = new ArrayList<>();
        incidents.forEach(incident -> records.add(JournalRecord.of(incident)));
        memories.forEach(memory -> records.add(JournalRecord.of(memory)));
        write(records, now);
        incidents.forEach(recollection::hear);
        memories.forEach(recollection::hear);
        recollection.livedAt(now);
    }

    /** The next agent takes the file's time for the one at which this agent lived last. */
    private void touch(Instant now) throws IOException {
        try {
            Files.setLastModifiedTime(present(), FileTime.from(now));

        } catch (FileSystemException ofAnotherUser) {
            // Only its owner may set a file's time. Writing the end of the last line again makes it the present.
            int written = channel.write(ByteBuffer.wrap(new byte[] {'\n'}), length - 1);
            assert written == 1;
        }
    }

    private Path present() {
        return JournalFile.in(directory, number).path();
    }

    private void succeed(Instant now) throws IOException {
        FileChannel before = channel;
        channel = begin("continued", now);
        before.close();
    }

    /** Begins the next file with all that stands. After a crash it is there as a whole or not at all. */
    private FileChannel begin(String event, Instant now) throws IOException {
        Files.createDirectories(directory);
        forgetOldest();
        JournalFile next = JournalFile.in(directory, number + 1);
        List<String> records = new ArrayList<>();
        records.add(JournalRecord.of(event, agent, now, hash));
        records.addAll(recollection.records());
        Lines lines = new Lines(hash, records);
        Path unfinished = directory.resolve("journal.new");
        FileChannel opened = FileChannel.open(
                unfinished, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE);
        try {
            lines.writeTo(opened, 0);
            Files.move(unfinished, next.path(), StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);

        } catch (IOException | RuntimeException failure) {
            opened.close();
            throw failure;
        }
        // Nothing may fail from here on: the hash and the length have to be those of the file that is written.
        number = next.number();
        hash = lines.hash;
        length = lines.bytes.size();
        // All that stands may be more than a file's worth: then each write would copy it.
        full = Math.max(fileBytes, 2 * length);
        return opened;
    }

    /** Makes room for one more. What cannot be deleted stays, and is tried again with the next file; the journal goes on. */
    private void forgetOldest() throws IOException {
        List<JournalFile> files = JournalFile.all(directory);
        for (JournalFile old : files.subList(0, Math.max(0, files.size() + 1 - MOST_FILES))) {
            try {
                Files.delete(old.path());
            } catch (IOException stays) {
                logger.atWarn().addKeyValue("error", String.valueOf(stays)).log("journal_file_kept");
            }
        }
    }

    private void write(List<String> records, Instant now) throws IOException {
        if (channel.size() > length) {
            channel.truncate(length); // What an agent or a full disk has left unfinished.
        }
        Lines lines = new Lines(hash, records);
        lines.writeTo(channel, length);
        hash = lines.hash;
        length += lines.bytes.size();
        touch(now);
    }

    /** Says that the agent has stopped. */
    void close(Instant now) throws IOException {
        try (this) {
            write(List.of(JournalRecord.of("stopped", agent, now, hash)), now);
        }
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }

    /** Records as they will stand in a file. */
    private static final class Lines {

        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        private String hash;

        private Lines(String hashBefore, List<String> records) {
            hash = hashBefore;
            for (String record : records) {
                JournalLine line = JournalLine.after(hash, record);
                hash = line.hash();
                bytes.writeBytes((line.text() + "\n").getBytes(StandardCharsets.UTF_8));
            }
        }

        private void writeTo(FileChannel file, long position) throws IOException {
            ByteBuffer buffer = ByteBuffer.wrap(bytes.toByteArray());
            while (buffer.hasRemaining()) {
                int written = file.write(buffer, position + buffer.position());
                if (written <= 0) {
                    throw new IOException("the journal cannot be written");
                }
            }
            file.force(true);
        }
    }
}
