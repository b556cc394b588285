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
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** One search for the files that match a pattern, without the by-products of backup jobs. It opens no file. Blocks. */
final class FileSearch {

    private static final Pattern WILDCARD = Pattern.compile("[*?\\[{]");

    /** Hidden and unfinished files, locks, logs and checksums. A job that fails leaves these too. */
    private static final Pattern BY_PRODUCT = Pattern.compile(
            "(?is)\\..*|.*~|(.*\\.)?(part|partial|filepart|tmp|temp|incomplete|inprogress|failed|lock|lck|pid|log|err|(md5|sha\\d+)(sums?)?)");

    /** A regular file. */
    record Match(Path file, Instant modified, long bytes) {}

    private final Path pattern;
    private final Consumer<Match> found;
    private @Nullable String obstacle;

    /** The pattern is an absolute path, and each of its parts may be a glob. */
    FileSearch(Path pattern, Consumer<Match> found) {
        this.pattern = pattern;
        this.found = found;
    }

    void run() throws IOException {
        visit(Objects.requireNonNull(pattern.getRoot()), 0);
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
        } catch (AccessDeniedException denied) {
            obstacle = "the agent may not read " + denied.getFile();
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
            found.accept(new Match(file, attributes.lastModifiedTime().toInstant(), attributes.size()));
        } else if (attributes.isDirectory() && obstacle == null) {
            obstacle =
                    "no file matches " + pattern + "; for backups in folders, set files to " + pattern.resolve("FILE");
        }
    }
}
