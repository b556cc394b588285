package io.quorumwatch.cli.agent;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Detects changes to the files that the last attempt to load the configuration depended on, whether it succeeded or not. Blocks.
 *
 * <p>It polls and resolves links every time. A {@code WatchService} reports no event for a file when Kubernetes swaps a link to the
 * file's directory.
 */
public final class ConfigWatcher {

    private record Version(@Nullable Object inode, FileTime modified, long size, boolean readable) {

        static final Version MISSING = new Version(null, FileTime.fromMillis(0), -1, false);

        static Version of(Path file) {
            try {
                BasicFileAttributes found = Files.readAttributes(file, BasicFileAttributes.class);
                return new Version(found.fileKey(), found.lastModifiedTime(), found.size(), Files.isReadable(file));
            } catch (IOException missing) {
                return MISSING;
            }
        }
    }

    private final Map<Path, Version> loaded = new HashMap<>();
    private Map<Path, Version> polled = Map.of();

    /** Forgets all files. Call it before each load. */
    public synchronized void reset() {
        loaded.clear();
    }

    /** Call it before the file is read, so that a change during the load is detected. */
    public synchronized void track(Path file) {
        loaded.computeIfAbsent(file, Version::of);
    }

    /** Returns whether a file has changed since the load, and none since the previous poll: a partly written file can be valid. */
    public synchronized boolean poll() {
        Map<Path, Version> current = new HashMap<>();
        loaded.keySet().forEach(file -> current.put(file, Version.of(file)));
        boolean settled = current.equals(polled);
        polled = current;
        return settled && !current.equals(loaded) && loaded.keySet().stream().noneMatch(this::isTruncated);
    }

    /** A shell redirect empties a file before the command writes it, and an empty web configuration would disable authentication. */
    private boolean isTruncated(Path file) {
        return polled.getOrDefault(file, Version.MISSING).size() == 0
                && loaded.getOrDefault(file, Version.MISSING).size() != 0;
    }
}
