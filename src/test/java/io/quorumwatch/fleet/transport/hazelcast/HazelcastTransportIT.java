package io.quorumwatch.fleet.transport.hazelcast;

import static io.quorumwatch.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.BusCodec;
import io.quorumwatch.bus.Origin;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.config.FleetConfig;
import io.quorumwatch.config.FleetConfig.Endpoint;
import io.quorumwatch.config.FleetConfig.Tls;
import io.quorumwatch.config.ListenAddress;
import io.quorumwatch.fleet.transport.FleetTransport;
import io.quorumwatch.health.SetClock;
import io.quorumwatch.internal.time.SystemClock;
import io.quorumwatch.state.verdict.VerdictUpdate;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.Eventually;
import io.quorumwatch.testing.process.FreePorts;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Real Hazelcast members and event buses in one JVM. */
class HazelcastTransportIT {

    private static final Buffer HELLO = Buffer.buffer("hello");
    private static final String VERSION_OVERRIDE = "hazelcast.internal.override.version";

    private final Vertx vertx = Vertx.vertx();
    private final List<Integer> ports = FreePorts.takeStable(3);
    private volatile boolean registered = true;

    @AfterEach
    void close() throws Exception {
        await(vertx.close());
    }

    @Test
    void retriesUntilThePortIsFreeAndThePeersResolveThenExchangesMessages() throws Exception {
        registered = false;
        HazelcastTransport a = start("a", 0, tls("agent", "agent"));
        HazelcastTransport b;
        try (ServerSocket occupied = new ServerSocket(ports.get(1), 1, InetAddress.getLoopbackAddress())) {
            b = start("b", 1, tls("agent", "agent"));
            awaitProblem(b, "cannot listen on 127.0.0.1:" + occupied.getLocalPort());
            assertThat(b.membership().joining()).isFalse();
        }
        awaitProblem(a, "cannot resolve peer agents.test");
        awaitProblem(b, "cannot resolve peer agents.test");
        registered = true;
        awaitAgents(a, "a", "b");
        awaitAgents(b, "a", "b");

        List<String> received = new CopyOnWriteArrayList<>();
        a.subscribe("news", (sender, body) -> received.add("echo"));
        b.subscribe("news", (sender, body) -> received.add(sender + body));
        b.respond("double", (sender, body) -> Future.succeededFuture(body.copy().appendBuffer(body)));
        b.respond("never", (sender, body) -> Promise.<Buffer>promise().future());
        IntStream.range(0, 2_000).forEach(index -> a.publish("news", Buffer.buffer("" + index)));

        assertThat(await(a.request("b", "double", HELLO, Waiting.LIMIT))).hasToString("hellohello");
        assertThat(received)
                .isEqualTo(
                        IntStream.range(0, 2_000).mapToObj(index -> "a" + index).toList());
        assertThat(await(b.request("b", "double", HELLO, Waiting.LIMIT))).hasToString("hellohello");
        assertThatThrownBy(() -> await(a.request("b", "never", HELLO, Duration.ofMillis(50))))
                .hasMessageContaining("50");
        assertThatThrownBy(() -> await(a.request("b", "other", HELLO, Waiting.LIMIT)))
                .hasMessageContaining("no handler");
        for (int bytes : List.of(FleetTransport.MAX_MESSAGE_BYTES / 2 + 1, FleetTransport.MAX_MESSAGE_BYTES + 1)) {
            assertThatThrownBy(() -> await(a.request("b", "double", Buffer.buffer(new byte[bytes]), Waiting.LIMIT)))
                    .hasMessageContaining("exceeds the limit");
        }

        aSubscriberGetsHeartbeatsInOrderAndServingStates();

        HazelcastTransport duplicate = start("a", 2, tls("agent", "agent"));
        awaitProblem(duplicate, "several agents are named a");

        await(vertx.undeploy(b.deploymentID()));
        awaitAgents(a, "a");
        assertThatThrownBy(() -> await(a.request("b", "double", HELLO, Waiting.LIMIT)))
                .hasMessageContaining("not connected");
    }

    @Test
    void membersWithoutATrustedCertificateAreNotAgentsAndExchangeNothing() throws Exception {
        List<Object> received = new CopyOnWriteArrayList<>();
        HazelcastTransport a = start("a", 0, tls("agent", "agent"));
        a.subscribe("news", (sender, body) -> received.add(body));
        Eventually.passes(
                "a has started",
                Waiting.LIMIT,
                () -> assertThat(a.membership().joining()).isFalse());
        List<FleetNode> others = new ArrayList<>();
        try {
            for (FleetConfig config :
                    List.of(config("untrusted", 1, tls("agent", "member")), config("plaintext", 2, null))) {
                FleetNode node = await(FleetNode.join(config, FleetNode.Role.AGENT, this::resolve));
                others.add(node);
                EventBus bus = node.vertx().eventBus();
                await(bus.consumer(FleetClusterManager.inbox(node.manager().getNodeId()), received::add)
                        .completion());
                DeliveryOptions news = new DeliveryOptions()
                        .addHeader(Origin.HEADER, config.name())
                        .addHeader("topic", "news");
                node.manager()
                        .otherAgents()
                        .keySet()
                        .forEach(id -> bus.send(FleetClusterManager.inbox(id), HELLO, news));
                assertThatThrownBy(() -> bus.publish("news", new AtomicLong()))
                        .hasMessageContaining("No message codec");
            }
            for (FleetNode node : others) {
                awaitProblem(
                        a,
                        "no response from the event bus at 127.0.0.1:"
                                + node.manager().getNodeInfo().port());
            }

            assertThat(a.membership().agents()).containsExactly("a");
            assertThat(received).isEmpty();
        } finally {
            var unused = await(Future.join(others.stream().map(FleetNode::close).toList()));
        }
    }

    @Test
    void aRefusedJoinReportsTheReason() throws Exception {
        HazelcastTransport a = start("a", 0, tls("agent", "agent"));
        Eventually.passes(
                "a has started",
                Waiting.LIMIT,
                () -> assertThat(a.membership().joining()).isFalse());

        System.setProperty(VERSION_OVERRIDE, "5.99.0");
        try {
            HazelcastTransport newer = start("b", 1, tls("agent", "agent"));
            awaitProblem(newer, "version 5.99.0 is not compatible with cluster version");
            assertThat(newer.membership().problem()).startsWith("cannot join the fleet: Node could not join");
            assertThat(newer.membership().joining()).isFalse();
        } finally {
            System.clearProperty(VERSION_OVERRIDE);
        }
    }

    @Test
    void aJoinThatHangsIsReplacedOnTheSamePorts() throws Exception {
        HazelcastTransport a = start("a", 0, null);
        CompletableFuture<Void> hanging = new CompletableFuture<>();
        CompletableFuture<Void> released = new CompletableFuture<>();
        SetClock clock = new SetClock(Instant.now());
        HazelcastTransport b = new HazelcastTransport(config("b", 1, null), clock, host -> {
            if (hanging.complete(null)) {
                released.join();
            }
            return resolve(host);
        });
        try {
            await(vertx.deployVerticle(b));
            hanging.get(Waiting.SECONDS, TimeUnit.SECONDS);

            clock.pause(JoinAttempt.TIMEOUT);

            awaitAgents(a, "a", "b");
            awaitAgents(b, "a", "b");
            assertThat(b.needsRestart()).isFalse();
        } finally {
            released.complete(null);
        }
    }

    @Test
    void aJoinThatFailsAfterHazelcastHasStartedIsReplacedOnTheSamePorts() throws Exception {
        HazelcastTransport a = start("a", 0, null);
        FleetConfig config = config("b", 1, null);
        AtomicBoolean first = new AtomicBoolean(true);
        try (ServerSocket occupied = new ServerSocket()) {
            HazelcastTransport b = new HazelcastTransport(config, new SystemClock(), host -> {
                if (first.getAndSet(false)) {
                    occupy(occupied, config.eventBus().listen().port());
                }
                return resolve(host);
            });
            await(vertx.deployVerticle(b));
            awaitProblem(b, "in use");

            occupied.close();

            awaitAgents(a, "a", "b");
            awaitAgents(b, "a", "b");
            assertThat(b.needsRestart()).isFalse();
        }
    }

    private static void occupy(ServerSocket socket, int port) {
        try {
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void aSubscriberGetsHeartbeatsInOrderAndServingStates() throws Exception {
        FleetNode node = await(FleetNode.join(
                config("subscriber", 2, tls("agent", "agent")), FleetNode.Role.SUBSCRIBER, this::resolve));
        try {
            EventBus bus = node.vertx().eventBus();
            BusCodec.registerAll(bus);
            List<Object> received = new CopyOnWriteArrayList<>();
            for (String address : List.of(Addresses.verdict("acme"), Addresses.members("acme"))) {
                await(bus.consumer(address, message -> {
                            if ("a".equals(Origin.of(message))) {
                                received.add(message.body());
                            }
                        })
                        .completion());
            }
            JsonObject members = JsonObject.of("kind", "members");
            Eventually.passes("repetitions", Waiting.LIMIT, () -> {
                vertx.eventBus().publish(Addresses.members("acme"), members);
                SubscriberRelayVertxTest.publish(vertx, VerdictUpdate.Kind.HEARTBEAT, Instant.EPOCH);
                assertThat(received).contains(members, SubscriberRelayVertxTest.OK);
            });

            List<Verdict> sent = new ArrayList<>();
            for (int second = 1; second <= 200; second++) {
                Instant at = Instant.ofEpochSecond(second);
                SubscriberRelayVertxTest.publish(vertx, VerdictUpdate.Kind.HEARTBEAT, at);
                sent.add(SubscriberRelayVertxTest.OK.repeatedAt(at));
            }
            SubscriberRelayVertxTest.publish(
                    vertx, VerdictUpdate.Kind.CHANGES, Instant.EPOCH, SubscriberRelayVertxTest.CHANGED);
            sent.add(SubscriberRelayVertxTest.CHANGED);
            Eventually.passes(
                    "all verdicts", Waiting.LIMIT, () -> assertThat(received).containsSequence(sent));
        } finally {
            await(node.close());
        }
    }

    private HazelcastTransport start(String name, int index, Tls tls) throws Exception {
        HazelcastTransport transport =
                new HazelcastTransport(config(name, index, tls), new SystemClock(), this::resolve);
        await(vertx.deployVerticle(transport));
        return transport;
    }

    private FleetConfig config(String name, int index, @Nullable Tls tls) {
        return new FleetConfig(
                name,
                new Endpoint(new ListenAddress("127.0.0.1", ports.get(index))),
                new Endpoint(
                        new ListenAddress("127.0.0.1", FreePorts.takeStable(1).get(0))),
                ports.stream()
                        .map(port -> new ListenAddress("agents.test", port))
                        .toList(),
                2,
                tls,
                tls == null);
    }

    private InetAddress[] resolve(String host) throws UnknownHostException {
        if (!registered) {
            throw new UnknownHostException(host);
        }
        return new InetAddress[] {InetAddress.getLoopbackAddress()};
    }

    private static Tls tls(String ca, String identity) {
        Path files = Path.of("src/test/resources/tls");
        return new Tls(files.resolve(ca + ".pem"), files.resolve(identity + ".pem"), files.resolve(identity + ".key"));
    }

    private static void awaitAgents(FleetTransport transport, String... agents) {
        Eventually.passes(
                "the members of " + transport.self(),
                Waiting.LIMIT,
                () -> assertThat(transport.membership().agents()).containsExactly(agents));
    }

    private static void awaitProblem(FleetTransport transport, String problem) {
        Eventually.passes(
                problem,
                Waiting.LIMIT,
                () -> assertThat(transport.membership().problem()).contains(problem));
    }
}
