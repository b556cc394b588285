package io.quorumwatch.maintenance;

import io.quorumwatch.disk.DirectoryLock;
import io.quorumwatch.disk.DurableFiles;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** Stores windows in the journal directory. It never overwrites content that it could not read without keeping a copy. All I/O blocks. */
final class WindowFile {

    private static final long MAX_BYTES = 32L << 20;

    private final Path directory;
    private final String name;
    private final Path file;
    private final String backupPrefix;

    WindowFile(Path directory, String name) {
        this.directory = directory;
        this.name = name;
        file = directory.resolve(name + ".jsonl");
        backupPrefix = name + ".jsonl.damaged-";
    }

    Path path() {
        return file;
    }

    WindowCodec.Decoded read() throws IOException {
        if (Files.notExists(file) || !Files.isDirectory(directory)) {
            return new WindowCodec.Decoded(WindowSet.EMPTY, false);
        }
        if (Files.size(file) > MAX_BYTES) {
            throw new IOException("the file is larger than " + MAX_BYTES + " bytes");
        }
        return WindowCodec.decode(Buffer.buffer(Files.readAllBytes(file)));
    }

    /** Merges the set into the file, repairs any damage, and returns the result once it is durable. */
    WindowSet merge(WindowSet set, Instant now) throws IOException {
        DirectoryLock lock = DirectoryLock.take(directory, name + ".lock");
        try (lock) {
            WindowCodec.Decoded stored = read();
            if (stored.damaged()) {
                // Named after the content, so that retries do not pile up copies.
                byte[] content = Files.readAllBytes(file);
                DurableFiles.write(directory.resolve(backupPrefix + UUID.nameUUIDFromBytes(content)), content);
            }
            WindowSet merged = set.merge(stored.set()).prune(now);
            if (stored.damaged() || !merged.equals(stored.set())) {
                DurableFiles.replace(file, WindowCodec.encode(merged).getBytes());
                DurableFiles.syncDirectory(directory);
            }
            return merged;
        }
    }

    /** The copies of damaged files that the operator has not deleted yet. */
    List<Path> backups() throws IOException {
        List<Path> backups = new ArrayList<>();
        if (Files.isDirectory(directory)) {
            try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory, backupPrefix + "*")) {
                entries.forEach(backups::add);
            }
        }
        return backups.stream().sorted().toList();
    }
}
