package io.quorumwatch.web.push;

import io.quorumwatch.bus.PrivateJson;
import io.quorumwatch.fleet.FleetView;
import io.quorumwatch.source.logs.LogIntake;
import io.quorumwatch.source.logs.PushRelay;
import io.quorumwatch.web.FleetSources;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Streams one log push to every agent that watches the cluster. Lines are accepted once any of them has confirmed them, because
 * resending would duplicate them there.
 */
final class ForwardedPush implements LogIntake.Body {

    static final String TOPIC = "http.logs";

    /** Shorter than a sender's wait for a full queue, so that one frozen agent does not fail the push. */
    private static final Duration TIMEOUT = Duration.ofMillis(1500);

    private static final Logger logger = LoggerFactory.getLogger(ForwardedPush.class);

    private final FleetSources fleet;
    private final String cluster;
    private final String member;
    private final PushRelay relay = new PushRelay(this::forward);
    private final LogIntake.Body decoder;
    private final Set<String> failedAgents = new HashSet<>();
    private LogIntake.Progress decoded = LogIntake.Progress.TAKEN;

    ForwardedPush(FleetSources fleet, String cluster, String member, boolean gzip) {
        this.fleet = fleet;
        this.cluster = cluster;
        this.member = member;
        decoder = relay.input(member).begin(gzip);
    }

    private Future<?> forward(List<String> lines) {
        Buffer batch = PrivateJson.toBuffer(
                JsonObject.of("cluster", cluster, "member", member, "lines", String.join("\n", lines)));
        List<Future<Buffer>> requests = fleet.watchers(cluster).stream()
                .map(FleetView.Watcher::agent)
                .filter(agent -> !failedAgents.contains(agent))
                .map(agent -> send(agent, batch))
                .toList();
        return Future.join(requests)
                .otherwiseEmpty()
                .expecting(done -> requests.stream().anyMatch(Future::succeeded));
    }

    private Future<Buffer> send(String agent, Buffer batch) {
        return fleet.transport().request(agent, TOPIC, batch, TIMEOUT).onFailure(failure -> {
            failedAgents.add(agent);
            logger.atWarn()
                    .addKeyValue("cluster_id", cluster)
                    .addKeyValue("peer", agent)
                    .addKeyValue("error", failure.getMessage())
                    .log("log_forwarding_failed");
        });
    }

    @Override
    public void accept(byte[] piece) {
        decoder.accept(piece);
    }

    @Override
    public void end() {
        decoder.end();
    }

    /** Reports a result only when no batch is outstanding, so that {@link #accepted} is exact. */
    @Override
    public LogIntake.Progress advance() {
        if (!relay.busy() && (decoded == LogIntake.Progress.TAKEN || decoded == LogIntake.Progress.FULL)) {
            decoded = decoder.advance();
        }
        if (relay.failed()) {
            return LogIntake.Progress.UNAVAILABLE;
        }
        return relay.busy() ? LogIntake.Progress.FULL : decoded;
    }

    @Override
    public Future<Void> read() {
        return decoder.read();
    }

    @Override
    public long accepted() {
        return relay.delivered();
    }

    @Override
    public long dropped() {
        return decoder.dropped();
    }

    @Override
    public void close() {
        relay.close();
        decoder.close();
    }
}
