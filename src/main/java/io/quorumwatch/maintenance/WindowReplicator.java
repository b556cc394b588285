package io.quorumwatch.maintenance;

import io.quorumwatch.fleet.transport.FleetTransport;
import io.quorumwatch.fleet.transport.Membership;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Replicates windows within a fleet. A change is pushed at once. In addition, agents announce a digest and push their set to any agent
 * whose digest differs, which repairs lost messages, restarts and splits. Used on one context.
 */
final class WindowReplicator {

    private static final String DIGEST = "maintenance.digest";
    private static final String WINDOWS = "maintenance.windows";
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final Vertx vertx;
    private final FleetTransport transport;
    private final Supplier<WindowSet> current;

    WindowReplicator(Vertx vertx, FleetTransport transport, Supplier<WindowSet> current) {
        this.vertx = vertx;
        this.transport = transport;
        this.current = current;
    }

    /** Passes the encoded sets of other agents to the receiver from now on. */
    void start(Function<Buffer, Future<?>> receiver) {
        transport.respond(WINDOWS, (sender, body) -> receiver.apply(body).map(Buffer.buffer()));
        transport.respond(
                DIGEST,
                (sender, digest) -> digest.toString().equals(current.get().digest())
                        ? Future.succeededFuture(Buffer.buffer())
                        : encode().compose(body -> transport.request(sender, WINDOWS, body, TIMEOUT)));
        transport.onMembership(membership -> announce());
    }

    void announce() {
        transport.publish(DIGEST, Buffer.buffer(current.get().digest()));
    }

    /** Sends the windows to all live agents, and returns how many of the expected agents did not confirm them. */
    Future<Integer> push() {
        return encode().compose(body -> {
            Membership membership = transport.membership();
            int peers = Math.max(membership.expected(), membership.agents().size()) - 1;
            List<Future<Buffer>> requests = membership.agents().stream()
                    .filter(agent -> !agent.equals(transport.self()))
                    .map(agent -> transport.request(agent, WINDOWS, body, TIMEOUT))
                    .toList();
            return Future.join(requests)
                    .otherwiseEmpty()
                    .map(done -> peers
                            - (int) requests.stream().filter(Future::succeeded).count());
        });
    }

    private Future<Buffer> encode() {
        return vertx.executeBlocking(() -> WindowCodec.encode(current.get()), false);
    }
}
