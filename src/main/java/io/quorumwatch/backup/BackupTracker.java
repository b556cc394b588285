package io.quorumwatch.backup;

import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.fleet.transport.FleetTransport;
import io.quorumwatch.internal.disk.StateDirectory;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.LoopMonitor;
import io.quorumwatch.internal.time.OnContext;
import io.quorumwatch.internal.time.PollLoop;
import io.quorumwatch.internal.time.Timers;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives the reports of backup jobs, persists them and shares them with the fleet, because a job may call any agent. Public methods may be
 * called from any thread once it is deployed.
 */
public final class BackupTracker extends VerticleBase {

    private static final String TOPIC = "backups";

    /** Fleet messages can be lost, so all reports are repeated within the pending period of {@code backup-overdue}. */
    private static final Duration REPEAT = Duration.ofSeconds(20);

    private static final Logger logger = LoggerFactory.getLogger(BackupTracker.class);

    private final BackupReports reports = new BackupReports();
    private final @Nullable ReportStore store;
    private final @Nullable FleetTransport fleet;
    private final AgentClock clock;

    /** The transport is null for a single agent. */
    public BackupTracker(
            AgentConfig config, @Nullable StateDirectory directory, @Nullable FleetTransport fleet, AgentClock clock) {
        store = directory == null ? null : new ReportStore(directory, reports, clock::wall);
        this.fleet = fleet;
        this.clock = clock;
        var unused = reports.expect(reporting(config), clock.wall());
    }

    @Override
    public Future<?> start() {
        if (fleet != null) {
            fleet.subscribe(TOPIC, (sender, message) -> context.runOnContext(now -> receive(sender, message)));
            fleet.onMembership(agents -> share());
            new PollLoop(Timers.of(vertx), clock, REPEAT, this::share).start(REPEAT, LoopMonitor.REST_PERIOD);
        }
        return reports.isEmpty() ? Future.succeededFuture() : persist().otherwiseEmpty();
    }

    /** Applies a reloaded configuration. */
    public Future<Void> configure(AgentConfig config) {
        return reports.expect(reporting(config), clock.wall())
                ? OnContext.run(context, this::persist).otherwiseEmpty()
                : Future.succeededFuture();
    }

    /** Records a successful backup. The result is false if the cluster expects no reports, and a failure if this one was not persisted. */
    public Future<Boolean> report(String cluster) {
        if (!reports.report(cluster, clock.wall())) {
            return Future.succeededFuture(false);
        }
        share();
        return OnContext.run(context, this::persist).map(true);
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

    private void share() {
        if (fleet != null && !reports.isEmpty()) {
            fleet.publish(TOPIC, Buffer.buffer(reports.toJson()));
        }
    }

    private void receive(String sender, Buffer message) {
        try {
            if (reports.merge(message.getBytes(), Path.of(TOPIC), clock.wall())) {
                var unused = persist();
            }
        } catch (IOException | IllegalArgumentException unusable) {
            logger.atDebug().addKeyValue("agent", sender).setCause(unusable).log("backup_reports_ignored");
        }
    }

    private Future<Void> persist() {
        ReportStore file = store;
        if (file == null) {
            return Future.succeededFuture();
        }
        return context.executeBlocking(() -> {
            file.sync();
            return null;
        });
    }
}
