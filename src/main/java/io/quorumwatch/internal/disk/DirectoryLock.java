package io.quorumwatch.internal.disk;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Says that one agent alone writes certain files of a directory, until it closes this or ends, however it ends. */
final class DirectoryLock implements AutoCloseable {

    /**
     * What this process has. POSIX takes all of a process's locks on a file away when the process closes that file anywhere, so whoever is
     * refused here must not even have opened it.
     */
    private static final Set<Path> HELD = ConcurrentHashMap.newKeySet();

    /** Another agent holds the lock. */
    static final class InUseException extends IOException {

        private static final long serialVersionUID = 1L;

        InUseException(Path directory) {
            super("another agent has locked " + directory);
        }
    }

    private final Path file;
    private final FileChannel channel;

    private DirectoryLock(Path file, FileChannel channel) {
        this.file = file;
        this.channel = channel;
    }

    /**
     * Takes it, and makes the directory where there is none.
     *
     * @param name the lock's own file; whoever writes other files takes another
     * @throws IOException also while another agent has it, in this process or in another
     */
    static DirectoryLock take(Path directory, String name) throws IOException {
        Files.createDirectories(directory);
        Path file = directory.toRealPath().resolve(name);
        FileChannel channel = null;
        if (HELD.add(file)) {
            try {
                channel = lock(file);
            } finally {
                if (channel == null) {
                    HELD.remove(file);
                }
            }
        }
        if (channel == null) {
            throw new InUseException(directory);
        }
        return new DirectoryLock(file, channel);
    }

    /** Null when somebody else has it. */
    private static @Nullable FileChannel lock(Path file) throws IOException {
        FileChannel channel;
        try {
            channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        } catch (IOException unwritable) {
            if (isLocked(file)) {
                return null;
            }
            throw unwritable;
        }
        boolean taken = false;
        try {
            taken = channel.tryLock() != null;
        } catch (OverlappingFileLockException byAnotherName) {
            // This process has the same file by a path that does not show it, as of a bind mount.
        } finally {
            if (!taken) {
                channel.close();
            }
        }
        return taken ? channel : null;
    }

    /** A shared lock needs no write access, so it also finds an agent that runs as another user. */
    private static boolean isLocked(Path file) {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            return channel.tryLock(0, Long.MAX_VALUE, true) == null;
        } catch (OverlappingFileLockException byThisProcess) {
            return true;
        } catch (IOException missing) {
            return false;
        }
    }

    /** Lets others write. */
    @Override
    public void close() throws IOException {
        if (channel.isOpen()) {
            try {
                channel.close();
            } finally {
                HELD.remove(file);
            }
        }
    }
}
