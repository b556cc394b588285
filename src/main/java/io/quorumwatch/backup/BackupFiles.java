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
import org.jspecify.annotations.Nullable;

/**
 * Holds if there is no recent backup of a plausible size, or if the latest attempt has left a smaller file. Blocks.
 *
 * @param pattern an absolute path whose parts may be globs
 * @param minBytes null to compare each size with that of the earlier backups
 */
record BackupFiles(Path pattern, Duration maxAge, @Nullable Long minBytes) implements Watcher {

    /** A small file that has changed within this time may still be being written. */
    private static final Duration WRITING = Duration.ofMinutes(30);

    @Override
    public Future<@Nullable Boolean> holds(WatcherContext cluster) throws IOException {
        FileSearch search = FileSearch.run(pattern, cluster.now());
        String problem = problem(search, cluster);
        // The missing backup may be in the folder that cannot be read.
        return problem != null && search.unreadable() != null
                ? Future.succeededFuture()
                : BackupWatchers.answer(problem, cluster);
    }

    /** The watcher that holds if there is no proof of a backup because a folder cannot be read. */
    Future<@Nullable Boolean> isUnreadable(WatcherContext cluster) throws IOException {
        FileSearch search = FileSearch.run(pattern, cluster.now());
        Path folder = search.unreadable();
        boolean holds = folder != null && problem(search, cluster) != null;
        if (folder != null && holds) {
            cluster.addEvidence("path", folder);
        }
        return Future.succeededFuture(holds);
    }

    private @Nullable String problem(FileSearch search, WatcherContext cluster) {
        if (search.matches().isEmpty()) {
            return search.whyEmpty();
        }
        BackupSeries series = new BackupSeries(search.matches(), minBytes);
        Match attempt = series.attempt();
        Match backup = series.latest();
        Match shown = backup == null ? attempt : backup;
        cluster.addEvidence("file", shown.file());
        cluster.addEvidence("bytes", shown.bytes());
        if (backup == null) {
            return series.tooSmall();
        }
        Instant modified = backup.modified().truncatedTo(ChronoUnit.SECONDS);
        cluster.addEvidence(Figures.LAST_BACKUP_AT, modified);
        if (attempt.modified().isAfter(backup.modified()) && isOlder(attempt, WRITING, cluster.now())) {
            return series.tooSmall();
        }
        return isOlder(backup, maxAge, cluster.now())
                ? "the newest backup, " + backup.file() + ", is from " + modified + series.ignored()
                : null;
    }

    private static boolean isOlder(Match match, Duration age, Instant now) {
        return match.modified().plus(age).isBefore(now);
    }
}
