package io.quorumwatch.fleet.transport.hazelcast;

import io.netty.util.NetUtil;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.PollLoop;
import io.quorumwatch.internal.time.Timers;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Listens on the membership port, and pipes the connections of known hosts to Hazelcast on loopback. Hazelcast has no authentication, and
 * allocates whatever size a packet declares.
 *
 * <p>DNS can lack a new agent for a while. A refusal would make that agent start alone and repeat the fleet's pages, so an unknown connection
 * is held while the names are resolved again. An admitted one stays open, whatever DNS says later.
 */
final class MembershipGate extends VerticleBase {

    /** Says which hosts may connect. */
    interface Admission {

        boolean admits(InetAddress address);

        /** Resolves the names again. Blocks. */
        void refresh();
    }

    /** Longer than a peer tries to join. */
    static final Duration HOLD = Duration.ofMinutes(1);

    static final int MAX_HELD = 64;

    /** A peer needs one or two, but several can share an address. Each costs three descriptors. */
    static final int MAX_PER_ADDRESS = 32;

    private static final Duration TICK = Duration.ofSeconds(1);
    private static final Duration IDLE_REFRESH = Duration.ofSeconds(10);
    private static final Duration LOG_INTERVAL = Duration.ofMinutes(1);
    private static final int CONNECT_TIMEOUT_MILLIS = 3_000;

    private static final Logger logger = LoggerFactory.getLogger(MembershipGate.class);

    private final InetSocketAddress listen;
    private final InetSocketAddress target;
    private final Admission admission;
    private final AgentClock clock;

    /** When each connection arrived, the oldest first. */
    private final Map<NetSocket, Long> held = new LinkedHashMap<>();

    /** The number of piped connections of each address. */
    private final Map<String, Integer> piped = new HashMap<>();

    private @Nullable PollLoop loop;
    private Future<?> lookup = Future.succeededFuture();
    private long nextLookupNanos;
    private long nextLogNanos;
    private long refused;

    MembershipGate(InetSocketAddress listen, InetSocketAddress target, Admission admission, AgentClock clock) {
        this.listen = listen;
        this.target = target;
        this.admission = admission;
        this.clock = clock;
        nextLookupNanos = clock.nanos();
        nextLogNanos = clock.nanos();
    }

    @Override
    public Future<?> start() {
        NetClient client = vertx.createNetClient(new NetClientOptions().setConnectTimeout(CONNECT_TIMEOUT_MILLIS));
        loop = new PollLoop(Timers.of(vertx), clock, TICK, tick -> review(client));
        loop.start(Duration.ZERO);
        return vertx.createNetServer()
                .connectHandler(socket -> accept(socket, client))
                .listen(SocketAddress.inetSocketAddress(listen));
    }

    @Override
    public Future<?> stop() {
        if (loop != null) {
            loop.stop();
        }
        return Future.succeededFuture();
    }

    private void accept(NetSocket socket, NetClient client) {
        // A reset is how most connections of a port scan end.
        socket.pause().exceptionHandler(failure -> logger.debug("fleet_connection_reset", failure));
        if (isAdmitted(socket)) {
            pipe(socket, client);
            return;
        }
        if (held.size() >= MAX_HELD) {
            refuse(held.keySet().iterator().next());
        }
        held.put(socket, clock.nanos());
        socket.closeHandler(closed -> refuse(socket));
    }

    /** It does not wait for the lookup, so that a hung name server holds no connection for longer. */
    private Future<?> review(NetClient client) {
        long now = clock.nanos();
        if (lookup.isComplete() && (!held.isEmpty() || now - nextLookupNanos >= 0)) {
            nextLookupNanos = now + IDLE_REFRESH.toNanos();
            lookup = vertx.executeBlocking(() -> {
                        admission.refresh();
                        return null;
                    })
                    .onSuccess(refreshed -> admitKnown(client));
        }
        admitKnown(client);
        Map.copyOf(held).forEach((socket, since) -> {
            if (now - since >= HOLD.toNanos()) {
                refuse(socket);
            }
        });
        return Future.succeededFuture();
    }

    private void admitKnown(NetClient client) {
        for (NetSocket socket : List.copyOf(held.keySet())) {
            if (isAdmitted(socket)) {
                held.remove(socket);
                pipe(socket, client);
            }
        }
    }

    private boolean isAdmitted(NetSocket socket) {
        InetAddress address = NetUtil.createInetAddressFromIpAddressString(
                socket.remoteAddress().hostAddress());
        return address != null && admission.admits(address);
    }

    /** Beyond the limit, the newest connection is refused, because the oldest is likely to be a live peer's. */
    private void pipe(NetSocket socket, NetClient client) {
        String address = socket.remoteAddress().hostAddress();
        if (piped.getOrDefault(address, 0) >= MAX_PER_ADDRESS) {
            close(socket, "find out why that address keeps " + MAX_PER_ADDRESS + " connections open");
            return;
        }
        piped.merge(address, 1, Integer::sum);
        var unused = client.connect(SocketAddress.inetSocketAddress(target))
                .compose(hazelcast -> Future.any(socket.pipeTo(hazelcast), hazelcast.pipeTo(socket))
                        .eventually(hazelcast::close))
                .andThen(ended -> piped.computeIfPresent(address, (same, count) -> count == 1 ? null : count - 1))
                .eventually(socket::close);
    }

    private void refuse(NetSocket socket) {
        if (held.remove(socket) != null) {
            close(socket, "if that is an agent or a subscriber, add its address to fleet.allow");
        }
    }

    private void close(NetSocket socket, String remedy) {
        var unused = socket.close();
        refused++;
        if (clock.nanos() - nextLogNanos >= 0) {
            logger.atWarn()
                    .addKeyValue("address", socket.remoteAddress().hostAddress())
                    .addKeyValue("count", refused)
                    .addKeyValue("remedy", remedy)
                    .log("fleet_connection_refused");
            nextLogNanos = clock.nanos() + LOG_INTERVAL.toNanos();
            refused = 0;
        }
    }
}
