package io.quorumwatch.source.scrape;

import io.quorumwatch.client.AccessFiles;
import io.quorumwatch.client.Endpoint;
import io.quorumwatch.client.Requests;
import io.quorumwatch.source.check.Checker;
import io.quorumwatch.source.check.GrpcCall;
import io.quorumwatch.source.check.HttpSession;
import io.quorumwatch.source.check.Transcoder;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientConnection;
import io.vertx.core.http.RequestOptions;
import java.time.Duration;

/** Opens the HTTP/2 connections of probes and checks that use gRPC. */
final class GrpcConnector {

    /** Shorter than the deadline of a run, which distinguishes a filtered port from a server that hangs. */
    private static final Duration CONNECT_TIMEOUT = Checker.TIMEOUT.minusMillis(500);

    private final Requests requests;
    private final MemberAddresses addresses;

    GrpcConnector(Vertx vertx, AccessFiles files, String clientName) {
        HttpClientAgent client = vertx.createHttpClient(GrpcCall.clientOptions()
                .setShared(true)
                .setName(clientName + " grpc")
                .setConnectTimeout((int) CONNECT_TIMEOUT.toMillis()));
        requests = new Requests(client, files);
        addresses = new MemberAddresses(vertx, client);
    }

    Future<HttpSession.Connection> open(Endpoint endpoint, RequestOptions defaults, Transcoder transcoder) {
        return requests.prepare(endpoint, defaults).map(GrpcCall::options).compose(options -> {
            // A proxy resolves the member's name itself.
            Future<HttpClientConnection> connected = endpoint.access().client().proxy() == null
                    ? addresses.connect(options, endpoint.host(), endpoint.port())
                    : requests.connect(endpoint, options);
            return connected.map(connection -> {
                Requests.preventResumption(connection.sslSession());
                return new HttpSession.Connection(connection, options, transcoder);
            });
        });
    }

    boolean isResolving(String host) {
        return addresses.isResolving(host);
    }

    Future<Void> close() {
        return requests.client().close();
    }
}
