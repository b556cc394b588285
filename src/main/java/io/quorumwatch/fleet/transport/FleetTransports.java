package io.quorumwatch.fleet.transport;

import io.quorumwatch.config.FleetConfig;
import io.quorumwatch.fleet.transport.hazelcast.HazelcastTransport;
import io.quorumwatch.internal.time.AgentClock;

/** Creates the transport, after checking for its optional dependency. */
public final class FleetTransports {

    private FleetTransports() {}

    /**
     * Returns a transport that joins the fleet when it is deployed.
     *
     * @throws IllegalStateException if vertx-hazelcast is not on the class path
     */
    public static FleetTransport create(FleetConfig config, AgentClock clock) {
        try {
            Class.forName(
                    "io.vertx.spi.cluster.hazelcast.HazelcastClusterManager",
                    false,
                    FleetTransports.class.getClassLoader());
        } catch (ClassNotFoundException | NoClassDefFoundError e) {
            throw new IllegalStateException(
                    "fleet is configured, but Hazelcast is not on the class path; add the dependencies"
                            + " io.vertx:vertx-hazelcast and com.hazelcast:hazelcast 5.7 or later",
                    e);
        }
        return new HazelcastTransport(config, clock);
    }
}
