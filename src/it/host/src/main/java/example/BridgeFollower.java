package example;

import io.netty.util.internal.logging.InternalLoggerFactory;
import io.netty.util.internal.logging.JdkLoggerFactory;
import io.vertx.core.AbstractVerticle;
import io.vertx.core.Vertx;
import io.vertx.core.http.WebSocket;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.http.WebSocketClientOptions;
import io.vertx.core.http.WebSocketConnectOptions;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.function.Consumer;

/**
 * Follows one cluster of a separate agent over its WebSocket bridge. It needs only Vert.x 4.5 or newer. The arguments are the cluster's name
 * and, optionally, the agent's address.
 */
public final class BridgeFollower extends AbstractVerticle {

    private final String cluster;
    private final String agent;
    private final Consumer<String> output;
    private String last = "";

    public BridgeFollower(String cluster, String agent, Consumer<String> output) {
        this.cluster = cluster;
        this.agent = agent;
        this.output = output;
    }

    public static void main(String[] arguments) {
        // Only for running this file on its own: the agent's jar has Logback, which prints debug lines unless it is
        // configured.
        InternalLoggerFactory.setDefaultFactory(JdkLoggerFactory.INSTANCE);
        System.setProperty("vertx.logger-delegate-factory-class-name", "io.vertx.core.logging.JULLogDelegateFactory");

        String agent = arguments.length > 1 ? arguments[1] : "127.0.0.1:9745";
        var unused = Vertx.vertx().deployVerticle(new BridgeFollower(arguments[0], agent, System.out::println));
    }

    @Override
    public void start() {
        // The members' states arrive every 5 s, so a longer silence means that the agent hangs.
        connect(vertx.createWebSocketClient(new WebSocketClientOptions().setReadIdleTimeout(20)));
    }

    private void connect(WebSocketClient client) {
        var options = new WebSocketConnectOptions().setAbsoluteURI("ws://" + agent + "/eventbus/websocket");
        var unused = client.connect(options)
                .onSuccess(socket -> register(socket.closeHandler(closed -> reconnect(client))))
                .onFailure(error -> reconnect(client));
    }

    private void reconnect(WebSocketClient client) {
        report("is unknown: no agent");
        vertx.setTimer(1000, timer -> connect(client));
    }

    private void register(WebSocket socket) {
        socket.binaryMessageHandler(bytes -> {
            JsonObject message = bytes.toJsonObject();
            if ("quorumwatch.health".equals(message.getString("address"))) {
                report(state(message.getJsonObject("body").getJsonObject("components")));
            }
        });
        for (String address : List.of("quorumwatch.health", "quorumwatch.members." + cluster)) {
            var unused = socket.writeTextMessage(
                    JsonObject.of("type", "register", "address", address).encode());
        }
    }

    /** The report covers all clusters. One cluster is healthy if all its components are. */
    private String state(JsonObject components) {
        List<String> statuses = components.fieldNames().stream()
                .filter(name -> name.startsWith(cluster + "/"))
                .map(name -> components.getJsonObject(name).getString("status"))
                .toList();
        if (statuses.isEmpty()) {
            return "is unknown: not watched";
        }
        return List.of("ready", "affected").containsAll(statuses) ? "is healthy" : "is not healthy";
    }

    private void report(String state) {
        if (!state.equals(last)) {
            last = state;
            output.accept(cluster + " " + state);
        }
    }
}
