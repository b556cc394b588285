package io.quorumwatch.cli.replay;

import io.quorumwatch.bus.ScrapeFailure;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What was recorded into one directory, pages and logs, in the order of time. */
final class Reel implements Closeable {

    /** Lines are often copied later than the last look, and then say nothing of what was looked at; those of the last poll period do. */
    private static final Duration LOGS_OUTLIVE_LOOKS = Duration.ofSeconds(10);

    private final Path directory;
    private final Set<String> clusters;
    private final RecordedPages pages;
    private final RecordedLogs logs;
    private final Map<String, Boolean> answered = new HashMap<>();
    private final List<MemberChange> changes;
    private int nextChange;
    private @Nullable RecordedLook look;

    /** From when on lines are left out; {@link Instant#MAX} while there are looks, and where there never was one. */
    private Instant endsAt = Instant.MAX;

    /**
     * @param clusters the clusters that it is of, by their names
     * @param logged the members whose logs are read
     */
    Reel(Path directory, Set<String> clusters, Collection<String> logged) throws IOException {
        this.directory = directory;
        this.clusters = clusters;
        changes = MemberChange.read(directory);
        pages = new RecordedPages(directory);
        try {
            logs = new RecordedLogs(directory, logged);
        } catch (IOException failure) {
            pages.close();
            throw failure;
        }
    }

    /** Goes to the first look; to be done before anything is asked. */
    void begin() throws IOException {
        look = pages.next();
        if (look != null) {
            logs.beginAt(look.askedAt());
        }
    }

    /** When a member is looked at next; {@link Instant#MAX} when none is any more. */
    Instant lookAt() {
        return look == null ? Instant.MAX : look.answeredAt();
    }

    /** If so, a scrape can end just after its member has left. */
    boolean followsDiscovery() {
        return nextChange > 0;
    }

    /** Takes the next change of members if it is due. */
    @Nullable
    MemberChange changeDue(Instant now) {
        return nextChange < changes.size() && !changes.get(nextChange).at().isAfter(now)
                ? changes.get(nextChange++)
                : null;
    }

    /** Whether it says anything of this cluster. */
    boolean isOf(String cluster) {
        return clusters.contains(cluster);
    }

    /** The members whose log is there. */
    List<String> logged() {
        return logs.members();
    }

    /**
     * Whether there should be a log of this member and is none. One that was asked and never answered may not have run at all, and has
     * nothing to log then.
     */
    boolean lacksLogOf(String member) {
        return !logged().contains(member) && answered.getOrDefault(member, true);
    }

    /** What the directory is called. */
    String name() {
        return String.valueOf(directory.getFileName());
    }

    /** The one of them whose turn it is; null when all are at their end. */
    static @Nullable Reel next(List<Reel> reels) {
        return reels.stream()
                .filter(reel -> !reel.nextAt().equals(Instant.MAX))
                .min(Comparator.comparing(Reel::nextAt))
                .orElse(null);
    }

    /** The time of what comes next; {@link Instant#MAX} at the end. */
    Instant nextAt() {
        if (isCutShort()) {
            return Instant.MAX;
        }
        return isLineNext() ? logs.nextAt() : lookAt();
    }

    /** Whether there are lines that are left out because nobody was looked at any more when they were written; known at the end. */
    boolean isCutShort() {
        return logs.nextAt().isAfter(endsAt) && !logs.nextAt().equals(Instant.MAX);
    }

    private boolean isLineNext() {
        return !logs.nextAt().isAfter(lookAt());
    }

    /** The line that comes next, or null when a look does. */
    @Nullable
    RecordedLine nextLine() throws IOException {
        return isLineNext() ? logs.next() : null;
    }

    /** The look that comes next, when no line does. */
    RecordedLook nextLook() throws IOException {
        RecordedLook next = Objects.requireNonNull(look);
        look = pages.next();
        endsAt = look == null ? next.answeredAt().plus(LOGS_OUTLIVE_LOOKS) : Instant.MAX;
        ScrapeFailure failure = next.failure();
        answered.merge(next.member(), failure == null || failure.provesAnAnswer(), Boolean::logicalOr);
        return next;
    }

    /** How many looks were left out, see {@link RecordedPages#misplaced}. */
    long misplaced() {
        return pages.misplaced();
    }

    /** Whether it was not finished; known at the end. */
    boolean isCutOff() {
        return pages.isCutOff();
    }

    @Override
    public void close() throws IOException {
        try (pages) {
            logs.close();
        }
    }
}
