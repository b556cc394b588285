package io.quorumwatch.backup;

import io.quorumwatch.bus.Severity;
import io.quorumwatch.catalogue.CatalogueEntry;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.ClusterOptions.Backup;
import io.quorumwatch.config.DurationText;
import io.quorumwatch.custom.Watcher;
import io.quorumwatch.custom.WatcherContext;
import io.quorumwatch.custom.WatcherOptions;
import io.quorumwatch.watcher.registered.Declaration;
import io.quorumwatch.watcher.registered.Registration;
import io.quorumwatch.watcher.registered.WatcherRegistry;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keeps the backup conditions registered for each cluster that has the setting {@code backup}. Not thread-safe. */
public final class BackupWatchers {

    /** How far the clock of a file server or of another agent may be ahead. */
    private static final Duration CLOCK_SKEW = Duration.ofMinutes(5);

    /** Long enough for a report to reach the other agents. */
    private static final Duration PENDING = Duration.ofMinutes(1);

    private final WatcherRegistry registry;
    private final BackupTracker tracker;
    private final Map<String, Backup> registered = new HashMap<>();

    public BackupWatchers(WatcherRegistry registry, BackupTracker tracker) {
        this.registry = registry;
        this.tracker = tracker;
    }

    /** The conditions that the cluster's own settings register, for files that are generated without an agent. */
    public static List<CatalogueEntry> conditions(ClusterConfig cluster) {
        Backup backup = cluster.options().backup();
        return backup == null
                ? List.of()
                : Stream.concat(
                                Stream.of(overdue(backup)),
                                Stream.ofNullable(backup.files()).map(files -> unreadable(backup)))
                        .map(options -> Declaration.of(options).entry())
                        .toList();
    }

    /** Removes the watchers whose settings are not in this configuration. */
    public void retain(AgentConfig config) {
        Map<String, Backup> wanted = settings(config);
        Map.copyOf(registered).forEach((cluster, backup) -> {
            if (!backup.equals(wanted.get(cluster))) {
                registered.remove(cluster);
                registry.remove(cluster, Backup.CONDITION);
                registry.remove(cluster, Backup.UNREADABLE);
            }
        });
    }

    /** Adds the missing watchers. The registry must know their clusters. */
    public void register(AgentConfig config) {
        settings(config).forEach((cluster, backup) -> {
            if (!registered.containsKey(cluster)) {
                register(cluster, backup);
                registered.put(cluster, backup);
            }
        });
    }

    static Map<String, Backup> settings(AgentConfig config) {
        Map<String, Backup> settings = new HashMap<>();
        for (ClusterConfig cluster : config.clusters()) {
            if (cluster.options().backup() != null) {
                settings.put(cluster.name(), cluster.options().backup());
            }
        }
        return settings;
    }

    private void register(String name, Backup backup) {
        if (backup.files() == null) {
            Watcher reports = cluster -> {
                String problem = tracker.reports().problem(cluster, backup.maxAge());
                return problem == null && tracker.reports().isLost(name)
                        ? Future.succeededFuture(null)
                        : answer(problem, cluster);
            };
            registry.add(Registration.onWorker(name, overdue(backup), reports));
        } else {
            BackupFiles files = new BackupFiles(backup.files(), backup.maxAge(), backup.minBytes());
            registry.add(Registration.onWorker(name, overdue(backup), files));
            registry.add(Registration.onWorker(name, unreadable(backup), files::isUnreadable));
        }
    }

    private static WatcherOptions options(String condition, Backup backup) {
        Duration tenth = backup.maxAge().dividedBy(10);
        Duration pending = tenth.compareTo(PENDING) < 0 ? tenth : PENDING;
        return new WatcherOptions(condition)
                .setConcern("backup")
                .setSeverity(Severity.valueOf(backup.severity().toUpperCase(Locale.ROOT)))
                .setPendingPeriod(pending)
                .setInterval(pending.dividedBy(2));
    }

    private static WatcherOptions unreadable(Backup backup) {
        return options(Backup.UNREADABLE, backup)
                .setSummary("the agent may not read its backup folder")
                .setStep("Let the agent's user list and enter the folder ({detail.path}). It opens no backup file.");
    }

    private static WatcherOptions overdue(Backup backup) {
        String maxAge = DurationText.format(backup.maxAge());
        WatcherOptions options = options(Backup.CONDITION, backup);
        return backup.files() != null
                ? options.setSummary("its latest backup is missing, too small or older than " + maxAge)
                        .setStep("Check the backup job of {cluster} ({detail.problem}), then run it.")
                : options.setSummary("no backup has been reported for " + maxAge)
                        .setStep("Check the backup job of {cluster} ({detail.problem}), then run it. After each"
                                + " success it must call POST /api/v1/clusters/{cluster}/backup.");
    }

    static Future<@Nullable Boolean> answer(@Nullable String problem, WatcherContext cluster) {
        if (problem != null) {
            cluster.addEvidence("problem", problem);
        }
        return Future.succeededFuture(problem != null);
    }

    /** A backup that is dated in the future would hide missing ones until then. */
    static boolean isPlausible(Instant backup, Instant now) {
        return backup.isBefore(now.plus(CLOCK_SKEW));
    }
}
