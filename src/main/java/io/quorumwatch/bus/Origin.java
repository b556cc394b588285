package io.quorumwatch.bus;

import io.vertx.core.Vertx;
import io.vertx.core.eventbus.Message;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Identifies the agent that sent a message on a clustered event bus. */
public final class Origin {

    /** The header with the agent's name: {@code fleet.name} in a fleet, otherwise {@code agent.id}. */
    public static final String HEADER = "quorumwatch-origin";

    /** Identifies the Vert.x instance, because agents on one host have the same default id. */
    private static final String INSTANCE = "quorumwatch-instance";

    private Origin() {}

    /** Returns the sending agent's name, or null on a bus that is not clustered. */
    public static @Nullable String of(Message<?> message) {
        return message.headers().get(HEADER);
    }

    /** Returns the headers for messages of an agent on this Vert.x instance. */
    public static Map<String, String> headers(Vertx vertx, String agent) {
        return Map.of(HEADER, agent, INSTANCE, instanceId(vertx));
    }

    /** Returns whether a bridge envelope holds a message from an agent on another Vert.x instance. */
    public static boolean isRemote(Vertx vertx, JsonObject envelope) {
        JsonObject headers = envelope.getJsonObject("headers");
        return headers != null
                && headers.containsKey(INSTANCE)
                && !instanceId(vertx).equals(headers.getValue(INSTANCE));
    }

    private static String instanceId(Vertx vertx) {
        return vertx.sharedData()
                .<String, String>getLocalMap(INSTANCE)
                .computeIfAbsent("id", key -> UUID.randomUUID().toString());
    }
}
