package io.quorumwatch.subscriber;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.internal.time.OnContext;
import io.quorumwatch.internal.time.Timers;
import io.quorumwatch.internal.time.VirtualVertx;
import io.quorumwatch.testing.Waiting;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.core.tracing.TracingPolicy;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The clustered bus is a mock, which gives each request that is not local to the next agent. */
class ClusterRequestVertxTest {

    @AutoClose
    private final VirtualVertx time = new VirtualVertx();

    private final Vertx vertx = time.vertx();
    private final List<String> asked = new CopyOnWriteArrayList<>();
    private final List<TracingPolicy> policies = new CopyOnWriteArrayList<>();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            watching | dead                   | watching    | 1
            absent   | dead watching          | watching    | 3
            other    | other dead watching    | watching    | 4
            dead     | dead dead watching     | watching    | 4
            other    | other                  | not-watched | 16
            other    | dead                   | not-watched | 6
            absent   | dead                   | none        | 6
            absent   | absent                 | none        | 2
            """)
    void asksItsOwnAgentFirstAndThenTheOthersWithinFiveSeconds(
            String local, String rotation, String outcome, int attempts) throws Exception {
        vertx.eventBus().consumer("watching", request -> request.reply(JsonObject.of("reason", "watching")));
        vertx.eventBus()
                .consumer("other", request -> request.reply(JsonObject.of("reason", ClusterReport.NOT_WATCHED)));
        vertx.eventBus().consumer("dead", request -> {});
        List<String> others = List.of(rotation.split(" ", -1));

        Future<String> result = OnContext.run(
                vertx.getOrCreateContext(),
                () -> ClusterRequest.send(options -> send(options, local, others), true, Timers.of(vertx), time)
                        .map(reply -> reply.getString("reason"))
                        .otherwise("none"));
        time.run(ClusterRequest.TIMEOUT.plus(Duration.ofMillis(100)), () -> {});

        assertThat(Waiting.await(result)).isEqualTo(outcome);
        assertThat(asked).startsWith(local).hasSize(attempts);
        assertThat(policies).as("no request joins a trace").containsOnly(TracingPolicy.IGNORE);
    }

    private Future<JsonObject> send(DeliveryOptions options, String local, List<String> others) {
        String agent = options.isLocalOnly() ? local : others.get((asked.size() - 1) % others.size());
        asked.add(agent);
        policies.add(options.getTracingPolicy());
        return vertx.eventBus().<JsonObject>request(agent, "kv", options).map(reply -> reply.body());
    }
}
