package io.quorumwatch.web;

import io.quorumwatch.bus.BusMessage;
import io.quorumwatch.bus.JsonForm;
import io.quorumwatch.bus.PrivateJson;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.Alarm;
import io.quorumwatch.internal.time.Timers;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Buffers local bus messages for the WebSocket subscribers of other agents, for as long as their {@link BridgeRelay} polls. Used on one context. */
final class BridgeFeeds {

    static final String TOPIC = "http.bridge";

    private static final Duration LEASE = Duration.ofSeconds(5);
    private static final int MAX_BUFFERED = 8192;

    private final Vertx vertx;
    private final AgentClock clock;
    private final Map<String, Feed> feeds = new HashMap<>();

    BridgeFeeds(Vertx vertx, AgentClock clock) {
        this.vertx = vertx;
        this.clock = clock;
    }

    /** Sets the agent's addresses, and returns the messages since its last poll. Fails if any were dropped. */
    Future<Buffer> poll(String agent, Buffer addresses) {
        Feed feed = feeds.computeIfAbsent(agent, Feed::new);
        feed.expiry.setIn(LEASE);
        feed.subscribe(PrivateJson.array(addresses).stream()
                .map(String::valueOf)
                .filter(BridgeRelay.RELAYED.asMatchPredicate())
                .collect(Collectors.toSet()));
        List<Message<Object>> batch = List.copyOf(feed.buffered);
        feed.buffered.clear();
        return batch.size() == MAX_BUFFERED
                ? Future.failedFuture("the subscriber is too far behind")
                : vertx.executeBlocking(
                        () -> PrivateJson.toBuffer(
                                batch.stream().map(BridgeFeeds::envelope).toList()),
                        false);
    }

    private static JsonObject envelope(Message<Object> message) {
        Object body = message.body() instanceof BusMessage typed ? JsonForm.of(typed) : message.body();
        return JsonObject.of("type", "rec", "address", message.address(), "body", body);
    }

    private final class Feed {

        final Map<String, MessageConsumer<Object>> consumers = new HashMap<>();
        final List<Message<Object>> buffered = new ArrayList<>();
        final Alarm expiry;

        Feed(String agent) {
            expiry = new Alarm(Timers.of(vertx), clock, () -> {
                subscribe(Set.of());
                feeds.remove(agent);
            });
        }

        void subscribe(Set<String> addresses) {
            consumers.forEach((address, consumer) -> {
                if (!addresses.contains(address)) {
                    var unused = consumer.unregister();
                }
            });
            consumers.keySet().retainAll(addresses);
            for (String address : addresses) {
                consumers.computeIfAbsent(address, added -> vertx.eventBus().localConsumer(added, this::buffer));
            }
        }

        private void buffer(Message<Object> message) {
            if (buffered.size() < MAX_BUFFERED) {
                buffered.add(message);
            }
        }
    }
}
