package io.quorumwatch.web.push;

import io.quorumwatch.bus.PrivateJson;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.Alarm;
import io.quorumwatch.internal.time.Timers;
import io.quorumwatch.source.logs.LogIntake;
import io.quorumwatch.web.FleetSources;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Accepts pushed logs for any cluster of the fleet, and receives the lines that other agents forward. Tokens are not forwarded. */
public final class FleetLogIntake extends VerticleBase implements LogIntake {

    private static final Duration RETRY_INTERVAL = Duration.ofMillis(20);
    private static final int MAX_RETRIES = 50;

    private final FleetSources fleet;
    private final LogIntake local;
    private final AgentClock clock;

    public FleetLogIntake(FleetSources fleet, LogIntake local, AgentClock clock) {
        this.fleet = fleet;
        this.local = local;
        this.clock = clock;
    }

    @Override
    public Future<?> start() {
        fleet.transport()
                .respond(
                        ForwardedPush.TOPIC,
                        (sender, batch) -> receive(PrivateJson.object(batch)).map(Buffer.buffer()));
        return Future.succeededFuture();
    }

    @Override
    public LogIntake.@Nullable Log find(String cluster, String member) {
        WatchPlan plan = fleet.plans().get().get(cluster);
        return plan == null
                ? null
                : plan.members().stream()
                        .filter(config -> config.name().equals(member))
                        .findFirst()
                        .map(config -> new ForwardedLog(fleet, cluster, config))
                        .orElse(null);
    }

    private Future<Void> receive(JsonObject batch) {
        LogIntake.Log log = local.find(batch.getString("cluster"), batch.getString("member"));
        if (log == null || log.tokenFile() == null) {
            return Future.failedFuture("this agent does not accept the log");
        }
        LogIntake.Body body = log.begin(false);
        body.accept(batch.getString("lines").getBytes(StandardCharsets.UTF_8));
        body.end();
        return enqueue(body, MAX_RETRIES).andThen(queued -> body.close()).compose(queued -> body.read());
    }

    private Future<Void> enqueue(LogIntake.Body body, int retries) {
        if (body.advance() == LogIntake.Progress.TAKEN) {
            return Future.succeededFuture();
        }
        if (retries == 0) {
            return Future.failedFuture("the log queue is full");
        }
        return Alarm.after(Timers.of(vertx), clock, RETRY_INTERVAL).compose(elapsed -> enqueue(body, retries - 1));
    }

    private record ForwardedLog(FleetSources fleet, String cluster, MemberConfig member) implements LogIntake.Log {

        @Override
        public @Nullable Path tokenFile() {
            String file =
                    member.logs() == null ? null : member.logs().settings().get("token-file");
            return file == null ? null : Path.of(file);
        }

        @Override
        public LogIntake.Body begin(boolean gzip) {
            return new ForwardedPush(fleet, cluster, member.name(), gzip);
        }
    }
}
