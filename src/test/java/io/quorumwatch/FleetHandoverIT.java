package io.quorumwatch;

import static io.quorumwatch.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.server.WebConfig;
import io.quorumwatch.fleet.transport.FleetTransport;
import io.quorumwatch.fleet.transport.InMemoryFleet;
import io.quorumwatch.internal.Gzip;
import io.quorumwatch.internal.time.SystemClock;
import io.quorumwatch.metrics.VertxMetrics;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.runtime.AgentRuntime;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.chain.FakeChain;
import io.quorumwatch.testing.chain.FakeNode;
import io.quorumwatch.testing.chain.FakeProvider;
import io.quorumwatch.testing.process.Eventually;
import io.quorumwatch.watcher.registered.WatcherRegistry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Embedded agents without journals and with one replica, on an in-memory network, against a mock chain. */
class FleetHandoverIT {

    private final InMemoryFleet network = new InMemoryFleet();
    private final FakeProvider provider = new FakeProvider();
    private final List<Vertx> instances = new ArrayList<>();
    private final List<Incident> published = new CopyOnWriteArrayList<>();

    @TempDir
    private Path directory;

    private record Running(Agent agent, PrometheusMeterRegistry registry, FleetTransport transport) {

        /** Returns the checkpoint of the running session; fails if the agent does not watch the cluster. */
        String checkpoint() throws Exception {
            Buffer gzipped =
                    await(transport.request(transport.self(), "checkpoint", Buffer.buffer("set"), Waiting.LIMIT));
            return new String(Gzip.decompress(gzipped.getBytes(), 1 << 20), StandardCharsets.UTF_8);
        }

        void awaitWatching(boolean expected) {
            Eventually.passes(
                    transport.self() + " watching: " + expected,
                    Waiting.LIMIT,
                    () -> assertThat(registry.scrape()
                                    .contains("quorumwatch_fleet_cluster_ready{watched=\"set\"} "
                                            + (expected ? "1" : "")))
                            .isEqualTo(expected));
        }
    }

    @AfterEach
    void close() throws Exception {
        var unused = await(Future.join(instances.stream().map(Vertx::close).toList()));
        provider.close();
    }

    private AgentConfig config(String cluster, String url) throws Exception {
        return Agents.loadConfig(Files.writeString(directory.resolve("quorumwatch.yaml"), """
                http: {listen: none}
                agent: {journal-directory: none}
                fleet: {listen: "127.0.0.1:5701", peers: ["127.0.0.1:5701"], replicas: 1}
                clusters:
                  - {name: %s, profile: interop, poll-every: 1s, agents: [pinned], members: [{name: a, metrics: "%s"}]}
                """.formatted(cluster, url)));
    }

    private Running start(String name, AgentConfig config) throws Exception {
        Vertx vertx = Vertx.vertx();
        instances.add(vertx);
        vertx.eventBus().<Incident>localConsumer(Addresses.INCIDENT, message -> published.add(message.body()));
        PrometheusMeterRegistry registry = VertxMetrics.newRegistry();
        FleetTransport transport = network.join(name);
        Agent agent = new Agent(new AgentRuntime(
                config,
                registry,
                Profiles.load(),
                new SystemClock(),
                WebConfig.OPEN,
                List.of(),
                new WatcherRegistry(),
                transport));
        assertThat(await(vertx.deployVerticle(agent))).isNotNull();
        return new Running(agent, registry, transport);
    }

    @Test
    void theIncidentAndTheCheckpointFollowTheCluster() throws Exception {
        FakeChain chain = new FakeChain(901, Instant.now().minusSeconds(600));
        chain.mineUntil(Instant.now());
        String forged = chain.execute(chain.send("ten").withPayload("a thousand"));
        FakeNode node = new FakeNode(chain);
        String url = provider.serve(node);
        Running spare = start("spare", config("set", url));
        Eventually.passes(
                "an incident opens",
                Waiting.LIMIT,
                () -> assertThat(published)
                        .flatExtracting(Incident::conditions)
                        .extracting(IncidentCondition::condition)
                        .contains("message-invalid"));
        synchronized (provider) {
            // From now on, only a checkpoint knows the forged message.
            node.returnsEmpty = FakeNode.Call::isLogs;
        }

        Running pinned = start("pinned", config("set", url));
        spare.awaitWatching(false);
        assertThat(pinned.checkpoint()).contains(forged);
        Eventually.passes(
                "the spare shows the owner's health",
                Waiting.LIMIT,
                () -> assertThat(spare.agent().health().causes()).contains("set/message"));

        await(pinned.agent().shutDown());
        spare.awaitWatching(true);
        assertThat(spare.checkpoint()).contains(forged);
        assertThat(published)
                .noneMatch(Incident::resolved)
                .extracting(Incident::id)
                .containsOnly(spare.agent().openIncidents().get(0).id());

        Eventually.passes(
                "no other agent has the cluster",
                Waiting.LIMIT,
                () -> assertThat(spare.registry().scrape()).contains("quorumwatch_fleet_agents 1"));
        await(spare.agent().reload(config("renamed", url)));
        Eventually.passes("the reload takes effect", Waiting.LIMIT, () -> {
            assertThat(published).noneMatch(Incident::resolved);
            assertThat(spare.agent().openIncidents())
                    .extracting(Incident::watched, Incident::id)
                    .containsExactly(tuple("renamed", published.get(0).id()));
            assertThat(spare.agent().health().components())
                    .containsKey("renamed/message")
                    .doesNotContainKey("set/message");
        });
    }
}
