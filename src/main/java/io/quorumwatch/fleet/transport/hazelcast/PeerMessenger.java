package io.quorumwatch.fleet.transport.hazelcast;

import io.quorumwatch.bus.Origin;
import io.quorumwatch.config.ListenAddress;
import io.quorumwatch.config.Names;
import io.quorumwatch.fleet.transport.Membership;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.OnContext;
import io.quorumwatch.internal.time.PollLoop;
import io.quorumwatch.internal.time.Timers;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.Message;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exchanges messages with the other agents, on the clustered Vert.x instance.
 *
 * <p>A Hazelcast member counts as an agent only while it responds to probes on the event bus. Otherwise a member without a valid
 * certificate would be assigned clusters that nobody watches.
 */
final class PeerMessenger extends VerticleBase {

    private static final Logger logger = LoggerFactory.getLogger(PeerMessenger.class);
    private static final Duration PROBE_INTERVAL = Duration.ofSeconds(1);
    private static final String TOPIC = "topic";

    /** Handles a message and returns the response. */
    @FunctionalInterface
    interface Receiver {
        Future<Buffer> receive(String sender, String topic, Buffer body);
    }

    private final String self;
    private final FleetNode node;
    private final AgentClock clock;
    private final Receiver receiver;
    private final Consumer<Membership> listener;
    private final Map<String, Peer> peers = new TreeMap<>();
    private final Map<String, Peer> live = new HashMap<>();
    private final Set<String> congested = new TreeSet<>();

    PeerMessenger(String self, FleetNode node, AgentClock clock, Receiver receiver, Consumer<Membership> listener) {
        this.self = self;
        this.node = node;
        this.clock = clock;
        this.receiver = receiver;
        this.listener = listener;
    }

    @Override
    public Future<?> start() {
        new PollLoop(Timers.of(vertx), clock, PROBE_INTERVAL, this::probeAll).start(Duration.ZERO);
        return vertx.eventBus()
                .consumer(FleetClusterManager.inbox(node.manager().getNodeId()), this::receive)
                .completion();
    }

    /** May be called from any thread. */
    void publish(String topic, Buffer body) {
        context.runOnContext(now -> live.forEach((name, peer) -> {
            if (peer.reserve(body.length())) {
                vertx.eventBus().send(peer.inbox(), body, options().addHeader(TOPIC, topic));
            } else {
                congested.add(name);
            }
        }));
    }

    /** May be called from any thread. */
    Future<Buffer> request(String agent, String topic, Buffer body, Duration timeout) {
        return OnContext.run(context, () -> {
            Peer peer = live.get(agent);
            if (peer == null) {
                return Future.failedFuture("agent " + agent + " is not connected");
            }
            if (!peer.reserve(body.length())) {
                return Future.failedFuture("the queue for agent " + agent + " is full");
            }
            DeliveryOptions options = options().addHeader(TOPIC, topic).setSendTimeout(timeout.toMillis());
            return vertx.eventBus().<Buffer>request(peer.inbox(), body, options).map(Message::body);
        });
    }

    private DeliveryOptions options() {
        return new DeliveryOptions().addHeader(Origin.HEADER, self);
    }

    private void receive(Message<Object> message) {
        String sender = Origin.of(message);
        String topic = message.headers().get(TOPIC);
        if (topic == null) {
            message.reply(self);
        } else if (sender != null && !sender.equals(self) && message.body() instanceof Buffer body) {
            receiver.receive(sender, topic, body).onSuccess(message::reply).onFailure(failure -> {
                logger.atDebug()
                        .addKeyValue("agent", sender)
                        .addKeyValue(TOPIC, topic)
                        .setCause(failure)
                        .log("fleet_message_failed");
                message.fail(500, failure.getMessage());
            });
        }
    }

    private void probeAll() {
        Map<String, ListenAddress> members = node.manager().otherAgents();
        peers.keySet().retainAll(members.keySet());
        members.forEach((id, address) -> probe(
                peers.computeIfAbsent(id, key -> new Peer(FleetClusterManager.inbox(id), address, clock.nanos()))));
        report();
        if (!congested.isEmpty()) {
            logger.atWarn().addKeyValue("agents", String.join(",", congested)).log("fleet_queue_full");
            congested.clear();
        }
    }

    private void probe(Peer peer) {
        long sentBytes = peer.sentBytes();
        // A failed probe needs no handling: the peer becomes overdue.
        var unused = vertx.eventBus()
                .request(peer.inbox(), null, options().setSendTimeout(Peer.TIMEOUT.toMillis()))
                .onSuccess(response -> {
                    if (response.body() instanceof String name && Names.isName(name)) {
                        peer.responded(name, sentBytes, clock.nanos());
                        if (!live.containsKey(name)) {
                            report();
                        }
                    }
                });
    }

    private void report() {
        long now = clock.nanos();
        SortedSet<String> problems = new TreeSet<>();
        live.clear();
        for (Peer peer : peers.values()) {
            String name = peer.liveName(now);
            if (peer.isOverdue(now)) {
                problems.add("no response from the event bus at " + peer.address()
                        + " (check that agent, the network and fleet.tls)");
            } else if (name != null && (name.equals(self) || live.putIfAbsent(name, peer) != null)) {
                problems.add("several agents are named " + name + " (set a unique fleet.name)");
            }
        }
        node.discovery().unresolved().forEach(host -> problems.add("cannot resolve peer " + host));
        SortedSet<String> agents = new TreeSet<>(live.keySet());
        agents.add(self);
        boolean connecting = peers.values().stream().anyMatch(peer -> peer.isConnecting(now));
        listener.accept(new Membership(
                agents,
                connecting,
                node.discovery().expected(),
                problems.isEmpty() ? null : String.join("; ", problems)));
    }
}
