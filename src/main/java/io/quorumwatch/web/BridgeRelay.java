package io.quorumwatch.web;

import io.quorumwatch.bus.PrivateJson;
import io.quorumwatch.fleet.FleetView;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.LoopMonitor;
import io.quorumwatch.internal.time.PollLoop;
import io.quorumwatch.internal.time.Timers;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.handler.sockjs.BridgeEvent;
import io.vertx.ext.web.handler.sockjs.SockJSSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Gives WebSocket subscribers the verdicts, serving states and log events of clusters that other agents watch. It polls in batches, so subscribers cause
 * at most one outstanding request per agent. Messages bypass the local bus, where they would pass for this agent's own. Used on one context.
 */
final class BridgeRelay {

    static final Pattern RELAYED = Pattern.compile("quorumwatch\\.(?:verdict|members|event)\\.(.+)");

    private static final Duration INTERVAL = Duration.ofMillis(500);
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final Vertx vertx;
    private final FleetSources fleet;
    private final Predicate<SockJSSocket> writable;
    private final PollLoop loop;
    private final Map<String, Set<SockJSSocket>> subscribers = new HashMap<>();

    BridgeRelay(Vertx vertx, FleetSources fleet, Predicate<SockJSSocket> writable, AgentClock clock) {
        this.vertx = vertx;
        this.fleet = fleet;
        this.writable = writable;
        loop = new PollLoop(Timers.of(vertx), clock, INTERVAL, tick -> pollOwners());
    }

    /** Tracks a subscription change that the bridge has accepted. */
    void track(BridgeEvent event) {
        switch (event.type()) {
            case REGISTERED -> subscribe(event.socket(), EventBridge.addressOf(event));
            case UNREGISTER ->
                subscribers
                        .getOrDefault(EventBridge.addressOf(event), new HashSet<>())
                        .remove(event.socket());
            case SOCKET_CLOSED, SOCKET_ERROR -> subscribers.values().forEach(sockets -> sockets.remove(event.socket()));
            default -> {}
        }
    }

    private void subscribe(SockJSSocket socket, String address) {
        if (RELAYED.matcher(address).matches()) {
            if (subscribers.isEmpty()) {
                loop.start(Duration.ZERO, LoopMonitor.REST_PERIOD);
            }
            subscribers.computeIfAbsent(address, first -> new HashSet<>()).add(socket);
        }
    }

    private Future<?> pollOwners() {
        subscribers.values().removeIf(Set::isEmpty);
        if (subscribers.isEmpty()) {
            loop.stop();
        }
        Map<String, List<String>> byOwner = new HashMap<>();
        for (String address : subscribers.keySet()) {
            List<String> agents = fleet.watchers(RELAYED.matcher(address).replaceFirst("$1")).stream()
                    .map(FleetView.Watcher::agent)
                    .toList();
            if (!agents.isEmpty() && !agents.contains(fleet.transport().self())) {
                byOwner.computeIfAbsent(agents.get(0), owner -> new ArrayList<>())
                        .add(address);
            }
        }
        return Future.join(byOwner.entrySet().stream()
                        .map(owner -> poll(owner.getKey(), owner.getValue()))
                        .toList())
                .otherwiseEmpty();
    }

    /** After a failure subscribers are disconnected, so that they know that they may have missed messages. */
    private Future<?> poll(String owner, List<String> addresses) {
        return fleet.transport()
                .request(owner, BridgeFeeds.TOPIC, PrivateJson.toBuffer(addresses), TIMEOUT)
                .compose(batch -> vertx.executeBlocking(() -> PrivateJson.array(batch), false))
                .onSuccess(batch -> batch.forEach(envelope -> deliver((JsonObject) envelope)))
                .onFailure(failure ->
                        addresses.stream().flatMap(this::sockets).distinct().forEach(SockJSSocket::close));
    }

    private void deliver(JsonObject envelope) {
        Buffer frame = PrivateJson.toBuffer(envelope);
        sockets(envelope.getString("address")).filter(writable).forEach(socket -> {
            var unused = socket.write(frame);
        });
    }

    private Stream<SockJSSocket> sockets(String address) {
        return List.copyOf(subscribers.getOrDefault(address, Set.of())).stream();
    }
}
