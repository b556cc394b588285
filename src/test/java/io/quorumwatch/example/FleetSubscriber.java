package io.quorumwatch.example;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.BusCodec;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.Origin;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.config.FleetConfig;
import io.quorumwatch.config.FleetConfig.Endpoint;
import io.quorumwatch.config.ListenAddress;
import io.quorumwatch.fleet.transport.hazelcast.FleetBus;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.Message;
import java.util.List;
import java.util.function.Consumer;

/** Follows a cluster from another JVM on the agents' clustered event bus. */
public final class FleetSubscriber extends VerticleBase {

    private final String cluster;
    private final Consumer<String> out;

    public FleetSubscriber(String cluster, Consumer<String> out) {
        this.cluster = cluster;
        this.out = out;
    }

    /** Joins a fleet with this JVM's own two addresses. */
    public static Future<Vertx> join(
            ListenAddress membership, ListenAddress eventBus, List<ListenAddress> peers, FleetConfig.Tls tls) {
        var config =
                new FleetConfig("subscriber", new Endpoint(membership), new Endpoint(eventBus), peers, 1, tls, false);
        return FleetBus.join(config);
    }

    @Override
    public Future<?> start() {
        EventBus bus = vertx.eventBus();
        BusCodec.registerAll(bus);
        var health = bus.<HealthReport>consumer(
                Addresses.HEALTH,
                message -> print(message, "health " + message.body().status().word()));
        var incidents = bus.<Incident>consumer(
                Addresses.INCIDENT,
                message -> print(message, "incident " + message.body().id()));
        var verdicts = bus.<Verdict>consumer(
                Addresses.verdict(cluster),
                message -> print(
                        message,
                        message.body().state().word() + " " + message.body().condition()));
        return Future.all(health.completion(), incidents.completion(), verdicts.completion());
    }

    /** Requests the current health from any agent. */
    public Future<Message<HealthReport>> currentHealth() {
        return vertx.eventBus().request(Addresses.HEALTH_REQUEST, null, new DeliveryOptions().setSendTimeout(5_000));
    }

    private void print(Message<?> message, String text) {
        out.accept(Origin.of(message) + ": " + text);
    }
}
