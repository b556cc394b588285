package io.quorumwatch.wiring;

import io.quorumwatch.raft.RaftReplyHandler;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** Serves the handlers that the host gave to its agent, each at a local address. Used on the agent's context, so they end with the agent. */
public final class OwnRaftMembers {

    private static final String ADDRESS_PREFIX = "quorumwatch.raft-reply.";

    private final Map<String, MessageConsumer<Object>> consumers = new HashMap<>();
    private final Set<String> watched = new HashSet<>();

    /** Returns the settings of a cluster whose only member is the one that is served for this group. */
    public static JsonObject cluster(JsonObject group, String member) {
        if (!(group.getValue("name") instanceof String name) || group.containsKey("members")) {
            throw new IllegalArgumentException("a Raft group with a handler needs the key name, and takes no members");
        }
        JsonObject own = JsonObject.of("name", member, "metrics", "eventbus:" + ADDRESS_PREFIX + name);
        return JsonObject.of("profile", "raft", "members", JsonArray.of(own)).mergeIn(group.copy());
    }

    /** Has the handler ready for the first scrape. A group that is refused leaves the handler of the one that has its name in place. */
    public Future<Void> add(Context agent, String group, RaftReplyHandler handler, Supplier<Future<Void>> addition) {
        EventBus bus = agent.owner().eventBus();
        agent.runOnContext(
                now -> consumers.computeIfAbsent(group, absent -> handler.registerLocal(bus, ADDRESS_PREFIX + group)));
        return addition.get()
                .andThen(result -> agent.runOnContext(now -> {
                    if (result.succeeded()) {
                        serve(bus, group, handler);
                    } else if (!watched.contains(group)) {
                        remove(group);
                    }
                }));
    }

    public void serve(EventBus bus, String group, RaftReplyHandler handler) {
        MessageConsumer<Object> consumer = handler.registerLocal(bus, ADDRESS_PREFIX + group);
        remove(group);
        consumers.put(group, consumer);
        watched.add(group);
    }

    public void remove(String group) {
        watched.remove(group);
        MessageConsumer<Object> consumer = consumers.remove(group);
        if (consumer != null) {
            var unused = consumer.unregister();
        }
    }
}
