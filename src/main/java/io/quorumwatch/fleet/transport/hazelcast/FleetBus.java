package io.quorumwatch.fleet.transport.hazelcast;

import io.quorumwatch.config.FleetConfig;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.net.InetAddress;

/** Connects an application to a fleet's event bus as a subscriber. It requires {@code io.vertx:vertx-hazelcast}. */
public final class FleetBus {

    private FleetBus() {}

    /**
     * Starts a clustered Vert.x instance with the agents' network settings and message codecs. It is assigned no clusters. If no peer is
     * reachable, it starts alone and joins them later. Close the instance to leave.
     *
     * @param config the subscriber's own endpoints, the peers and TLS; name and replicas are ignored
     */
    public static Future<Vertx> join(FleetConfig config) {
        return FleetNode.join(config, FleetNode.Role.SUBSCRIBER, InetAddress::getAllByName)
                .map(FleetNode::vertx);
    }
}
