package io.quorumwatch.maintenance;

import io.quorumwatch.internal.disk.StateDirectory;
import io.quorumwatch.internal.disk.StateFile;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;

/** Stores windows in the journal directory. It never overwrites content that it could not read without keeping a copy. All I/O blocks. */
final class WindowFile {

    private final StateDirectory directory;
    private final StateFile<WindowCodec.Decoded> file;

    WindowFile(StateDirectory directory, String name) {
        this.directory = directory;
        // Every write first reads and merges the file under the lock, so nothing is ever read late.
        file = directory.file(name + ".jsonl", this::parse, unread -> {});
    }

    Path path() {
        return file.path();
    }

    WindowCodec.Decoded read() throws IOException {
        return file.read().orElse(new WindowCodec.Decoded(WindowSet.EMPTY, false));
    }

    private WindowCodec.Decoded parse(byte[] content) throws IOException {
        WindowCodec.Decoded stored = WindowCodec.decode(Buffer.buffer(content));
        if (stored.damaged()) {
            file.markDamaged();
        }
        return stored;
    }

    /** Merges the set into the file, repairs any damage, and returns the result once it is durable. */
    WindowSet merge(WindowSet set, UnaryOperator<WindowSet> retain) throws IOException {
        directory.lock();
        WindowCodec.Decoded stored = read();
        WindowSet merged = retain.apply(set.merge(stored.set()));
        if (stored.damaged() || !merged.equals(stored.set())) {
            file.write(() -> WindowCodec.encode(merged).getBytes());
        }
        return merged;
    }

    /** The copies of damaged files that the operator has not deleted yet. */
    List<Path> backups() {
        return directory.damagedFiles().stream()
                .filter(copy -> copy.toString().startsWith(path().toString()))
                .toList();
    }
}
