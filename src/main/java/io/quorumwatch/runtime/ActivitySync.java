package io.quorumwatch.runtime;

import io.quorumwatch.fleet.transport.FleetTransport;
import io.quorumwatch.fleet.transport.SharedState;
import io.quorumwatch.incident.activity.ActivitySnapshot;
import io.quorumwatch.incident.activity.IncidentActivity;
import io.quorumwatch.internal.disk.DiskTrouble;
import io.quorumwatch.internal.disk.StateDirectory;
import io.quorumwatch.internal.disk.StateFile;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.Deadlines;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Persists the {@link IncidentActivity} and shares it with the fleet, because a person may acknowledge on any agent. */
final class ActivitySync extends SharedState {

    private static final Duration INTERVAL = Duration.ofSeconds(5);

    /** Fleet messages can be lost, so an event is sent for this long, and an acknowledgement until its incident resolves. */
    private static final Duration REPEAT_FOR = Duration.ofSeconds(20);

    private static final Logger logger = LoggerFactory.getLogger(ActivitySync.class);

    private final IncidentActivity activity;

    ActivitySync(
            IncidentActivity activity,
            @Nullable StateDirectory directory,
            @Nullable FleetTransport fleet,
            AgentClock clock) {
        super("incidents/activity.json", "incident-activity", INTERVAL, directory, fleet, clock);
        this.activity = activity;
        activity.setLoading(directory != null);
    }

    @Override
    public Future<?> start() {
        return Deadlines.within(DISK_TIMEOUT, "restore the incident activity", super.start())
                .otherwiseEmpty();
    }

    @Override
    public Future<Void> flush() {
        return super.flush()
                .onFailure(failure -> logger.atWarn()
                        .addKeyValue("error", DiskTrouble.of(failure))
                        .log("incident_activity_not_stored"));
    }

    @Override
    protected long revision() {
        return activity.revision();
    }

    @Override
    protected byte[] encode() throws IOException {
        return activity.snapshot().encode();
    }

    @Override
    protected byte @Nullable [] encodeToShare(boolean all) throws IOException {
        ActivitySnapshot snapshot =
                activity.toShare(all ? Instant.MIN : clock.wall().minus(REPEAT_FOR));
        return snapshot.hasContent() ? snapshot.encode() : null;
    }

    @Override
    protected void merge(byte[] encoded, Path source) throws IOException {
        activity.merge(ActivitySnapshot.decode(encoded, source));
    }

    @Override
    protected void restore(StateDirectory directory, StateFile<?> file) throws IOException {
        directory.requireNoOtherAgent();
        var unused = file.read();
        activity.setLoading(false);
    }
}
