package io.quorumwatch.internal.disk;

import com.fasterxml.jackson.core.JacksonException;
import java.io.CharConversionException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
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

    /** Reads the file's format. */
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

    /**
     * Takes in content that the store has not read yet, just before the first write replaces it. That happens if the file was unreadable at the
     * start, or another agent was still writing it. The {@link Content} is encoded afterwards, and must include what is to be kept.
     */
    @FunctionalInterface
    public interface Merge<T> {
        void accept(T stored) throws IOException;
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
    private final Merge<T> merge;

    /** What the store has read without the lock. It needs no merge if it is still the same. */
    private byte @Nullable [] readUnlocked;

    /** Whether the content has been read under the lock, or is kept as damaged. */
    private boolean replaceable;

    private @Nullable Content unsaved;

    StateFile(StateDirectory directory, Path path, Parser<T> parser, Merge<T> merge) {
        this.directory = directory;
        this.path = path;
        this.parser = parser;
        this.merge = merge;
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
        byte[] bytes = load();
        Optional<T> content = parse(bytes);
        readUnlocked = locked ? null : bytes;
        replaceable = locked;
        return content;
    }

    private void mergeUnread() throws IOException {
        byte[] bytes = load();
        Optional<T> unread = Arrays.equals(bytes, readUnlocked) ? Optional.empty() : parse(bytes);
        if (unread.isPresent()) {
            merge.accept(unread.get());
        }
        readUnlocked = null;
        replaceable = true;
    }

    private byte @Nullable [] load() throws IOException {
        if (Files.notExists(path) || Files.isRegularFile(directory.path())) {
            return null;
        }
        if (Files.size(path) > MAX_BYTES) {
            throw new IOException(path + " is larger than " + MAX_BYTES + " bytes");
        }
        return Files.readAllBytes(path);
    }

    private Optional<T> parse(byte @Nullable [] content) throws IOException {
        try {
            return content == null ? Optional.empty() : Optional.ofNullable(parser.parse(content));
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
            mergeUnread();
        }
        directory.prepareToChange(path);
        byte[] encoded = content.encode();
        if (encoded == null) {
            Files.deleteIfExists(path);
            return;
        }
        if (encoded.length > MAX_BYTES) {
            throw new IOException(path + " would be larger than " + MAX_BYTES + " bytes, and could not be read again");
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
