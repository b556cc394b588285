package io.quorumwatch.maintenance;

import io.quorumwatch.fleet.transport.FleetTransport;
import io.quorumwatch.fleet.transport.Membership;
import io.quorumwatch.internal.time.AgentClock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Replicates windows within a fleet. A change is pushed at once. In addition, agents announce a digest and push their set to any agent
 * whose digest differs, which repairs lost messages, restarts and splits. Used on one context.
 */
final class WindowReplicator {

    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /**
     * The result of sending the set to all live agents.
     *
     * @param failed the live agents that did not confirm it
     * @param fleetSize the number of agents that there should be, including this one
     */
    record Sent(List<Buffer> responses, List<String> failed, int fleetSize) {}

    private final String digestTopic;
    private final String windowsTopic;
    private final Vertx vertx;
    private final FleetTransport transport;
    private final Supplier<WindowSet> current;
    private final AgentClock clock;

    WindowReplicator(
            Vertx vertx, FleetTransport transport, String name, Supplier<WindowSet> current, AgentClock clock) {
        this.clock = clock;
        digestTopic = name + ".digest";
        windowsTopic = name + ".windows";
        this.vertx = vertx;
        this.transport = transport;
        this.current = current;
    }

    /** Passes the encoded sets of other agents to the receiver from now on, which returns the response. */
    void start(Function<Buffer, Future<Buffer>> receiver) {
        transport.respond(windowsTopic, (sender, body) -> receiver.apply(body));
        transport.respond(
                digestTopic,
                (sender, digest) -> digest.toString().equals(digest())
                        ? Future.succeededFuture(Buffer.buffer())
                        : encode().compose(body -> transport.request(sender, windowsTopic, body, TIMEOUT)));
        transport.onMembership(membership -> announce());
    }

    void announce() {
        transport.publish(digestTopic, Buffer.buffer(digest()));
    }

    /** Sends the windows to all live agents, and returns how many of the expected agents did not confirm them. */
    Future<Integer> push() {
        return send().map(sent -> sent.fleetSize() - 1 - sent.responses().size());
    }

    Future<Sent> send() {
        return encode().compose(body -> {
            Membership membership = transport.membership();
            Map<String, Future<Buffer>> requests = membership.agents().stream()
                    .filter(agent -> !agent.equals(transport.self()))
                    .collect(Collectors.toMap(
                            agent -> agent, agent -> transport.request(agent, windowsTopic, body, TIMEOUT)));
            return Future.join(List.copyOf(requests.values()))
                    .otherwiseEmpty()
                    .map(done -> new Sent(
                            requests.values().stream()
                                    .filter(Future::succeeded)
                                    .map(Future::result)
                                    .toList(),
                            requests.keySet().stream()
                                    .filter(agent -> Objects.requireNonNull(requests.get(agent))
                                            .failed())
                                    .sorted()
                                    .toList(),
                            Math.max(membership.expected(), membership.agents().size())));
        });
    }

    /** Leaves out old entries, because agents delete those at different times. */
    private String digest() {
        return current.get().prune(clock.wall()).digest();
    }

    private Future<Buffer> encode() {
        return vertx.executeBlocking(() -> WindowCodec.encode(current.get()), false);
    }
}
