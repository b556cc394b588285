package io.quorumwatch.backup;

import io.quorumwatch.backup.FileSearch.Match;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tells the backups among the matching files from what else a job leaves there. Backups have the file type that takes the most space, and
 * at least half the size of the earlier ones. A file that is too small never lowers that bar, because a job can fail alike every night.
 */
final class BackupSeries {

    private static final String COMPRESSION = "t?gz|t?bz2|t?xz|zstd?|lz4|zip|7z";
    private static final Pattern COMPRESSED = Pattern.compile("(?is).*\\.(" + COMPRESSION + ")");

    /** A part of a name that looks like an extension, and is no compression, encryption, weekday or month. */
    private static final Pattern TYPE = Pattern.compile("(?!(" + COMPRESSION + "|tar|gpg|age|enc"
            + "|(mon|tue|tues|wed|wednes|thu|thurs|fri|sat|satur|sun)(day)?|jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec"
            + "|hourly|daily|weekly|monthly)$)[a-z]{1,8}\\d?");

    /** Compressing nothing still gives a header, which can include a file name. */
    private static final long MIN_COMPRESSED_BYTES = 128;

    /** The usual size is the median of this many backups, so that one large backup does not raise it. */
    private static final int COMPARED = 5;

    private final @Nullable Long minBytes;
    private final List<Match> backups = new ArrayList<>();
    private final Match newestFile;
    private final String type;
    private Match attempt;

    /**
     * @param files at least one
     * @param minBytes replaces the comparison of sizes, unless it is null
     */
    BackupSeries(Collection<Match> files, @Nullable Long minBytes) {
        this.minBytes = minBytes;
        List<Match> oldestFirst = files.stream().sorted(Match.OLDEST_FIRST).toList();
        newestFile = oldestFirst.get(oldestFirst.size() - 1);
        type = oldestFirst.stream()
                .collect(
                        Collectors.groupingBy(BackupSeries::typeOf, TreeMap::new, Collectors.summingLong(Match::bytes)))
                .entrySet()
                .stream()
                .max(Map.Entry.comparingByValue())
                .orElseThrow()
                .getKey();
        attempt = newestFile;
        for (Match file : oldestFirst) {
            if (typeOf(file).equals(type)) {
                attempt = file;
                if (file.bytes() >= Math.max(leastBytes(file), usualBytes() / 2)) {
                    backups.add(file);
                }
            }
        }
    }

    /** The newest backup; null if every file is too small. */
    @Nullable
    Match latest() {
        return backups.isEmpty() ? null : backups.get(backups.size() - 1);
    }

    /** The newest file that is named like a backup, whatever its size. */
    Match attempt() {
        return attempt;
    }

    /** Why the {@link #attempt} is no backup. */
    String tooSmall() {
        String file = "the newest file, " + attempt.file() + ", ";
        if (attempt.bytes() == 0) {
            return file + "is empty";
        }
        return attempt.bytes() < leastBytes(attempt)
                ? file + "has only " + attempt.bytes() + " of at least " + leastBytes(attempt) + " bytes"
                : file + "has only " + attempt.bytes() + " bytes, and earlier backups have " + usualBytes()
                        + "; if that is right, set backup.min-size";
    }

    /** Names a newer file that was left out for its name; empty if there is none. */
    String ignored() {
        return newestFile.equals(attempt) ? "" : "; " + newestFile.file().getFileName() + " is not named like it";
    }

    private long leastBytes(Match file) {
        if (minBytes != null) {
            return minBytes;
        }
        return COMPRESSED.matcher(file.file().toString()).matches() ? MIN_COMPRESSED_BYTES : 1;
    }

    private long usualBytes() {
        long[] sizes = backups.subList(Math.max(0, backups.size() - COMPARED), backups.size()).stream()
                .mapToLong(Match::bytes)
                .sorted()
                .toArray();
        return minBytes != null || sizes.length == 0 ? 0 : sizes[(sizes.length - 1) / 2];
    }

    /** For example, "db" for kv-1.db, kv.db.2 and kv.db.gz; empty for a name without one. */
    private static String typeOf(Match file) {
        return Stream.of(String.valueOf(file.file().getFileName())
                        .toLowerCase(Locale.ROOT)
                        .split("\\.", -1))
                .skip(1)
                .map(part -> part.replaceFirst("[-_].*", ""))
                .filter(TYPE.asMatchPredicate())
                .reduce("", (earlier, later) -> later);
    }
}
