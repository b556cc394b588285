package io.quorumwatch.fleet.transport;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.BusMessage;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.Origin;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.FleetConfig;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.VerticleBase;
import io.vertx.core.eventbus.DeliveryContext;
import io.vertx.core.eventbus.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Serves subscribers on the bus that the agent is deployed on. It answers health requests and, if the host application has clustered that
 * bus, adds the {@link Origin} to the agent's messages.
 */
public final class SubscriberEndpoint extends VerticleBase {

    private final String agent;
    private final Supplier<HealthReport> health;
    private final Handler<DeliveryContext<Object>> interceptor = this::intercept;
    private volatile Map<String, String> origin = Map.of();

    /** Creates an endpoint. The health supplier is called from any thread. */
    public SubscriberEndpoint(AgentConfig config, Supplier<HealthReport> health) {
        FleetConfig fleet = config.fleet();
        this.agent = fleet == null ? config.agent().id() : fleet.name();
        this.health = health;
    }

    @Override
    public Future<?> start() {
        List<String> addresses = new ArrayList<>(List.of(Addresses.HEALTH_REQUEST, Addresses.healthRequest(agent)));
        if (vertx.isClustered()) {
            origin = Origin.headers(vertx, agent);
            vertx.eventBus().addOutboundInterceptor(interceptor);
            addresses.add(Addresses.HEALTH);
        }
        return Future.all(addresses.stream()
                .map(address -> vertx.eventBus().consumer(address, this::reply).completion())
                .toList());
    }

    @Override
    public Future<?> stop() {
        vertx.eventBus().removeOutboundInterceptor(interceptor);
        return Future.succeededFuture();
    }

    private void reply(Message<Object> request) {
        if (request.replyAddress() != null) {
            request.reply(health.get());
        }
    }

    private void intercept(DeliveryContext<Object> delivery) {
        Message<Object> message = delivery.message();
        if (message.replyAddress() != null && message.address().equals(Addresses.HEALTH)) {
            // A local request is for the local agent, but the clustered bus would choose any node.
            reply(message);
            return;
        }
        if (delivery.body() instanceof BusMessage && Origin.of(message) == null) {
            message.headers().addAll(origin);
        }
        delivery.next();
    }
}
