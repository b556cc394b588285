package io.quorumwatch.backup;

import io.quorumwatch.backup.FileSearch.Match;
import io.quorumwatch.bus.Figures;
import io.quorumwatch.custom.Watcher;
import io.quorumwatch.custom.WatcherContext;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Holds if there is no recent backup of a plausible size, or if the latest attempt has left a smaller file. Blocks.
 *
 * @param pattern an absolute path whose parts may be globs
 * @param minBytes null for the default, which rejects only a file without content
 */
record BackupFiles(Path pattern, Duration maxAge, @Nullable Long minBytes) implements Watcher {

    /** A small file that has changed within this time may still be being written. */
    private static final Duration WRITING = Duration.ofMinutes(30);

    private static final Pattern COMPRESSED = Pattern.compile("(?is).*\\.(t?gz|t?bz2|t?xz|zstd?|lz4|zip|7z)");

    /** Compressing nothing still gives a header, which can include a file name. */
    private static final long MIN_COMPRESSED_BYTES = 128;

    /** The newest file of all, and the newest that is large enough. */
    private static final class Newest {
        @Nullable
        Match attempt;

        @Nullable
        Match backup;
    }

    @Override
    public Future<@Nullable Boolean> holds(WatcherContext cluster) throws IOException {
        Newest newest = new Newest();
        FileSearch search = new FileSearch(pattern, match -> {
            if (BackupWatchers.isPlausible(match.modified(), cluster.now())) {
                newest.attempt = later(newest.attempt, match);
                if (match.bytes() >= requiredBytes(match)) {
                    newest.backup = later(newest.backup, match);
                }
            }
        });
        search.run();
        return BackupWatchers.answer(
                newest.attempt == null ? search.whyEmpty() : problem(newest.attempt, newest.backup, cluster), cluster);
    }

    private @Nullable String problem(Match attempt, @Nullable Match backup, WatcherContext cluster) {
        Match shown = backup == null ? attempt : backup;
        cluster.addEvidence("file", shown.file());
        cluster.addEvidence("bytes", shown.bytes());
        if (backup == null) {
            return tooSmall(attempt);
        }
        Instant modified = backup.modified().truncatedTo(ChronoUnit.SECONDS);
        cluster.addEvidence(Figures.LAST_BACKUP_AT, modified);
        if (attempt.modified().isAfter(backup.modified()) && isOlder(attempt, WRITING, cluster.now())) {
            return tooSmall(attempt);
        }
        return isOlder(backup, maxAge, cluster.now())
                ? "the newest backup, " + backup.file() + ", is from " + modified
                : null;
    }

    private String tooSmall(Match attempt) {
        return "the newest file, " + attempt.file() + ", "
                + (attempt.bytes() == 0
                        ? "is empty"
                        : "has only " + attempt.bytes() + " of at least " + requiredBytes(attempt) + " bytes");
    }

    private long requiredBytes(Match match) {
        if (minBytes != null) {
            return minBytes;
        }
        return COMPRESSED.matcher(match.file().toString()).matches() ? MIN_COMPRESSED_BYTES : 1;
    }

    private static boolean isOlder(Match match, Duration age, Instant now) {
        return match.modified().plus(age).isBefore(now);
    }

    private static Match later(@Nullable Match known, Match other) {
        return known == null || other.modified().isAfter(known.modified()) ? other : known;
    }
}
