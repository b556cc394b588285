package io.quorumwatch.internal.disk;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/** Synced writes and atomic replacement of whole files. Every method blocks. */
public final class DurableFiles {

    private DurableFiles() {}

    /** Writes a file and syncs it to disk. */
    public static void write(Path file, byte[] content) throws IOException {
        Files.write(file, content);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.force(true);
        }
    }

    /** Appends to an existing file and syncs it to disk. */
    public static void append(Path file, byte[] content) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.APPEND)) {
            Channels.newOutputStream(channel).write(content);
            channel.force(true);
        }
    }

    /** Replaces a file atomically. The directory is not synced, so a power loss can undo the replacement. */
    public static void replace(Path file, byte[] content) throws IOException {
        Path next = file.resolveSibling(file.getFileName() + ".new");
        write(next, content);
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Copies a file. The copy appears whole or not at all. */
    static void copy(Path file, Path copy) throws IOException {
        Path next = file.resolveSibling(file.getFileName() + ".new");
        try (FileChannel channel = FileChannel.open(
                next, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE)) {
            Files.copy(file, Channels.newOutputStream(channel));
            channel.force(true);
        }
        Files.move(next, copy, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Makes a replacement survive a power loss, where the file system allows it. */
    public static void syncDirectory(Path directory) {
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        } catch (IOException unsupported) {
            // Not every file system can sync a directory, and the rename has already taken effect.
        }
    }
}
