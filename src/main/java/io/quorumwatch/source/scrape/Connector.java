package io.quorumwatch.source.scrape;

import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.client.AccessFiles;
import io.quorumwatch.client.Dialer;
import io.quorumwatch.client.Endpoint;
import io.quorumwatch.client.OwnCertificates;
import io.quorumwatch.client.Requests;
import io.quorumwatch.client.TlsPortGuard;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.ClusterOptions;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.discovery.DiscoverConfig;
import io.quorumwatch.source.check.Checker;
import io.quorumwatch.source.check.GrpcCall;
import io.quorumwatch.source.check.HttpSession;
import io.quorumwatch.source.scrape.probe.ProbePlan;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientConnection;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.SocketAddress;
import java.net.ConnectException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Opens connections to the members of one cluster. There is no pool: each member owns its one connection, because the pool of Vert.x
 * would queue looks without bound, and would keep to itself when an idle connection closes, which is the best news we get.
 *
 * <p>Clusters with the same timeout and TLS files share one HTTP client, so the owner of a connection must close it.
 */
final class Connector {

    /**
     * One read takes in most of a real page at once. The kernel holds this much for a connection only while it is not read, and the
     * buffer that it is read into goes back to the pool at once.
     */
    private static final int RECEIVE_BYTES = 128 * 1024;

    /** Proxies add cookies and policies to an answer; the 8 kB that Vert.x allows by default are not enough for all of them. */
    private static final int LARGEST_HEAD = 64 * 1024;

    /**
     * The pool that we do not use needs no cleaning. It must not be switched off with 0, though: a client of Vert.x 5.0.12 without a
     * cleaner cancels the timer number 0 when it is closed, which is the first timer that anybody has set.
     */
    private static final int NEVER_CLEANS = Integer.MAX_VALUE;

    /** Prometheus's text first: both formats are read, and it is the cheaper one for most members to write. */
    private static final String ACCEPT =
            "text/plain;version=0.0.4,application/openmetrics-text;version=1.0.0;q=0.5,*/*;q=0.1";

    private static final String JSON = "application/json";

    /** A connection, the request that is sent on it for every look, and where the bodies of its answers can be read. */
    record Opened(HttpClientConnection connection, RequestOptions request, BodyTap bodies) {

        /** The request that asks this; the one for a page when null. */
        RequestOptions request(@Nullable String question) {
            return question == null
                    ? request
                    : new RequestOptions(request)
                            .setMethod(HttpMethod.POST)
                            .putHeader(HttpHeaders.ACCEPT, JSON)
                            .putHeader(HttpHeaders.CONTENT_TYPE, JSON);
        }
    }

    private final Vertx vertx;
    final AccessFiles access;
    final OwnCertificates ownCertificates;
    final Requests requests;
    final TlsPortGuard tlsPorts;

    /** The hosts and ports that have asked for a password that is sent only on demand. */
    private final Set<String> passwordDemands;

    private final Duration timeout;
    private final ScrapeSettings settings;
    private final String accept;
    private final Compression compression;
    private final String clientName;

    /** Created on first use, because most clusters need none. */
    private @Nullable Requests grpc;

    /**
     * @param timeout the deadline of a look; no attempt to connect goes on for longer
     */
    Connector(Vertx vertx, Duration timeout, ScrapeSettings settings, ClusterConfig cluster) {
        this.clientName = "quorumwatch " + timeout + tlsFiles(cluster);
        this.vertx = vertx;
        this.timeout = timeout;
        this.settings = settings;
        this.accept = ACCEPT;
        this.compression = new Compression(cluster.parameters().compression());
        this.access = new AccessFiles(vertx.fileSystem(), timeout);
        this.ownCertificates = new OwnCertificates(vertx, access);
        HttpClientAgent client = vertx.createHttpClient(
                new HttpClientOptions()
                        .setShared(true)
                        .setName(clientName)
                        .setProtocolVersion(HttpVersion.HTTP_1_1)
                        .setConnectTimeout((int) timeout.toMillis())
                        .setReceiveBufferSize(RECEIVE_BYTES)
                        .setMaxChunkSize(RECEIVE_BYTES)
                        .setMaxHeaderSize(LARGEST_HEAD)
                        .setMetricsName("scrape"),
                new PoolOptions().setCleanerPeriod(NEVER_CLEANS));
        this.requests = new Requests(client, access, new Dialer(vertx, timeout));
        this.tlsPorts = new TlsPortGuard(vertx, requests, timeout, requests::connectInTurn);
        this.passwordDemands = ConcurrentHashMap.newKeySet();
    }

    private Connector(Connector shared, String accept) {
        this.vertx = shared.vertx;
        this.timeout = shared.timeout;
        this.settings = shared.settings;
        this.accept = accept;
        this.compression = shared.compression;
        this.clientName = shared.clientName;
        this.access = shared.access;
        this.ownCertificates = shared.ownCertificates;
        this.requests = shared.requests;
        this.tlsPorts = shared.tlsPorts;
        this.passwordDemands = shared.passwordDemands;
    }

    /** A client caches only 256 TLS contexts, so clusters that each have their own certificates must not share one. */
    private static List<String> tlsFiles(ClusterConfig cluster) {
        return Stream.of(
                        cluster.members().stream().map(MemberConfig::access),
                        Stream.ofNullable(cluster.discover()).map(DiscoverConfig::access),
                        Stream.ofNullable(cluster.options().writeCheck()).map(ClusterOptions.WriteCheck::access))
                .flatMap(Function.identity())
                .filter(MemberConfig.Access::speaksTls)
                .map(access -> access.caFile() + " " + access.identity())
                .distinct()
                .sorted()
                .toList();
    }

    /** A view whose requests accept JSON. It is closed with this connector. */
    Connector acceptingJson() {
        return new Connector(this, JSON);
    }

    boolean isResolving(String host) {
        return requests.isResolving(host) || (grpc != null && grpc.isResolving(host));
    }

    /** Replaces a failure that the agent's own resolver, key or certificate explains. The future never fails. */
    Future<RequestFailure> explain(RequestFailure failure, Endpoint endpoint, Instant now) {
        if (failure.reason() == ScrapeFailure.TIMEOUT && isResolving(endpoint.host())) {
            return Future.succeededFuture(
                    RequestFailure.of(RequestFailure.Kind.DNS, "the name was not resolved in time"));
        }
        return endpoint.tls()
                ? ownCertificates.explain(failure, endpoint.access(), now)
                : Future.succeededFuture(failure);
    }

    /** Records a 401. Returns whether the endpoint gets its password only on demand, as it does from now on. */
    boolean onUnauthorized(Endpoint endpoint) {
        boolean onDemand = hasPasswordOnDemand(endpoint);
        if (onDemand) {
            passwordDemands.add(endpoint.authority());
        }
        return onDemand;
    }

    private static boolean hasPasswordOnDemand(Endpoint endpoint) {
        return !endpoint.tls()
                && endpoint.access().basicUser() != null
                && endpoint.access().client().passwordOnDemand();
    }

    /** Connects for scrapes. {@code onPortTested} runs if the connection first had to wait for the {@link TlsPortGuard}. */
    Future<Opened> open(Endpoint endpoint, Runnable onPortTested) {
        return open(endpoint, defaults(), onPortTested).map(opened -> {
            SocketAddress peer = opened.connection().remoteAddress();
            String encoding = compression.acceptedEncoding(endpoint, peer == null ? null : peer.hostAddress());
            opened.request().putHeader(HttpHeaders.ACCEPT_ENCODING, encoding);
            return opened;
        });
    }

    /** Connects for a probe or a check, which is a client and not a scraper. */
    Future<HttpSession.Connection> openForSession(Endpoint endpoint) {
        return open(endpoint, sessionDefaults(), () -> {})
                .map(opened -> new HttpSession.Connection(opened.connection(), opened.request(), null));
    }

    /** Like {@link #openForSession}, for the gRPC API on the endpoint's host. */
    Future<HttpSession.Connection> openForGrpc(Endpoint endpoint, ProbePlan.Grpc api) {
        if (endpoint.host().isEmpty()) {
            return noAddress();
        }
        Requests calls = grpc();
        Endpoint target = RequestTargets.of(api, endpoint);
        return calls.prepare(target, sessionDefaults())
                .map(GrpcCall::options)
                .compose(options -> calls.connectInTurn(target, options).map(connection -> {
                    Requests.preventResumption(connection.sslSession());
                    return new HttpSession.Connection(connection, options, api.transcoder());
                }));
    }

    private Requests grpc() {
        if (grpc == null) {
            grpc = new Requests(
                    vertx.createHttpClient(
                            GrpcCall.clientOptions().setShared(true).setName(clientName + " grpc")),
                    access,
                    new Dialer(vertx, Checker.CONNECT_TIMEOUT));
        }
        return grpc;
    }

    private RequestOptions sessionDefaults() {
        return new RequestOptions().putHeader(HttpHeaders.USER_AGENT, settings.userAgent());
    }

    /** A pod without an address proves as much as a refusal does. */
    private static <T> Future<T> noAddress() {
        return Future.failedFuture(new ConnectException("the pod has no address"));
    }

    private Future<Opened> open(Endpoint endpoint, RequestOptions defaults, Runnable onPortTested) {
        if (endpoint.host().isEmpty()) {
            return noAddress();
        }
        Future<Void> plain = tlsPorts.check(endpoint);
        return (plain.isComplete() ? plain : plain.onSuccess(tested -> onPortTested.run()))
                .compose(tested -> requests.prepare(endpoint, defaults))
                .compose(request -> {
                    if (hasPasswordOnDemand(endpoint) && !passwordDemands.contains(endpoint.authority())) {
                        request.removeHeader(HttpHeaders.AUTHORIZATION);
                    }
                    return requests.connectInTurn(endpoint, request).map(connection -> opened(connection, request));
                });
    }

    private static Opened opened(HttpClientConnection connection, RequestOptions request) {
        // Whatever happens, it closes the connection and reaches the running look too. What is returned is the
        // connection itself; the one that we have only passes requests on to it.
        HttpConnection itself = connection.exceptionHandler(ignored -> {});
        TcpKeepAlive.enable(itself);
        TlsSessions.manage(itself);
        RequestOptions scrape = new RequestOptions().setURI(request.getURI()).setHeaders(request.getHeaders());
        return new Opened(connection, scrape, BodyTap.of(itself));
    }

    /** Releases the shared clients. */
    Future<Void> close() {
        return grpc == null
                ? requests.client().close()
                : Future.join(requests.client().close(), grpc.client().close()).mapEmpty();
    }

    private RequestOptions defaults() {
        MultiMap headers = HttpHeaders.headers()
                .set(HttpHeaders.ACCEPT, accept)
                .set(HttpHeaders.USER_AGENT, settings.userAgent())
                .set("X-Prometheus-Scrape-Timeout-Seconds", Double.toString(timeout.toMillis() / 1000.0));
        return new RequestOptions().setMethod(HttpMethod.GET).setHeaders(headers);
    }
}
