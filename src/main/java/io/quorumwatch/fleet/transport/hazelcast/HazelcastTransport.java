package io.quorumwatch.fleet.transport.hazelcast;

import io.quorumwatch.config.AllowedHosts;
import io.quorumwatch.config.FleetConfig;
import io.quorumwatch.fleet.transport.FleetTransport;
import io.quorumwatch.fleet.transport.Membership;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.Alarm;
import io.quorumwatch.internal.time.Deadlines;
import io.quorumwatch.internal.time.OnContext;
import io.quorumwatch.internal.time.PollLoop;
import io.quorumwatch.internal.time.Timers;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the agent in its fleet: joins in the background, replaces a join that fails or hangs, and rejoins if Hazelcast stops.
 *
 * @hidden
 */
public final class HazelcastTransport extends FleetTransport {

    private static final Logger logger = LoggerFactory.getLogger(HazelcastTransport.class);
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);
    private static final Duration JOIN_TIMEOUT = Duration.ofSeconds(50);
    private static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(4);

    private final FleetConfig config;
    private final AgentClock clock;
    private final PeerDiscovery.Resolver resolver;
    private final KnownHosts knownHosts;
    private Future<FleetNode> node = Future.failedFuture("not started");
    private @Nullable JoinAttempt attempt;

    /** The attempts that have failed, and may still hold a thread or a port. */
    private final List<JoinAttempt> unfinished = new ArrayList<>();

    private volatile boolean stuck;
    private volatile @Nullable PeerMessenger messenger;
    private volatile boolean stopped;
    private @Nullable PollLoop supervisor;

    public HazelcastTransport(FleetConfig config, AgentClock clock) {
        this(config, clock, InetAddress::getAllByName);
    }

    HazelcastTransport(FleetConfig config, AgentClock clock, PeerDiscovery.Resolver resolver) {
        super(config.name(), config.peers().size());
        this.config = config;
        this.clock = clock;
        this.resolver = resolver;
        knownHosts = new KnownHosts(config.peers(), resolver);
    }

    @Override
    public void allow(AllowedHosts hosts) {
        knownHosts.allow(hosts);
    }

    @Override
    public Future<?> start() {
        logger.atInfo()
                .addKeyValue("name", self())
                .addKeyValue("membership", config.membership().toString())
                .addKeyValue("event_bus", config.eventBus().toString())
                .addKeyValue("tls", config.tls() != null)
                .log("fleet_joining");
        supervisor = new PollLoop(Timers.of(vertx), clock, CHECK_INTERVAL, tick -> supervise());
        supervisor.start(Duration.ZERO);
        new Alarm(Timers.of(vertx), clock, this::reportSlowJoin).setIn(JOIN_TIMEOUT);
        return Future.succeededFuture();
    }

    @Override
    public Future<?> stop() {
        stopped = true;
        messenger = null;
        if (supervisor != null) {
            supervisor.stop();
        }
        // A join in progress cannot be cancelled; its node is closed when it completes.
        Future<Void> closed =
                Future.fromCompletionStage(node.compose(FleetNode::close).toCompletionStage(), context);
        return Deadlines.within(LEAVE_TIMEOUT, "leave the fleet", closed).otherwiseEmpty();
    }

    @Override
    public boolean needsRestart() {
        return stuck;
    }

    @Override
    public void publish(String topic, Buffer body) {
        PeerMessenger current = messenger;
        if (body.length() > MAX_MESSAGE_BYTES) {
            logger.atError()
                    .addKeyValue("topic", topic)
                    .addKeyValue("bytes", body.length())
                    .log("fleet_message_too_large");
        } else if (current != null) {
            current.publish(topic, body);
        }
    }

    @Override
    public Future<Buffer> request(String agent, String topic, Buffer body, Duration timeout) {
        if (context == null) {
            return Future.failedFuture("the fleet transport has not started");
        }
        // The deadline runs on this Vert.x instance, because the clustered one may close meanwhile.
        return OnContext.run(
                context,
                () -> withinLimit(body)
                        .compose(checked -> send(agent, topic, checked, timeout))
                        .timeout(timeout.toMillis(), TimeUnit.MILLISECONDS));
    }

    private Future<Buffer> send(String agent, String topic, Buffer body, Duration timeout) {
        if (agent.equals(self())) {
            return dispatch(agent, topic, body);
        }
        PeerMessenger current = messenger;
        return current == null
                ? Future.failedFuture("agent " + agent + " is not connected")
                : current.request(agent, topic, body, timeout);
    }

    private Future<?> supervise() {
        if (!node.isComplete()) {
            Objects.requireNonNull(attempt).abandonIfOverdue(clock.nanos());
            return Future.succeededFuture();
        }
        FleetNode current = node.result();
        if (current == null) {
            return join();
        }
        if (current.manager().isRunning()) {
            // Hazelcast repeats the lookup only on its oldest member, but every agent reports the expected fleet size.
            return vertx.executeBlocking(current.discovery()::discoverNodes, false);
        }
        disconnected("Hazelcast has stopped; rejoining");
        return Future.fromCompletionStage(current.close().toCompletionStage(), context)
                .compose(closed -> join());
    }

    /** Only starts the attempt, so that the supervisor can enforce its deadline. */
    private Future<?> join() {
        if (stopped) {
            return Future.succeededFuture();
        }
        JoinAttempt next = new JoinAttempt(config, resolver, knownHosts, clock.nanos(), this::connect);
        attempt = next;
        node = next.result();
        var unused = Future.fromCompletionStage(node.toCompletionStage(), context)
                .onComplete(joined -> stuck = false, failure -> onJoinFailed(next, failure));
        return Future.succeededFuture();
    }

    private void onJoinFailed(JoinAttempt failed, Throwable failure) {
        unfinished.removeIf(JoinAttempt::hasEnded);
        stuck = !unfinished.isEmpty();
        unfinished.add(failed);
        disconnected(Objects.requireNonNullElse(failure.getMessage(), failure.toString()));
    }

    private Future<?> connect(FleetNode joined) {
        if (stopped) {
            return Future.succeededFuture();
        }
        PeerMessenger next = new PeerMessenger(self(), joined, clock, this::dispatch, this::update);
        return joined.vertx().deployVerticle(next).compose(id -> {
            if (!joined.manager().isRunning()) {
                return Future.failedFuture("Hazelcast has stopped during the join");
            }
            messenger = next;
            return joined.vertx()
                    .deployVerticle(new SubscriberRelay(self(), context, clock, joined.manager()::subscribedAddresses));
        });
    }

    private void reportSlowJoin() {
        if (membership().joining() && messenger == null) {
            update(alone("not joined after " + JOIN_TIMEOUT.toSeconds() + "s; still trying"));
        }
    }

    private void disconnected(String problem) {
        messenger = null;
        update(alone(problem));
    }

    private Membership alone(String problem) {
        return new Membership(new TreeSet<>(Set.of(self())), false, membership().expected(), problem);
    }

    private synchronized void update(Membership view) {
        if (stopped) {
            return;
        }
        Membership previous = membership();
        Membership next =
                new Membership(view.agents(), previous.joining() && view.joining(), view.expected(), view.problem());
        if (next.problem() != null && !next.problem().equals(previous.problem())) {
            logger.atWarn().addKeyValue("error", next.problem()).log("fleet_connection_failed");
        }
        if (!next.joining() && (previous.joining() || !next.agents().equals(previous.agents()))) {
            logger.atInfo()
                    .addKeyValue("agents", String.join(",", next.agents()))
                    .addKeyValue("expected", next.expected())
                    .log("fleet_members_changed");
        }
        setMembership(next);
    }
}
