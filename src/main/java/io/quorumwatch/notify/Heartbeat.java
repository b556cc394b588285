package io.quorumwatch.notify;

import io.quorumwatch.bus.JsonForm;
import io.quorumwatch.bus.PrivateJson;
import io.quorumwatch.config.alerting.HeartbeatConfig;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Calls a dead man's switch at intervals while the agent works. Confined to the notifier's context. */
final class Heartbeat {

    /** Its name in metrics and alerts. */
    static final String NAME = "heartbeat";

    private static final Duration RETRY = Duration.ofSeconds(10);

    private final HeartbeatConfig config;
    private final String agent;
    private final Transport transport;
    private final DeliveryContext shared;
    private final Consumer<Boolean> attempted;
    private final AttemptHistory attempts;

    private long dueNanos;
    private boolean busy;
    private int consecutiveFailures;
    private @Nullable String failure;

    Heartbeat(
            HeartbeatConfig config,
            String agent,
            Transport transport,
            DeliveryContext shared,
            Consumer<Boolean> attempted) {
        this.config = config;
        this.agent = agent;
        this.transport = transport;
        this.shared = shared;
        this.attempted = attempted;
        attempts = new AttemptHistory(shared);
    }

    HeartbeatConfig config() {
        return config;
    }

    AttemptHistory attempts() {
        return attempts;
    }

    /** Returns why the calls are failing, or null. */
    @Nullable
    String failure() {
        return failure;
    }

    /** Calls the URL if it is time and the agent works. */
    void tick(BooleanSupplier works) {
        if (busy || shared.nanos() < dueNanos || !works.getAsBoolean()) {
            return;
        }
        busy = true;
        long started = shared.nanos();
        var unused = call(transport, config, agent, shared.clock().wall())
                .onComplete(result -> completed(started, result.cause()));
    }

    /** Calls the URL once. */
    static Future<Void> call(Transport transport, HeartbeatConfig config, String agent, Instant now) {
        String body = PrivateJson.encode(
                new TreeMap<>(Map.of("kind", NAME, "agent", agent, "at", String.valueOf(JsonForm.time(now)))));
        return transport
                .resolve(ReceiverFactory.heartbeat(config))
                .compose(destination -> transport.beat(destination, config, body));
    }

    private void completed(long started, @Nullable Throwable error) {
        busy = false;
        attempts.record(started, error);
        long interval = config.interval().toNanos();
        dueNanos = started + (error == null ? interval : Math.min(interval, RETRY.toNanos()));
        consecutiveFailures = error == null ? 0 : consecutiveFailures + 1;
        failure = error != null && consecutiveFailures >= NotificationSender.FAILURE_THRESHOLD
                ? String.valueOf(error.getMessage())
                : null;
        attempted.accept(error == null);
    }
}
