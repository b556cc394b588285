package io.quorumwatch.fleet.transport.hazelcast;

import io.quorumwatch.config.FleetConfig;
import io.quorumwatch.config.ListenAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;

/** The socket addresses of a configured endpoint. */
record ResolvedEndpoint(InetSocketAddress listen, InetSocketAddress advertise) {

    /** Resolves the endpoint and checks that it can be bound, because the libraries' errors do not name the address. Blocks. */
    static ResolvedEndpoint of(FleetConfig.Endpoint endpoint) throws IOException {
        try (ServerSocket probe = new ServerSocket()) {
            InetSocketAddress listen = new InetSocketAddress(
                    resolve(endpoint.listen()), endpoint.listen().port());
            probe.bind(listen);
            InetAddress advertised = resolve(endpoint.advertise());
            if (advertised.isAnyLocalAddress()) {
                advertised = InetAddress.getLocalHost();
                if (advertised.isLoopbackAddress()) {
                    throw new IOException("the host name resolves to a loopback address; set fleet.advertise");
                }
            }
            return new ResolvedEndpoint(
                    listen,
                    new InetSocketAddress(advertised, endpoint.advertise().port()));
        } catch (IOException e) {
            throw new IOException("cannot listen on " + endpoint + ": " + e.getMessage(), e);
        }
    }

    private static InetAddress resolve(ListenAddress address) throws UnknownHostException {
        return InetAddress.getAllByName(address.host())[0];
    }

    String listenHost() {
        return listen.getAddress().getHostAddress();
    }

    String advertisedHost() {
        return advertise.getAddress().getHostAddress();
    }
}
