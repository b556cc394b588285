package io.quorumwatch.runtime;

import io.quorumwatch.fleet.transport.FleetTransport;
import io.quorumwatch.incident.activity.ActivityFile;
import io.quorumwatch.incident.activity.ActivitySnapshot;
import io.quorumwatch.incident.activity.IncidentActivity;
import io.quorumwatch.internal.disk.DiskTrouble;
import io.quorumwatch.internal.disk.StateDirectory;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.Deadlines;
import io.quorumwatch.internal.time.OnContext;
import io.quorumwatch.internal.time.PollLoop;
import io.quorumwatch.internal.time.Timers;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.buffer.Buffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Persists the {@link IncidentActivity} and shares it with the fleet, because a person may acknowledge on any agent. */
final class ActivitySync extends VerticleBase {

    private static final String TOPIC = "incident-activity";
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    /** Fleet messages can be lost, so an event is sent for this long, and an acknowledgement until its incident resolves. */
    private static final Duration REPEAT_FOR = Duration.ofSeconds(20);

    /** A disk that hangs must delay neither the start nor the stop of the agent for long. */
    private static final long DISK_TIMEOUT_SECONDS = 2;

    private static final Logger logger = LoggerFactory.getLogger(ActivitySync.class);

    private final IncidentActivity activity;
    private final @Nullable ActivityFile file;
    private final @Nullable FleetTransport fleet;
    private final AgentClock clock;
    private Future<Void> writing = Future.succeededFuture();

    ActivitySync(
            IncidentActivity activity,
            @Nullable StateDirectory directory,
            @Nullable FleetTransport fleet,
            AgentClock clock) {
        this.activity = activity;
        this.fleet = fleet;
        this.clock = clock;
        file = directory == null ? null : new ActivityFile(directory, activity);
    }

    @Override
    public Future<?> start() {
        if (fleet != null) {
            fleet.subscribe(TOPIC, this::receive);
            fleet.onMembership(agents -> share(Instant.MIN));
        }
        new PollLoop(Timers.of(vertx), clock, INTERVAL, this::tick).start(INTERVAL);
        return persistInTime();
    }

    @Override
    public Future<?> stop() {
        return persistInTime();
    }

    /** Shares and persists the present state at once. May be called from any thread. */
    Future<Void> flush() {
        return context == null
                ? Future.failedFuture("the agent is starting")
                : OnContext.run(context, () -> {
                    share(clock.wall().minus(REPEAT_FOR));
                    return persist()
                            .onFailure(failure -> logger.atWarn()
                                    .addKeyValue("error", DiskTrouble.of(failure))
                                    .log("incident_activity_not_stored"));
                });
    }

    private void tick() {
        share(clock.wall().minus(REPEAT_FOR));
        if (writing.isComplete()) {
            writing = persist();
        }
    }

    private void share(Instant since) {
        FleetTransport transport = fleet;
        if (transport == null) {
            return;
        }
        ActivitySnapshot snapshot = activity.toShare(since);
        if (snapshot.hasContent()) {
            vertx.executeBlocking(snapshot::encode, false)
                    .onSuccess(json -> transport.publish(TOPIC, Buffer.buffer(json)))
                    .onFailure(failure -> logger.debug("incident_activity_not_shared", failure));
        }
    }

    private void receive(String sender, Buffer message) {
        vertx.executeBlocking(() -> ActivitySnapshot.decode(message.getBytes(), Path.of(TOPIC)), false)
                .onSuccess(activity::merge)
                .onFailure(failure -> logger.atDebug()
                        .addKeyValue("agent", sender)
                        .setCause(failure)
                        .log("incident_activity_ignored"));
    }

    private Future<Void> persistInTime() {
        return Deadlines.within(Duration.ofSeconds(DISK_TIMEOUT_SECONDS), "persist the incident activity", persist())
                .otherwiseEmpty();
    }

    private Future<Void> persist() {
        ActivityFile store = file;
        if (store == null) {
            return Future.succeededFuture();
        }
        return context.executeBlocking(() -> {
            store.sync();
            return null;
        });
    }
}
