package io.quorumwatch.backup;

import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.fleet.transport.FleetTransport;
import io.quorumwatch.fleet.transport.SharedState;
import io.quorumwatch.internal.disk.StateDirectory;
import io.quorumwatch.internal.disk.StateFile;
import io.quorumwatch.internal.time.AgentClock;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Receives the reports of backup jobs, persists them and shares them with the fleet, because a job may call any agent. Public methods may be
 * called from any thread once it is deployed.
 */
public final class BackupTracker extends SharedState {

    /** Fleet messages can be lost, so all reports are repeated within the pending period of {@code backup-overdue}. */
    private static final Duration REPEAT = Duration.ofSeconds(20);

    private final BackupReports reports;

    /** The transport is null for a single agent. */
    public BackupTracker(
            AgentConfig config, @Nullable StateDirectory directory, @Nullable FleetTransport fleet, AgentClock clock) {
        this(new BackupReports(), directory, fleet, clock);
        var unused = reports.expect(reporting(config), clock.wall());
    }

    BackupTracker(
            BackupReports reports,
            @Nullable StateDirectory directory,
            @Nullable FleetTransport fleet,
            AgentClock clock) {
        super("backups/reports.json", "backups", REPEAT, directory, fleet, clock);
        this.reports = reports;
    }

    /** Applies a reloaded configuration. */
    public Future<Void> configure(AgentConfig config) {
        return reports.expect(reporting(config), clock.wall()) ? flush().otherwiseEmpty() : Future.succeededFuture();
    }

    /** Records a successful backup. The result is false if the cluster expects no reports, and a failure if this one was not persisted. */
    public Future<Boolean> report(String cluster) {
        return reports.report(cluster, clock.wall()) ? flush().map(true) : Future.succeededFuture(false);
    }

    BackupReports reports() {
        return reports;
    }

    private static Set<String> reporting(AgentConfig config) {
        return BackupWatchers.settings(config).entrySet().stream()
                .filter(cluster -> cluster.getValue().files() == null)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** Only the reports of expected clusters are restored, so the file is left alone until there is one. */
    @Override
    public synchronized void sync() throws IOException {
        if (revision() > 0) {
            super.sync();
        }
    }

    @Override
    protected long revision() {
        return reports.revision();
    }

    @Override
    protected byte @Nullable [] encode() {
        return reports.isEmpty() ? null : reports.toJson();
    }

    @Override
    protected byte @Nullable [] encodeToShare(boolean all) {
        return encode();
    }

    @Override
    protected void merge(byte[] encoded, Path source) throws IOException {
        var unused = reports.merge(encoded, source, clock.wall());
    }

    @Override
    protected void restore(StateDirectory directory, StateFile<?> file) {
        try {
            if (file.read().isPresent() || !Files.exists(file.path())) {
                return;
            }
        } catch (IOException unreadable) {
            // The save reads again, and reports the failure.
        }
        reports.markLost();
    }
}
