package io.quorumwatch.fleet.transport.hazelcast;

import com.hazelcast.config.ListenerConfig;
import io.quorumwatch.bus.BusCodec;
import io.quorumwatch.config.FleetConfig;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A clustered Vert.x instance that is a member of the fleet. */
record FleetNode(Vertx vertx, FleetClusterManager manager, PeerDiscovery discovery, JoinListener listener) {

    /** Whether clusters are assigned to a node. */
    enum Role {
        AGENT,
        SUBSCRIBER
    }

    /** Joins the peers, or starts alone and merges with them later. The future completes on an arbitrary thread. */
    static Future<FleetNode> join(FleetConfig config, Role role, PeerDiscovery.Resolver resolver) {
        return join(config, role, resolver, new KnownHosts(config.peers(), resolver), new JoinListener());
    }

    static Future<FleetNode> join(
            FleetConfig config, Role role, PeerDiscovery.Resolver resolver, KnownHosts known, JoinListener listener) {
        Promise<FleetNode> joined = Promise.promise();
        // Not a worker thread: a Vert.x instance must not be created on another one's context.
        new Thread(
                        () -> start(config, role, resolver, known, listener)
                                .recover(failure ->
                                        listener.closeGate().transform(closed -> Future.failedFuture(failure)))
                                .onComplete(joined),
                        "quorumwatch-fleet-join")
                .start();
        return joined.future();
    }

    private static Future<FleetNode> start(
            FleetConfig config, Role role, PeerDiscovery.Resolver resolver, KnownHosts known, JoinListener listener) {
        try {
            ResolvedEndpoint membership = ResolvedEndpoint.of(config.membership());
            ResolvedEndpoint eventBus = ResolvedEndpoint.of(config.eventBus());
            PeerDiscovery discovery = new PeerDiscovery(config.peers(), membership.advertise(), resolver);
            if (role == Role.AGENT) {
                GatedPort gate = GatedPort.open(membership.listen(), known);
                listener.opened(gate);
                membership = new ResolvedEndpoint(gate.inner(), membership.advertise());
            }
            FleetClusterManager manager = new FleetClusterManager(
                    HazelcastSettings.create(membership, discovery).addListenerConfig(new ListenerConfig(listener)));
            VertxOptions options = new VertxOptions().setEventBusOptions(eventBusOptions(eventBus, config.tls()));
            if (role == Role.AGENT) {
                manager.advertiseAgent(eventBus);
                options.setEventLoopPoolSize(1).setWorkerPoolSize(4);
                options.getFileSystemOptions().setFileCachingEnabled(false).setClassPathResolvingEnabled(false);
            }
            return Vertx.builder()
                    .with(options)
                    .withClusterManager(manager)
                    .buildClustered()
                    .recover(failure -> Future.failedFuture(listener.explain(failure)))
                    .map(vertx -> {
                        BusCodec.registerAll(vertx.eventBus()
                                .serializableChecker(type -> false)
                                .clusterSerializableChecker(type -> false));
                        return new FleetNode(vertx, manager, discovery, listener);
                    });
        } catch (LinkageError e) {
            return Future.failedFuture("a fleet requires com.hazelcast:hazelcast 5.7 or later: " + e);
        } catch (IOException | RuntimeException e) {
            return Future.failedFuture(e);
        }
    }

    private static EventBusOptions eventBusOptions(ResolvedEndpoint endpoint, FleetConfig.@Nullable Tls tls) {
        EventBusOptions options = new EventBusOptions()
                .setHost(endpoint.listenHost())
                .setPort(endpoint.listen().getPort())
                .setClusterPublicHost(endpoint.advertisedHost())
                .setClusterPublicPort(endpoint.advertise().getPort())
                .setConnectTimeout(3_000)
                // These close the connection to a frozen node, which releases the messages queued for it.
                .setClusterPingInterval(2_000)
                .setClusterPingReplyInterval(5_000)
                .setReadIdleTimeout(15);
        if (tls == null) {
            return options;
        }
        return options.setSsl(true)
                // Unlike other Vert.x clients, the event bus trusts every server by default.
                .setTrustAll(false)
                .setClientAuth(ClientAuth.REQUIRED)
                .setTrustOptions(new PemTrustOptions().addCertPath(tls.caFile().toString()))
                .setKeyCertOptions(new PemKeyCertOptions()
                        .setCertPath(tls.certFile().toString())
                        .setKeyPath(tls.keyFile().toString()));
    }

    /** Leaves the fleet. A graceful exit needs the other members, so Hazelcast is terminated if that takes too long. */
    Future<Void> close() {
        CompletableFuture<Void> closed = vertx.close().toCompletionStage().toCompletableFuture();
        return Future.fromCompletionStage(closed.orTimeout(3, TimeUnit.SECONDS)
                        .whenCompleteAsync((done, failure) -> manager.getHazelcastInstance()
                                .getLifecycleService()
                                .terminate()))
                .transform(left -> listener.closeGate())
                .otherwiseEmpty();
    }
}
