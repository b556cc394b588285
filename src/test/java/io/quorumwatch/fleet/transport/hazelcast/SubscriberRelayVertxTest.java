package io.quorumwatch.fleet.transport.hazelcast;

import static io.quorumwatch.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.BusCodec;
import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.internal.time.SystemClock;
import io.quorumwatch.state.channel.LocalChannel;
import io.quorumwatch.state.verdict.Repetitions;
import io.quorumwatch.state.verdict.TableChange;
import io.quorumwatch.state.verdict.VerdictTable;
import io.quorumwatch.state.verdict.VerdictUpdate;
import io.quorumwatch.state.verdict.WatcherHeartbeat;
import io.quorumwatch.testing.OnLoop;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.Eventually;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The relay between two unclustered buses; {@link HazelcastTransportIT} has it on a real fleet. */
class SubscriberRelayVertxTest {

    private static final String ADDRESS = Addresses.verdict("acme");
    static final Verdict OK = verdict(VerdictState.OK, VerdictState.OK);
    static final Verdict CHANGED = verdict(VerdictState.PENDING, VerdictState.OK);

    private final Vertx agent = Vertx.vertx();
    private final Vertx fleet = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    private final List<Object> received = Collections.synchronizedList(new ArrayList<>());

    private static Verdict verdict(VerdictState state, VerdictState previous) {
        return new Verdict(
                "acme",
                Concern.LEADER,
                "leader-absent",
                null,
                state,
                previous,
                Severity.WARNING,
                Instant.EPOCH,
                Instant.EPOCH,
                "test",
                Map.of());
    }

    /** Publishes what the aggregator does for a table that holds {@link #OK}. */
    static void publish(Vertx agent, VerdictUpdate.Kind kind, Instant at, Verdict... verdicts) {
        VerdictTable table = VerdictTable.EMPTY.with(VerdictUpdate.of(VerdictUpdate.Kind.COMPLETE, OK));
        LocalChannel.TABLES
                .publisher(agent.eventBus())
                .accept(TableChange.applying(
                        new VerdictUpdate("acme", Concern.LEADER, kind, at, List.of(verdicts)), table));
    }

    private void start(Set<String> subscribed) throws Exception {
        BusCodec.registerAll(fleet.eventBus());
        await(fleet.eventBus()
                .consumer(ADDRESS, message -> received.add(message.body()))
                .completion());
        await(fleet.deployVerticle(
                new SubscriberRelay("a", agent.getOrCreateContext(), new SystemClock(), () -> subscribed)));
    }

    @AfterEach
    void close() throws Exception {
        await(fleet.close());
        await(agent.close());
    }

    @Test
    void withoutAKnownSubscriberOnlyChangesArePublished() throws Exception {
        start(Set.of());
        publish(agent, VerdictUpdate.Kind.HEARTBEAT, Instant.EPOCH);
        publish(agent, VerdictUpdate.Kind.CHANGES, Instant.EPOCH, CHANGED);

        Eventually.passes(
                "the change",
                Waiting.LIMIT,
                () -> assertThat(List.copyOf(received)).containsExactly(CHANGED));
    }

    @Test
    void theVerdictsOfAQuietClusterAreRepeatedToASubscriber() throws Exception {
        start(Set.of(ADDRESS));
        VerdictTable table = VerdictTable.EMPTY.with(VerdictUpdate.of(VerdictUpdate.Kind.COMPLETE, OK));
        WatcherHeartbeat heartbeat = new WatcherHeartbeat(Concern.LEADER, Instant.EPOCH.plusSeconds(5), Set.of("acme"));
        Repetitions repetitions = new Repetitions(List.of(new TableChange(heartbeat.updateOf("acme"), table, table)));

        Eventually.passes("a repetition", Waiting.LIMIT, () -> {
            LocalChannel.REPETITIONS.publisher(agent.eventBus()).accept(repetitions);
            assertThat(List.copyOf(received)).contains(OK.repeatedAt(heartbeat.at()));
        });
    }

    @Test
    void aBacklogOfHeartbeatsIsBoundedAndDisplacesNoChange() throws Exception {
        start(Set.of(ADDRESS));
        Eventually.passes("a heartbeat", Waiting.LIMIT, () -> {
            publish(agent, VerdictUpdate.Kind.HEARTBEAT, Instant.EPOCH);
            assertThat(List.copyOf(received)).isNotEmpty();
        });
        CompletableFuture<Boolean> resumed = new CompletableFuture<>();
        fleet.runOnContext(stalled -> resumed.join());
        Instant later = Instant.EPOCH.plusSeconds(5);
        try {
            await(OnLoop.ask(agent, () -> {
                for (int count = 0; count < 21_000; count++) {
                    publish(agent, VerdictUpdate.Kind.HEARTBEAT, later);
                }
                publish(agent, VerdictUpdate.Kind.CHANGES, later, CHANGED);
                return Future.succeededFuture();
            }));
        } finally {
            resumed.complete(true);
        }

        Eventually.passes(
                "the change",
                Waiting.LIMIT,
                () -> assertThat(List.copyOf(received)).endsWith(CHANGED));
        assertThat(Collections.frequency(received, OK.repeatedAt(later))).isBetween(1, 5_000);
    }
}
