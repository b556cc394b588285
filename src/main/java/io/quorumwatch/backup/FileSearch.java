package io.quorumwatch.backup;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** One search for the files that match a pattern, without the by-products of backup jobs. It opens no file. Blocks. */
final class FileSearch {

    private static final Pattern WILDCARD = Pattern.compile("[*?\\[{]");

    /** Hidden and unfinished files, locks, logs (also rotated ones) and checksums. A job that fails leaves these too. */
    private static final Pattern BY_PRODUCT = Pattern.compile(
            "(?is)\\..*|.*~|(.*\\.)?(part|partial|filepart|tmp|temp|incomplete|inprogress|failed|lock|lck|pid|log|err|(md5|sha\\d+)(sums?)?)"
                    + "|.*\\.(log|err)([.-]\\d[\\d-]*)?(\\.(gz|bz2|xz|zst))?");

    /** Only the newest files are kept. */
    private static final int MAX_MATCHES = 10_000;

    /** A regular file. */
    record Match(Path file, Instant modified, long bytes) {

        /** Of files with one time, the larger counts as the older, so that the smaller is compared with it. */
        static final Comparator<Match> OLDEST_FIRST = Comparator.comparing(Match::modified)
                .thenComparingLong(match -> -match.bytes())
                .thenComparing(Match::file);
    }

    private final Path pattern;
    private final Instant now;
    private final Queue<Match> matches = new PriorityQueue<>(Match.OLDEST_FIRST);
    private @Nullable String obstacle;
    private @Nullable Path denied;
    private Instant deniedChangedAt = Instant.MIN;

    private FileSearch(Path pattern, Instant now) {
        this.pattern = pattern;
        this.now = now;
    }

    /** The pattern is an absolute path, and each of its parts may be a glob. */
    static FileSearch run(Path pattern, Instant now) throws IOException {
        FileSearch search = new FileSearch(pattern, now);
        search.visit(Objects.requireNonNull(pattern.getRoot()), 0);
        return search;
    }

    Collection<Match> matches() {
        return matches;
    }

    /** A folder that the agent may not read, and that may have a newer file than all matches; null if there is none. */
    @Nullable
    Path unreadable() {
        return matches.stream().anyMatch(match -> match.modified().isAfter(deniedChangedAt)) ? null : denied;
    }

    /** Explains a search that found nothing. */
    String whyEmpty() {
        return obstacle == null ? "no file matches " + pattern : obstacle;
    }

    /** The path matches the first {@code depth} parts. An unreadable folder, such as lost+found, does not end the search. */
    private void visit(Path path, int depth) throws IOException {
        try {
            if (depth == pattern.getNameCount()) {
                read(path);
            } else {
                descend(path, depth);
            }
        } catch (NoSuchFileException | NotDirectoryException missing) {
            // What a wildcard has matched may have been rotated away since.
            if (depth < pattern.getNameCount() && pattern.startsWith(path)) {
                obstacle = "there is no directory " + path;
            }
        } catch (AccessDeniedException refused) {
            deny(path);
        }
    }

    /** The obstacle is the deepest part of the path that the agent can still see. */
    private void deny(Path path) {
        Path folder = path;
        while (!Files.isDirectory(folder) && folder.getParent() != null) {
            folder = folder.getParent();
        }
        Instant changedAt = Instant.ofEpochMilli(folder.toFile().lastModified());
        if (!folder.endsWith("lost+found") && changedAt.isAfter(deniedChangedAt)) {
            denied = folder;
            deniedChangedAt = changedAt;
        }
    }

    private void descend(Path directory, int depth) throws IOException {
        String part = pattern.getName(depth).toString();
        boolean last = depth == pattern.getNameCount() - 1;
        if (!last && (!WILDCARD.matcher(part).find() || Files.isDirectory(directory.resolve(part)))) {
            visit(directory.resolve(part), depth + 1);
            return;
        }
        boolean wantsByProducts = BY_PRODUCT.matcher(part).matches();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory, part)) {
            for (Path entry : entries) {
                if ((wantsByProducts
                                || !BY_PRODUCT
                                        .matcher(entry.getFileName().toString())
                                        .matches())
                        && (last || Files.isDirectory(entry))) {
                    visit(entry, depth + 1);
                }
            }
        }
    }

    private void read(Path file) throws IOException {
        BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
        if (attributes.isRegularFile()) {
            keep(new Match(file, attributes.lastModifiedTime().toInstant(), attributes.size()));
        } else if (attributes.isDirectory() && obstacle == null) {
            obstacle =
                    "no file matches " + pattern + "; for backups in folders, set files to " + pattern.resolve("FILE");
        }
    }

    private void keep(Match match) {
        if (BackupWatchers.isPlausible(match.modified(), now)) {
            matches.add(match);
        }
        if (matches.size() > MAX_MATCHES) {
            matches.remove();
        }
    }
}
