package io.quorumwatch.state.verdict;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.TopicTable;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.state.verdict.VerdictUpdate.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The current verdicts of one cluster, by condition and then subject. Immutable: {@link #with} returns the next table. */
public final class VerdictTable {

    public static final VerdictTable EMPTY = confirmedBy(concern -> Instant.MIN);

    /** Three heartbeats. New rules need this long to name every subject, so a firing one is not dropped sooner. */
    private static final Duration UNCONFIRMED = Duration.ofSeconds(16);

    /** Never modified once the constructor has it. */
    private final TopicTable<VerdictEntry> entries;

    private final Map<Concern, Instant> heardAt;
    private final Instant nextExpiry;

    private final Function<Concern, Instant> heartbeats;

    private VerdictTable(
            TopicTable<VerdictEntry> entries,
            Map<Concern, Instant> heardAt,
            Instant nextExpiry,
            Function<Concern, Instant> heartbeats) {
        this.heartbeats = heartbeats;
        this.entries = entries;
        this.heardAt = heardAt;
        this.nextExpiry = nextExpiry;
    }

    /**
     * An empty table whose verdicts are also confirmed without an update.
     *
     * @param heartbeats when a {@link WatcherHeartbeat} last named the cluster, or {@link Instant#MIN}; called from any thread
     */
    public static VerdictTable confirmedBy(Function<Concern, Instant> heartbeats) {
        return new VerdictTable(new TopicTable<>(), Map.of(), Instant.MAX, heartbeats);
    }

    private VerdictTable of(TopicTable<VerdictEntry> entries, Map<Concern, Instant> heardAt) {
        Instant next = Instant.MAX;
        for (VerdictEntry entry : entries.all()) {
            next = Instants.earlier(next, Objects.requireNonNullElse(entry.expiresAt(), Instant.MAX));
        }
        return new VerdictTable(entries, heardAt, next, heartbeats);
    }

    /** A subject expires only through an update of its own concern: a silent watcher has dropped nobody. */
    public VerdictTable with(VerdictUpdate update) {
        Map<Concern, Instant> heard = new EnumMap<>(Concern.class);
        heard.putAll(heardAt);
        heard.put(update.concern(), update.at());
        if (update.verdicts().isEmpty() && update.kind() != Kind.COMPLETE && !hasExpiredEntry(update.at())) {
            return new VerdictTable(entries, heard, nextExpiry, heartbeats);
        }
        Instant expiry = update.at().plus(UNCONFIRMED);
        TopicTable<VerdictEntry> next = entries.copy();
        if (update.kind() == Kind.COMPLETE) {
            entries(update.concern()).stream()
                    .filter(entry -> entry.expiresAt() == null)
                    .forEach(entry -> next.put(entry.expiringAt(expiry)));
        }
        for (Verdict verdict : update.verdicts()) {
            Instant foreignExpiry = verdict.subject() == null ? Instant.MAX : expiry;
            next.put(VerdictEntry.after(
                    next.get(verdict), verdict, update.kind() == Kind.FOREIGN ? foreignExpiry : null));
        }
        next.removeIf(entry -> entry.expiresAt() != null
                && update.at().isAfter(entry.expiresAt())
                && entry.verdict().concern() == update.concern());
        return of(next, heard);
    }

    /** Whether an entry waits for an update to remove it. */
    public boolean hasExpiredEntry(Instant now) {
        return now.isAfter(nextExpiry);
    }

    /** The time of the concern's latest update; {@link Instant#MIN} before the first. */
    public Instant updatedAt(Concern concern) {
        return heardAt.getOrDefault(concern, Instant.MIN);
    }

    /** Returns the table without the matching verdicts. */
    public VerdictTable without(Predicate<Verdict> dropped) {
        TopicTable<VerdictEntry> next = entries.copy();
        next.removeIf(entry -> dropped.test(entry.verdict()));
        return of(next, heardAt);
    }

    /** The same list for as long as no entry changes. */
    public List<VerdictEntry> entries() {
        return entries.all();
    }

    public List<VerdictEntry> entries(Concern concern) {
        return entries.all().stream()
                .filter(entry -> entry.verdict().concern() == concern)
                .toList();
    }

    public List<VerdictEntry> entries(String condition) {
        return entries.on(condition);
    }

    public @Nullable VerdictEntry entry(String condition, @Nullable String subject) {
        return entries.get(condition, subject);
    }

    public @Nullable Verdict verdict(String condition, @Nullable String subject) {
        VerdictEntry entry = entry(condition, subject);
        return entry == null ? null : entry.verdict();
    }

    public @Nullable VerdictState state(String condition, @Nullable String subject) {
        VerdictEntry entry = entry(condition, subject);
        return entry == null ? null : entry.verdict().state();
    }

    public Stream<Verdict> verdicts() {
        return entries.all().stream().map(VerdictEntry::verdict);
    }

    /** When the entry was last known to hold. */
    public Instant confirmedAt(VerdictEntry entry) {
        Concern concern = entry.verdict().concern();
        return entry.expiresAt() == null
                ? Instants.later(updatedAt(concern), heartbeats.apply(concern))
                : entry.verdict().at();
    }
}
