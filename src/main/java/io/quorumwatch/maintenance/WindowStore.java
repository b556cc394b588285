package io.quorumwatch.maintenance;

import io.quorumwatch.internal.LimitText;
import io.quorumwatch.internal.disk.DiskTrouble;
import io.quorumwatch.internal.disk.StateDirectory;
import io.quorumwatch.internal.time.ClockSteps;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.maintenance.MaintenanceException.Kind;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The current windows and their file. The getters never block; all other methods do, and must be called one at a time. */
final class WindowStore {

    static final int MAX_WINDOWS = 500;

    /** Includes tombstones. Only additions are limited: ending and replication must always succeed. */
    static final int MAX_ENTRIES = 10_000;

    private final String name;
    private final ClockSteps steps;
    private final @Nullable WindowFile file;
    private volatile WindowSet set = WindowSet.EMPTY;
    private volatile List<String> problems = List.of();
    private volatile @Nullable Damage damage;

    /** The copy of a damaged file that the operator has not deleted, and when the damage was found. */
    record Damage(Path copy, Instant foundAt) {}

    /** The name is that of the file, without its extension. Each time that the store is given must have been observed by {@code steps}. */
    WindowStore(@Nullable StateDirectory directory, String name, ClockSteps steps) {
        this.name = name;
        this.steps = steps;
        file = directory == null ? null : new WindowFile(directory, name);
    }

    boolean isDurable() {
        return file != null;
    }

    WindowSet set() {
        return set;
    }

    List<String> problems() {
        return problems;
    }

    /** Returns the latest damage, or null. */
    @Nullable
    Damage damage() {
        return damage;
    }

    /** Adds a window, unless it cannot be persisted. If its id is known, the first window stays, and must not have ended. */
    void add(Window window, Instant now) {
        Window first = set.windows().get(window.id());
        if (set.tombstones().containsKey(window.id())
                || (first != null && first.scope().isOver(now))) {
            throw new MaintenanceException(
                    Kind.CONFLICT,
                    "the window of this Idempotency-Key has ended",
                    "use a new key to add another window");
        }
        if (first != null) {
            return;
        }
        if (file == null) {
            throw new MaintenanceException(
                    Kind.CONFLICT, "this agent cannot persist maintenance windows", "set agent.journal-directory");
        }
        if (set.windows().size() >= MAX_WINDOWS || set.size() >= MAX_ENTRIES) {
            throw new MaintenanceException(
                    Kind.CONFLICT,
                    "too many maintenance windows: the limit is "
                            + (set.windows().size() >= MAX_WINDOWS
                                    ? LimitText.count(MAX_WINDOWS)
                                    : LimitText.count(MAX_ENTRIES) + ", including those ended recently"),
                    "end windows or wait for them to expire; one window can cover several clusters");
        }
        try {
            set = file.merge(set.add(window), merged -> retain(merged, now));
        } catch (IOException failure) {
            throw new MaintenanceException(
                    Kind.UNAVAILABLE,
                    "the window was not added: " + describe(file, failure),
                    "check agent.journal-directory and retry");
        }
    }

    /** Ends a window even if that cannot be persisted, so that a full disk does not keep alerts silenced. Idempotent. */
    void end(String id, Instant now) {
        Window window = set.windows().get(id);
        if (window == null && !set.tombstones().containsKey(id)) {
            throw new MaintenanceException(
                    Kind.NOT_FOUND,
                    "maintenance window not found",
                    "list the windows with: quorumwatch maintenance list");
        }
        if (!merge(window == null ? set : set.end(window), now)) {
            throw new MaintenanceException(
                    Kind.UNAVAILABLE,
                    "the window has ended, but a restart could restore it: " + String.join("; ", problems),
                    "check agent.journal-directory; the agent keeps retrying");
        }
    }

    /** Merges the set with memory and the file. Returns false if the file could not be updated. */
    boolean merge(WindowSet other, Instant now) {
        set = retain(set.merge(other), now);
        if (file == null) {
            return true;
        }
        try {
            WindowCodec.Decoded stored = file.read();
            set = retain(set.merge(stored.set()), now);
            if (stored.damaged() || !set.equals(stored.set())) {
                set = file.merge(set, merged -> retain(merged, now));
            }
            List<Path> backups = file.backups();
            damage = latestDamage(backups, stored.damaged(), now);
            problems = backups.stream()
                    .map(backup -> "the " + name
                            + " file was damaged, so entries may be missing; compare them with the copy in " + backup
                            + ", then delete it")
                    .toList();
            return true;
        } catch (IOException failure) {
            problems = List.of(describe(file, failure));
            return false;
        }
    }

    /** The time of a copy stands for damage that an earlier run has found. */
    private @Nullable Damage latestDamage(List<Path> backups, boolean foundNow, Instant now) {
        Damage known = damage;
        if (backups.isEmpty() || (known != null && !foundNow && backups.contains(known.copy()))) {
            return backups.isEmpty() ? null : known;
        }
        Path latest = Collections.max(backups, Comparator.comparing(WindowStore::modifiedAt));
        return new Damage(latest, foundNow ? now : Instants.earlier(modifiedAt(latest), now));
    }

    private static Instant modifiedAt(Path file) {
        return Instant.ofEpochMilli(file.toFile().lastModified());
    }

    /** By a clock that is ahead, everything looks old. */
    private WindowSet retain(WindowSet all, Instant now) {
        return steps.isTrusted() ? all.prune(now) : all.makeRoom(now, MAX_WINDOWS, MAX_ENTRIES);
    }

    private static String describe(WindowFile file, IOException failure) {
        return "cannot update " + file.path() + " (" + DiskTrouble.of(failure) + ")";
    }
}
