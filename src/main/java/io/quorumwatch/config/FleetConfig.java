package io.quorumwatch.config;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The {@code fleet} section.
 *
 * @param name this agent's name, unique in the fleet
 * @param membership the Hazelcast endpoint
 * @param eventBus the endpoint of the clustered event bus, which carries all fleet state
 * @param peers the membership addresses of the agents; a DNS name stands for all of its addresses
 * @param replicas the number of agents that watch each cluster
 * @param tls mutual TLS for the event bus, or null for plaintext
 * @param insecurePlaintext whether plaintext is allowed on addresses other than loopback
 * @param size the number of agents, of which a restart reservation needs a majority; 0 to count the peers
 */
public record FleetConfig(
        String name,
        Endpoint membership,
        Endpoint eventBus,
        List<ListenAddress> peers,
        int replicas,
        @Nullable Tls tls,
        boolean insecurePlaintext,
        int size) {

    public static final int DEFAULT_REPLICAS = 2;

    public FleetConfig(
            String name,
            Endpoint membership,
            Endpoint eventBus,
            List<ListenAddress> peers,
            int replicas,
            @Nullable Tls tls,
            boolean insecurePlaintext) {
        this(name, membership, eventBus, peers, replicas, tls, insecurePlaintext, 0);
    }

    /** Validates the TLS requirement, so that it also applies to configurations built in code. */
    public FleetConfig {
        peers = List.copyOf(peers);
        if (replicas < 1) {
            throw new IllegalArgumentException("fleet.replicas must be at least 1");
        }
        if (tls == null && !insecurePlaintext && !isLoopback(membership, eventBus, peers)) {
            throw new IllegalArgumentException(
                    "fleet.tls is required unless all fleet addresses are loopback addresses");
        }
    }

    /** The settings that a reload cannot change. */
    static @Nullable FleetConfig fixed(@Nullable FleetConfig of) {
        return of == null
                ? null
                : new FleetConfig(
                        of.name, of.membership, of.eventBus, of.peers, of.replicas, of.tls, of.insecurePlaintext);
    }

    static boolean isLoopback(Endpoint membership, Endpoint eventBus, List<ListenAddress> peers) {
        return membership.isLoopback()
                && eventBus.isLoopback()
                && peers.stream().allMatch(FleetAddresses::isLoopback);
    }

    /**
     * A server socket.
     *
     * @param listen the address to bind
     * @param advertise the address that peers connect to; a wildcard host stands for the address of this machine's host name
     */
    public record Endpoint(ListenAddress listen, ListenAddress advertise) {

        /** Creates an endpoint that peers reach directly. */
        public Endpoint(ListenAddress listen) {
            this(listen, listen);
        }

        private boolean isLoopback() {
            return FleetAddresses.isLoopback(listen) && FleetAddresses.isLoopback(advertise);
        }

        @Override
        public String toString() {
            return listen.equals(advertise) ? listen.toString() : listen + " (advertised as " + advertise + ")";
        }
    }

    /**
     * PEM files for mutual TLS.
     *
     * @param caFile the fleet's CA; every certificate that it has issued is accepted
     * @param certFile this agent's certificate, used as both server and client
     * @param keyFile the certificate's private key
     */
    public record Tls(Path caFile, Path certFile, Path keyFile) {}
}
