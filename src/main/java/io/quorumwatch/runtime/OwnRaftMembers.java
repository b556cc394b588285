package io.quorumwatch.runtime;

import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.EventBusAddress;
import io.quorumwatch.raft.RaftReplyHandler;
import io.vertx.core.Future;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.Map;

/** Serves the handlers that the host gave to its agent, each at a local address. Used on the agent's context, so they end with the agent. */
public final class OwnRaftMembers {

    private static final String ADDRESS_PREFIX = "quorumwatch.raft-reply.";

    private final Map<String, MessageConsumer<Object>> consumers = new HashMap<>();
    private final Map<String, RaftReplyHandler> handlers = new HashMap<>();

    /** Returns the settings of a cluster whose only member is the one that is served for this group. */
    public static JsonObject cluster(JsonObject group, String member) {
        if (!(group.getValue("name") instanceof String name) || group.containsKey("members")) {
            throw new IllegalArgumentException("a Raft group with a handler needs the key name, and takes no members");
        }
        JsonObject own = JsonObject.of("name", member, "metrics", "eventbus:" + ADDRESS_PREFIX + name);
        return JsonObject.of("profile", "raft", "members", JsonArray.of(own)).mergeIn(group.copy());
    }

    /** Whether the cluster was made by {@link #cluster}. */
    static boolean needsHandler(ClusterConfig cluster) {
        return cluster.members().stream().map(EventBusAddress::of).anyMatch((ADDRESS_PREFIX + cluster.name())::equals);
    }

    /** Takes the handlers of the options, before the start. */
    void keep(Map<String, RaftReplyHandler> given) {
        handlers.putAll(given);
    }

    /** Call on each attempt to deploy, because Vert.x closes the consumers of one that fails. */
    Future<Void> start(EventBus bus, AgentConfig config) {
        require(config, "deploy new Agent(options) with the options to which you added the group");
        consumers.clear();
        Map.copyOf(handlers).forEach((group, handler) -> serve(bus, group, handler));
        return Future.succeededFuture();
    }

    void checkReload(AgentConfig next) {
        require(next, "add the group with Agent.addRaftGroup first, or reload without it");
    }

    private void require(AgentConfig config, String remedy) {
        for (ClusterConfig cluster : config.clusters()) {
            if (lacksHandler(cluster)) {
                throw new IllegalArgumentException("the agent has no handler for the Raft group " + cluster.name()
                        + ", and a configuration cannot carry one; " + remedy);
            }
        }
    }

    /** Leaves out the groups that were removed while this configuration was being applied. */
    AgentConfig withoutRemoved(AgentConfig config) {
        return config.withClusters(config.clusters().stream()
                .filter(cluster -> !lacksHandler(cluster))
                .toList());
    }

    private boolean lacksHandler(ClusterConfig cluster) {
        return needsHandler(cluster) && !handlers.containsKey(cluster.name());
    }

    void serve(EventBus bus, String group, RaftReplyHandler handler) {
        MessageConsumer<Object> consumer = handler.registerLocal(bus, ADDRESS_PREFIX + group);
        unregister(group);
        consumers.put(group, consumer);
        handlers.put(group, handler);
    }

    /** Forgets the handler now, and serves it until the group is no longer scraped. */
    Future<Void> remove(String group, Future<Void> removal) {
        handlers.remove(group);
        return removal.andThen(ended -> {
            if (!handlers.containsKey(group)) {
                unregister(group);
            }
        });
    }

    private void unregister(String group) {
        MessageConsumer<Object> consumer = consumers.remove(group);
        if (consumer != null) {
            var unused = consumer.unregister();
        }
    }
}
