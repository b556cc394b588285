package io.quorumwatch.fleet.transport;

import static io.quorumwatch.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.Agent;
import io.quorumwatch.AgentOptions;
import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.Origin;
import io.quorumwatch.config.FleetConfig;
import io.quorumwatch.config.FleetConfig.Endpoint;
import io.quorumwatch.config.ListenAddress;
import io.quorumwatch.example.FleetSubscriber;
import io.quorumwatch.fleet.transport.hazelcast.FleetBus;
import io.quorumwatch.subscriber.ClusterSubscription;
import io.quorumwatch.testing.FakeAnswer;
import io.quorumwatch.testing.FakeMember;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.BusSubscriber;
import io.quorumwatch.testing.process.Eventually;
import io.quorumwatch.testing.process.FreePorts;
import io.quorumwatch.testing.process.HttpProbe;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two agents without {@code fleet}, embedded in a host application that has clustered its own Vert.x instances. */
class ClusteredHostIT {

    private final List<Vertx> nodes = new ArrayList<>();
    private final List<ListenAddress> peers = new ArrayList<>();

    @TempDir
    private Path directory;

    @AfterEach
    void close() throws Exception {
        for (Vertx node : nodes) {
            await(node.close());
        }
    }

    @Test
    void agentsStaySeparateAndAnswerRemoteRequests() throws Exception {
        Vertx first = join();
        Vertx second = join();
        Vertx remote = join();
        Agent healthy = deploy(first, "healthy", 1);
        Eventually.passes(
                "the cluster is healthy",
                Waiting.LIMIT,
                () -> assertThat(healthy.health().status().healthy()).isTrue());
        assertThat(Origin.of(await(remote.eventBus().request(Addresses.HEALTH_REQUEST, null))))
                .isEqualTo("healthy");
        List<String> lines = new CopyOnWriteArrayList<>();
        FleetSubscriber subscriber = new FleetSubscriber("kv", lines::add);
        await(remote.deployVerticle(subscriber));

        HttpProbe http = new HttpProbe(URI.create("http://" + healthy.listen()));
        try (BusSubscriber health = BusSubscriber.of(http, Addresses.HEALTH);
                BusSubscriber verdicts = BusSubscriber.of(http, Addresses.verdict("kv"))) {
            Agent failing = deploy(second, "failing", 0);
            Eventually.passes("both agents publish", Waiting.LIMIT, () -> {
                assertThat(lines)
                        .contains("failing: health not_ready")
                        .anyMatch(line -> line.startsWith("failing: pending"))
                        .anyMatch(line -> line.startsWith("healthy: ok"));
                assertThat(verdicts.bodies()).anyMatch(body -> body.toString().contains("healthy-member"));
            });

            assertThat(failing.health().status()).isEqualTo(HealthStatus.NOT_READY);
            assertThat(verdicts.bodies()).noneMatch(body -> body.toString().contains("failing-member"));
            assertThat(health.bodies())
                    .isNotEmpty()
                    .allMatch(body -> body.path("details").toString().contains("\"healthy\""));
        }
        for (int turn = 0; turn < 4; turn++) {

            assertThat(Origin.of(await(subscriber.currentHealth()))).isIn("healthy", "failing");
            Message<HealthReport> response = await(remote.eventBus().request(Addresses.healthRequest("failing"), null));
            assertThat(response.body().status()).isEqualTo(HealthStatus.NOT_READY);
        }
    }

    @Test
    void scrapesAMemberOnAnotherNode() throws Exception {
        Vertx host = join();
        Vertx remote = join();
        JsonObject reply =
                JsonObject.of("role", "leader", "term", 1, "leader", "n1", "peers", JsonArray.of(), "commit_index", 4);
        MessageConsumer<Object> adapter = remote.eventBus().consumer("orders.raft.n1", request -> request.reply(reply));
        await(adapter.completion());
        await(host.deployVerticle(
                new Agent(new AgentOptions().addCluster("orders", "raft", "eventbus:orders.raft.n1"))));
        List<String> reports = new CopyOnWriteArrayList<>();
        ClusterSubscription.openWithMembers(
                host, "orders", (report, members) -> reports.add(report.service() + " " + members.leader()));
        Eventually.passes(
                "the member leads",
                Waiting.LIMIT,
                () -> assertThat(reports).last().isEqualTo("SERVING n1"));

        await(adapter.unregister());

        Eventually.passes(
                "the member is unseen",
                Waiting.LIMIT,
                () -> assertThat(reports).last().asString().startsWith("UNKNOWN"));
        assertThat(reports).noneMatch(report -> report.startsWith("NOT_SERVING"));
    }

    private Vertx join() throws Exception {
        List<Endpoint> endpoints = FreePorts.takeStable(2).stream()
                .map(port -> new Endpoint(new ListenAddress("127.0.0.1", port)))
                .toList();
        peers.add(endpoints.get(0).listen());
        Vertx node = await(
                FleetBus.join(new FleetConfig("host", endpoints.get(0), endpoints.get(1), peers, 1, null, false)));
        nodes.add(node);
        return node;
    }

    private Agent deploy(Vertx vertx, String id, int leaders) throws Exception {
        FakeMember member = FakeMember.start(vertx, FakeAnswer.page("""
                etcd_server_has_leader %d
                etcd_server_is_leader %d
                etcd_server_proposals_committed_total 1
                """.formatted(leaders, leaders)));
        Agent agent = new Agent(
                new AgentOptions().setConfigFile(Files.writeString(directory.resolve(id + ".yaml"), """
                agent: {id: %s, journal-directory: none}
                http: {listen: "127.0.0.1:0"}
                clusters: [{name: kv, profile: etcd, poll-every: 1s, members: [{name: %s-member, metrics: "%s"}]}]
                """.formatted(
                                id, id, member.metrics()))));
        await(vertx.deployVerticle(agent));
        return agent;
    }
}
