package io.quorumwatch.disk;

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
public final class DirectoryLock implements AutoCloseable {

    /**
     * What this process has. POSIX takes all of a process's locks on a file away when the process closes that file anywhere, so whoever is
     * refused here must not even have opened it.
     */
    private static final Set<Path> HELD = ConcurrentHashMap.newKeySet();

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
    public static DirectoryLock take(Path directory, String name) throws IOException {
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
            throw new IOException("another agent has locked " + directory);
        }
        return new DirectoryLock(file, channel);
    }

    /** Null when somebody else has it. */
    private static @Nullable FileChannel lock(Path file) throws IOException {
        FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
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
