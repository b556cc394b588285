package io.quorumwatch.source.rpc;

import io.quorumwatch.disk.DirectoryLock;
import io.quorumwatch.disk.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A file that is replaced atomically: after a crash it holds either the old or the new content. All methods block. */
final class CheckpointFile implements AutoCloseable {

    static final int MAX_BYTES = 128 << 20;

    private final Path file;
    private final Path directory;
    private @Nullable DirectoryLock lock;

    /** An unreadable file must be moved aside before it may be replaced. */
    private @Nullable Path backup;

    CheckpointFile(Path file) {
        this.file = file;
        directory = Objects.requireNonNull(file.toAbsolutePath().getParent());
    }

    /** Returns null if there is no file. */
    byte @Nullable [] read() throws IOException {
        if (!Files.exists(file)) {
            return null;
        }
        if (Files.size(file) > MAX_BYTES) {
            throw new IOException("the file is larger than " + MAX_BYTES + " bytes");
        }
        return Files.readAllBytes(file);
    }

    /** Makes the next write keep the current content under another name, which is returned. */
    Path preserve(Instant now) {
        backup = directory.resolve(file.getFileName() + ".unreadable-" + now.toEpochMilli());
        return backup;
    }

    /** Fails while another agent holds the file. */
    void write(byte[] content) throws IOException {
        if (lock == null) {
            lock = DirectoryLock.take(directory, file.getFileName() + ".lock");
        }
        Path next = directory.resolve(file.getFileName() + ".new");
        DurableFiles.write(next, content);
        if (backup != null && Files.exists(file)) {
            Files.move(file, backup);
        }
        backup = null;
        // The directory is not synced: if a power loss undoes the rename, the older checkpoint only repeats some work.
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }

    @Override
    public void close() throws IOException {
        if (lock != null) {
            lock.close();
        }
    }
}
