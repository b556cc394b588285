package io.quorumwatch.profile.etcd;

import io.quorumwatch.bus.MemberStatus.Connection;
import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.source.scrape.probe.ProbeResult;
import org.jspecify.annotations.Nullable;

/**
 * Tells a wrong {@code grpc-port} from an outage. As with a client check, a closed or filtered port is a set-up problem until it has
 * worked. The port is the same for all members, so one of them is proof enough.
 */
final class GrpcPort {

    /** 0 if probes use HTTP. */
    private final int port;

    private boolean hasWorked;

    GrpcPort(int port) {
        this.port = port;
    }

    void observe(@Nullable ProbeResult probe) {
        hasWorked |= probe != null && probe.connection().failure() == null;
    }

    /** Whether this failed connection says nothing about the member's other clients. */
    boolean isMisconfigured(@Nullable Connection connection) {
        RequestFailure failure = earlyFailure(connection);
        return failure != null
                && failure.kind() != RequestFailure.Kind.TIMEOUT
                && (failure.tls() == null || !failure.tls().affectsEveryClient());
    }

    /** The first sentence is the problem, and the rest is the fix. Null if there is none. */
    @Nullable
    String problem(@Nullable Connection connection) {
        RequestFailure failure = earlyFailure(connection);
        return failure == null
                ? null
                : "gRPC port " + port + " has never responded ("
                        + failure.reason().text(failure.detail())
                        + "), so voters and alarms may be missed. Check the parameter grpc-port, the firewall, and that tls has "
                        + "etcd's CA and a client certificate.";
    }

    private @Nullable RequestFailure earlyFailure(@Nullable Connection connection) {
        return port == 0 || hasWorked || connection == null ? null : connection.cause();
    }
}
