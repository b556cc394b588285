package io.quorumwatch.web;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.BusMessage;
import io.quorumwatch.bus.JsonForm;
import io.quorumwatch.bus.Origin;
import io.quorumwatch.bus.PrivateJson;
import io.quorumwatch.health.HealthSnapshot;
import io.quorumwatch.internal.time.AgentClock;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.bridge.PermittedOptions;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.sockjs.BridgeEvent;
import io.vertx.ext.web.handler.sockjs.SockJSBridgeOptions;
import io.vertx.ext.web.handler.sockjs.SockJSHandler;
import io.vertx.ext.web.handler.sockjs.SockJSHandlerOptions;
import io.vertx.ext.web.handler.sockjs.SockJSSocket;
import java.time.Duration;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Lets subscribers elsewhere hear the public addresses of the event bus, in the JSON form of the records, and lets them send nothing.
 *
 * <p>Only WebSocket, plain or inside SockJS: the other transports of SockJS take request bodies and let other origins read. A
 * subscriber that falls behind is disconnected: it can then see that it has missed something, and comes back to a fresh start.
 * Used from one event loop.
 */
final class EventBridge implements RouteSet {

    static final String PATH = "/eventbus/*";

    /** No longer than the bridge takes addresses. */
    private static final Pattern PUBLIC =
            Pattern.compile("quorumwatch\\.(health|incident|(reading|members|verdict|event)\\..{1,180})");
    /** SockJS serves more: a page that loads a script from elsewhere, for transports that are off here. */
    private static final Pattern SERVED = Pattern.compile("/eventbus/(info|websocket|[^/.]+/[^/.]+/websocket)");

    private static final String INFO = "/eventbus/info";

    private static final int ADDRESSES_EACH = 4096;
    /** The bridge asks its clients to say that they are there; who is gone is found by the pings of {@link WebFace} instead. */
    private static final Duration NEVER = Duration.ofDays(365);

    private final Vertx vertx;
    private final OpenSockets sockets;
    private final HealthSnapshot health;
    private final Subscriptions subscriptions;
    private final @Nullable BridgeRelay relay;
    private @Nullable Object lastBody;
    private @Nullable JsonObject lastJson;

    EventBridge(Vertx vertx, WebLimits limits, OpenSockets sockets, WebSources sources, AgentClock clock) {
        health = sources.health();
        this.vertx = vertx;
        this.sockets = sockets;
        subscriptions = new Subscriptions(limits);
        FleetSources fleet = sources.fleet();
        relay = fleet == null ? null : new BridgeRelay(vertx, fleet, this::writable, clock);
    }

    @Override
    public void mount(Router router) {
        SockJSHandlerOptions options = new SockJSHandlerOptions().setInsertJSESSIONID(false);
        Set.of("EVENT_SOURCE", "HTML_FILE", "JSON_P", "XHR").forEach(options::addDisabledTransport);
        SockJSBridgeOptions bridge = new SockJSBridgeOptions()
                .setPingTimeout(NEVER.toMillis())
                .setMaxHandlersPerSocket(ADDRESSES_EACH)
                .addOutboundPermitted(new PermittedOptions().setAddressRegex(PUBLIC.pattern()));
        router.route(PATH).handler(new SameOrigin()).handler(EventBridge::onlyWhatIsServed);
        router.route(PATH).subRouter(SockJSHandler.create(vertx, options).bridge(bridge, this::decide));
    }

    private static void onlyWhatIsServed(RoutingContext request) {
        HttpMethod method = request.request().method();
        boolean readable = request.normalizedPath().equals(INFO);
        if (!SERVED.matcher(request.normalizedPath()).matches()) {
            request.fail(404);
        } else if (method == HttpMethod.GET) {
            request.next();
        } else if (readable && method == HttpMethod.HEAD) {
            sayWhatInfoIs(request.response());
        } else {
            Answer.methodNotAllowed(readable ? "GET, HEAD" : "GET").to(request.request());
        }
    }

    /** SockJS answers only GET; its body is another one each time, so no length is told. */
    private static void sayWhatInfoIs(HttpServerResponse response) {
        Answer.guard(response);
        response.putHeader(HttpHeaders.CONTENT_TYPE, "application/json; charset=UTF-8")
                .end();
    }

    private void decide(BridgeEvent event) {
        if (relay != null) {
            relay.track(event);
        }
        event.tryComplete(allowed(event));
    }

    private boolean allowed(BridgeEvent event) {
        return switch (event.type()) {
            case SOCKET_CREATED -> admit(event.socket());
            case SOCKET_CLOSED, SOCKET_ERROR -> {
                subscriptions.leave(event.socket());
                yield true;
            }
            case REGISTER -> {
                String address = addressOf(event);
                // The bridge itself refuses what is not public, and nothing is kept of it.
                yield !PUBLIC.matcher(address).matches() || subscriptions.begin(event.socket(), address);
            }
            case REGISTERED -> {
                if (addressOf(event).equals(Addresses.HEALTH)) {
                    sendCurrentHealth(event);
                }
                yield true;
            }
            case UNREGISTER -> {
                subscriptions.end(event.socket(), addressOf(event));
                yield true;
            }
            case RECEIVE -> translated(event, event.getRawMessage());
            default -> true;
        };
    }

    private boolean admit(SockJSSocket subscriber) {
        boolean admitted = subscriptions.come(subscriber);
        OpenSocket socket = socketOf(subscriber);
        if (!admitted && socket != null) {
            socket.refuse("too many subscribers");
        }
        return admitted;
    }

    private @Nullable OpenSocket socketOf(SockJSSocket subscriber) {
        return sockets.of(subscriber.routingContext().request().connection());
    }

    /** Reports are published only on change, so a new subscriber would otherwise have to wait for one. */
    private void sendCurrentHealth(BridgeEvent event) {
        JsonObject envelope = JsonObject.of("type", "rec", "address", Addresses.HEALTH, "body", health.report());
        if (translated(event, envelope)) {
            var unused = event.socket().write(PrivateJson.toBuffer(envelope));
        }
    }

    static String addressOf(BridgeEvent event) {
        String address = event.getRawMessage().getString("address");
        return address == null ? "" : address;
    }

    /** The bus carries records, the bridge can write only JSON: the message is put into its JSON form on its way out. */
    private boolean translated(BridgeEvent event, JsonObject envelope) {
        if (Origin.isRemote(vertx, envelope)) {
            return false;
        }
        Object body = envelope.getValue("body");
        if (body instanceof BusMessage message) {
            envelope.put("body", json(message));
        } else if (!(body instanceof JsonObject && addressOf(event).startsWith(Addresses.members("")))) {
            return false;
        }
        return writable(event.socket());
    }

    /** Disconnects the subscriber if it is too far behind. */
    private boolean writable(SockJSSocket subscriber) {
        OpenSocket socket = socketOf(subscriber);
        if (socket == null) {
            return false;
        }
        if (socket.isBehind()) {
            socket.cutOff();
            return false;
        }
        return true;
    }

    /** All subscribers of an address are served one after the other, so remembering one body is enough to make its JSON once. */
    private JsonObject json(BusMessage body) {
        if (body != lastBody || lastJson == null) {
            lastBody = body;
            lastJson = new JsonObject(JsonForm.of(body));
        }
        return lastJson;
    }
}
