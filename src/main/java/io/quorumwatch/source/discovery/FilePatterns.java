package io.quorumwatch.source.discovery;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Patterns of files, {@code *} in their last part only; relative ones start from the directory. Blocks. */
final class FilePatterns {

    /** The most files of one pattern. */
    static final int MOST_FILES = 100;

    private record Part(
            Path directory, String prefix, @Nullable Pattern wildcard) {}

    private final List<Part> parts = new ArrayList<>();

    private final DirectoryListings listings;

    FilePatterns(List<String> patterns, Path directory, DirectoryListings listings) {
        this.listings = listings;
        for (String pattern : patterns) {
            int slash = pattern.lastIndexOf('/');
            Path folder = slash < 0
                    ? directory
                    : directory
                            .resolve(slash == 0 ? "/" : pattern.substring(0, slash))
                            .normalize();
            String name = pattern.substring(slash + 1);
            StringBuilder regex = new StringBuilder();
            for (String literal : name.split("\\*", -1)) {
                regex.append(regex.isEmpty() ? "" : ".*").append(Pattern.quote(literal));
            }
            int star = name.indexOf('*');
            parts.add(
                    star < 0
                            ? new Part(folder, name, null)
                            : new Part(
                                    folder,
                                    name.substring(0, star),
                                    Pattern.compile(regex.toString(), Pattern.DOTALL)));
        }
    }

    /**
     * What is there.
     *
     * @param files the files that match, sorted
     * @param unlisted directories of which that is not known
     */
    record Matches(Set<Path> files, Set<Path> unlisted) {

        boolean unknown(Path file) {
            Path folder = file.getParent();
            return folder != null && unlisted.contains(folder);
        }
    }

    /** The files that match now. A directory that is not there has none. */
    Matches match(List<DiscoveryProblem> problems) {
        Set<Path> files = new TreeSet<>();
        Set<Path> unlisted = new HashSet<>();
        for (Part part : parts) {
            try {
                files.addAll(list(part, problems));
            } catch (NoSuchFileException | NotDirectoryException absent) {
                // As with any pattern that nothing matches: the files may come to be later.
            } catch (IOException | DirectoryIteratorException | SecurityException unreadable) {
                unlisted.add(part.directory());
                problems.add(new DiscoveryProblem(
                        part.directory().toString(),
                        DiscoveryFailure.UNREADABLE,
                        "cannot list the directory: " + unreadable));
            }
        }
        return new Matches(files, unlisted);
    }

    /** The files that are configured without a wildcard. */
    List<Path> named() {
        return parts.stream()
                .filter(part -> part.wildcard() == null)
                .map(part -> part.directory().resolve(part.prefix()))
                .toList();
    }

    private List<Path> list(Part part, List<DiscoveryProblem> problems) throws IOException {
        Pattern wildcard = part.wildcard();
        if (wildcard == null) {
            // The caller finds out whether it exists when it reads the file's attributes.
            return List.of(part.directory().resolve(part.prefix()));
        }
        List<Path> matching = listings.files(part.directory(), part.prefix())
                .filter(file -> wildcard.matcher(file.getFileName().toString()).matches())
                .limit(MOST_FILES + 1)
                .toList();
        if (matching.size() <= MOST_FILES) {
            return matching;
        }
        problems.add(new DiscoveryProblem(
                part.directory().toString(),
                DiscoveryFailure.TOO_MANY_FILES,
                "more than " + MOST_FILES + " files match"));
        return matching.subList(0, MOST_FILES);
    }
}
