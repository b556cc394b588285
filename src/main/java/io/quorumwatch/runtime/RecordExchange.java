package io.quorumwatch.runtime;

import io.quorumwatch.fleet.transport.FleetTransport;
import io.quorumwatch.history.ClusterRecords;
import io.quorumwatch.history.ClusterRecords.Cursor;
import io.quorumwatch.history.RecordCodec;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.PollLoop;
import io.quorumwatch.internal.time.Timers;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the changes of every other agent's cluster records. Each request says what has arrived so far, so a lost response, a partition or an
 * empty disk only delays the agreement.
 */
final class RecordExchange extends VerticleBase {

    private static final String TOPIC = "cluster-records";
    private static final Duration INTERVAL = Duration.ofSeconds(2);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static final Logger logger = LoggerFactory.getLogger(RecordExchange.class);

    private final ClusterRecords records;
    private final FleetTransport fleet;
    private final AgentClock clock;
    private final Map<String, Cursor> cursors = new HashMap<>();
    private final Set<String> pending = new HashSet<>();

    RecordExchange(ClusterRecords records, FleetTransport fleet, AgentClock clock) {
        this.records = records;
        this.fleet = fleet;
        this.clock = clock;
    }

    @Override
    public Future<?> start() {
        fleet.respond(
                TOPIC,
                (sender, request) -> vertx.executeBlocking(
                        () -> Buffer.buffer(RecordCodec.respond(records, request.getBytes())), false));
        new PollLoop(Timers.of(vertx), clock, INTERVAL, this::tick).start(INTERVAL);
        return Future.succeededFuture();
    }

    private void tick() {
        Set<String> agents = fleet.membership().agents();
        cursors.keySet().retainAll(agents);
        for (String agent : agents) {
            if (!agent.equals(fleet.self()) && pending.add(agent)) {
                fetch(agent, cursors.getOrDefault(agent, Cursor.START))
                        .onComplete(done -> pending.remove(agent))
                        .onSuccess(next -> cursors.put(agent, next))
                        // The agent may have left, or not started yet.
                        .onFailure(failure -> logger.atDebug()
                                .addKeyValue("agent", agent)
                                .setCause(failure)
                                .log("cluster_records_not_fetched"));
            }
        }
    }

    private Future<Cursor> fetch(String agent, Cursor cursor) {
        return vertx.executeBlocking(() -> Buffer.buffer(RecordCodec.request(cursor)), false)
                .compose(request -> fleet.request(agent, TOPIC, request, TIMEOUT))
                .compose(response ->
                        vertx.executeBlocking(() -> RecordCodec.merge(records, response.getBytes()), false));
    }
}
