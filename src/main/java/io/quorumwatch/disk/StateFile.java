package io.quorumwatch.disk;

import com.fasterxml.jackson.core.JacksonException;
import java.io.CharConversionException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A file in the {@link StateDirectory}. Reading needs no write access. Writing needs the directory's lock, is atomic and durable, and never
 * destroys content that could not be read. Thread-safe; blocks.
 *
 * @param <T> what the file's content is parsed into
 */
public final class StateFile<T> {

    public static final int MAX_BYTES = 128 << 20;

    /** Reads the file's format. It runs again before the first write, unless the directory was already locked. */
    @FunctionalInterface
    public interface Parser<T> {

        /**
         * Parses the whole file.
         *
         * @throws IOException to leave the file unchanged, as for a newer format; Jackson's exceptions and {@link IllegalArgumentException}
         *     mean that it is damaged
         */
        T parse(byte[] content) throws IOException;
    }

    /** Encodes the store's present state. */
    @FunctionalInterface
    public interface Content {

        /** Returns null to delete the file. */
        byte @Nullable [] encode() throws IOException;
    }

    private final StateDirectory directory;
    private final Path path;
    private final Parser<T> parser;

    /** Whether the content has been read under the lock, or is kept as damaged. */
    private boolean replaceable;

    private @Nullable Content unsaved;

    StateFile(StateDirectory directory, Path path, Parser<T> parser) {
        this.directory = directory;
        this.path = path;
        this.parser = parser;
    }

    public Path path() {
        return path;
    }

    /**
     * Returns the content; empty if the file is missing or damaged.
     *
     * @throws IOException if it is unreadable or from a newer release; writes then fail too
     */
    public synchronized Optional<T> read() throws IOException {
        replaceable = false;
        boolean locked = directory.isOwned();
        Optional<T> content = parse();
        replaceable = locked;
        return content;
    }

    private Optional<T> parse() throws IOException {
        if (Files.notExists(path) || Files.isRegularFile(directory.path())) {
            return Optional.empty();
        }
        if (Files.size(path) > MAX_BYTES) {
            throw new IOException(path + " is larger than " + MAX_BYTES + " bytes");
        }
        byte[] content = Files.readAllBytes(path);
        try {
            return Optional.ofNullable(parser.parse(content));
        } catch (JacksonException | CharConversionException | IllegalArgumentException damaged) {
            markDamaged();
            return Optional.empty();
        }
    }

    /** Reports damage that the parser does not throw for, as when it recovers a part of the content. */
    public synchronized void markDamaged() {
        directory.markDamaged(path);
        replaceable = true;
    }

    /** Replaces the file once. For a store that refuses the change after a failure, or has its own schedule of writes. */
    public synchronized void write(Content content) throws IOException {
        directory.lock();
        if (!replaceable) {
            var unused = read();
        }
        directory.prepareToChange(path);
        byte[] encoded = content.encode();
        if (encoded == null) {
            Files.deleteIfExists(path);
            return;
        }
        Path folder = Files.createDirectories(StateDirectory.folderOf(path).toAbsolutePath());
        DurableFiles.replace(path, encoded);
        DurableFiles.syncDirectory(folder);
    }

    /** Like {@link #write}, but the directory also reports a failure, and retries until this or a later save succeeds. */
    public synchronized void save(Content content) throws IOException {
        try {
            write(content);
            directory.saved(path);
            unsaved = null;
        } catch (IOException failure) {
            unsaved = content;
            directory.saveFailed(path, failure, this::retry);
            throw failure;
        }
    }

    /** Like {@link #save}, for a caller that has no use for the failure. */
    public void saveEventually(Content content) {
        try {
            save(content);
        } catch (IOException reported) {
            // The directory retries.
        }
    }

    private synchronized void retry() {
        if (unsaved != null) {
            saveEventually(unsaved);
        }
    }
}
