package io.quorumwatch.source.check;

import io.quorumwatch.bus.ClientCheck.Kind;
import io.quorumwatch.client.Endpoint;
import io.quorumwatch.config.Parameters;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.ClientSSLOptions;
import java.time.Duration;

/**
 * What one run of a check may use.
 *
 * @param hasOwnCredentials whether the endpoint has the credentials of {@code write-check} instead of the member's
 */
record CheckRun(
        Checker.Shared shared, Kind kind, String member, Endpoint endpoint, boolean hasOwnCredentials, Runner.Run run) {

    Vertx vertx() {
        return shared.vertx();
    }

    Parameters parameters() {
        return shared.cluster().parameters();
    }

    Duration timeout() {
        return Checker.TIMEOUT;
    }

    Future<String> password() {
        return shared.files().password(endpoint.access());
    }

    Future<ClientSSLOptions> tls() {
        return shared.files().tls(endpoint.access());
    }

    /** Registers the closing of a connection. It runs at once if the run is over. */
    void onEnd(Runnable close) {
        run.onEnd(close);
    }
}
