package io.quorumwatch.internal.disk;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One agent's access to its state directory, shared by all of its stores. It holds the lock, keeps copies of damaged files and retries
 * failed saves. Thread-safe. Only the constructor, {@link #path}, {@link #file} and {@link #saveError} never block.
 */
public final class StateDirectory implements AutoCloseable {

    private static final Logger logger = LoggerFactory.getLogger(StateDirectory.class);

    /** Every release takes this lock, so its name must not change. */
    private static final String LOCK = "journal.lock";

    private static final String DAMAGED = ".damaged-";

    private record FailedSave(String error, Runnable retry) {}

    private final Path path;
    private @Nullable DirectoryLock lock;
    private final Set<Path> folders = ConcurrentHashMap.newKeySet();
    private final Set<Path> awaitingCopy = ConcurrentHashMap.newKeySet();
    private final Map<Path, FailedSave> failedSaves = new ConcurrentSkipListMap<>();
    private final AtomicBoolean listAgain = new AtomicBoolean();
    private volatile boolean owned;
    private boolean closed;

    public StateDirectory(Path path) {
        this.path = path;
        folders.add(path);
    }

    public Path path() {
        return path;
    }

    /** Returns the file with this name, which is resolved against the directory. A store keeps the result, and no two stores share a name. */
    public <T> StateFile<T> file(String name, StateFile.Parser<T> parser, StateFile.Merge<T> merge) {
        Path file = path.resolve(name);
        if (folders.add(folderOf(file))) {
            // It may hold copies from an earlier run.
            listAgain.set(true);
        }
        return new StateFile<>(this, file, parser, merge);
    }

    /**
     * Locks the directory until {@link #close}. Must succeed before anything in it is changed.
     *
     * @throws IOException if it is not writable, or another agent has locked it
     */
    public synchronized void lock() throws IOException {
        if (closed) {
            throw new IOException("the agent has stopped writing to " + path);
        }
        if (owned) {
            return;
        }
        lock = DirectoryLock.take(path, LOCK);
        owned = true;
    }

    /**
     * Guards the reading of what only its writer may continue, such as incidents. A read-only directory passes.
     *
     * @throws IOException if another agent has locked the directory
     */
    public void requireNoOtherAgent() throws IOException {
        try {
            lock();
        } catch (DirectoryLock.InUseException inUse) {
            throw inUse;
        } catch (IOException unwritable) {
            // The first write reports it.
        }
    }

    boolean isOwned() {
        return owned;
    }

    /** Reports a damaged file and copies it aside, now or as soon as the disk allows. */
    public void markDamaged(Path file) {
        if (awaitingCopy.add(file)) {
            logger.atWarn().addKeyValue("file", file.toString()).log("state_file_damaged");
        }
        tryToCopy(file);
    }

    /** Must succeed before the file is changed: locks the directory, and copies the file aside if it is damaged. */
    public synchronized void prepareToChange(Path file) throws IOException {
        lock();
        if (awaitingCopy.contains(file) && Files.exists(file)) {
            // Named after the original, so that retries and restarts do not pile up copies.
            Path copy = file.resolveSibling(file.getFileName() + DAMAGED
                    + Files.getLastModifiedTime(file).toMillis() + "-" + Files.size(file));
            if (Files.isReadable(file)) {
                DurableFiles.copy(file, copy);
            } else {
                Files.move(file, copy, StandardCopyOption.ATOMIC_MOVE);
            }
            listAgain.set(true);
        }
        awaitingCopy.remove(file);
    }

    private void tryToCopy(Path file) {
        try {
            prepareToChange(file);
        } catch (IOException unwritable) {
            // The file stays in place, and damagedFiles() lists it.
        }
    }

    /** The copies of damaged files that the operator has not deleted, and the damaged files that could not be copied yet. */
    public NavigableSet<Path> damagedFiles() {
        NavigableSet<Path> damaged = new TreeSet<>(awaitingCopy);
        for (Path folder : folders) {
            try (DirectoryStream<Path> copies = Files.newDirectoryStream(folder, "*" + DAMAGED + "*")) {
                copies.forEach(damaged::add);
            } catch (IOException missing) {
                // A folder is created by its first write.
            }
        }
        return damaged;
    }

    void saved(Path file) {
        failedSaves.remove(file);
    }

    void saveFailed(Path file, IOException failure, Runnable retry) {
        String error = DiskTrouble.of(failure);
        if (failedSaves.put(file, new FailedSave(error, retry)) == null) {
            logger.atWarn()
                    .addKeyValue("file", file.toString())
                    .addKeyValue("error", error)
                    .log("state_file_not_saved");
        }
    }

    /** Whether a save or a copy has failed, or the damaged files may have grown in number since the last call. Does not block. */
    public boolean needsAttention() {
        return listAgain.getAndSet(false) || !awaitingCopy.isEmpty() || !failedSaves.isEmpty();
    }

    /** Repeats every save and every copy that has failed. */
    public void retry() {
        awaitingCopy.forEach(this::tryToCopy);
        failedSaves.values().forEach(failed -> failed.retry().run());
    }

    /** Returns why one of the files is not saved, or null if all are. */
    public @Nullable String saveError() {
        return failedSaves.entrySet().stream()
                .findFirst()
                .map(each ->
                        "cannot save " + each.getKey() + " (" + each.getValue().error() + ")")
                .orElse(null);
    }

    /** Lets another agent lock the directory. All later writes fail. */
    @Override
    public synchronized void close() throws IOException {
        closed = true;
        owned = false;
        unlock();
    }

    /** In reverse, so that an agent that gets the first lock also gets the others. */
    private void unlock() throws IOException {
        DirectoryLock held = lock;
        lock = null;
        if (held != null) {
            held.close();
        }
    }

    static Path folderOf(Path file) {
        return Objects.requireNonNullElse(file.getParent(), Path.of(""));
    }
}
