package io.quorumwatch.source.scrape;

import io.netty.util.NetUtil;
import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.client.Failure;
import io.quorumwatch.client.HostAddresses;
import io.quorumwatch.internal.VertxInternals;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientConnection;
import io.vertx.core.http.HttpConnectOptions;
import io.vertx.core.net.SocketAddress;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;

/**
 * Connects to a host by whichever of its addresses leads there, as browsers do: a client of Vert.x tries the first one alone. Of a host
 * that cannot be reached by any, the failure of the first is told, which a missing route for another kind of address must not hide.
 */
final class MemberAddresses {

    /** What may be so of one address and not of another. */
    private static final Set<ScrapeFailure> NO_WAY =
            EnumSet.of(ScrapeFailure.REFUSED, ScrapeFailure.TIMEOUT, ScrapeFailure.UNREACHABLE);

    private static final long FORMER_TIMEOUT_MILLIS = 500;

    private final Vertx vertx;
    private final HttpClientAgent client;
    private final HostAddresses addresses;

    /** The names whose cached addresses may be out of date: from a failed connection until the cache has a working answer. */
    private final Set<String> suspect = ConcurrentHashMap.newKeySet();

    /** One entry for each lookup that a connection waits for. */
    private final Queue<String> resolving = new ConcurrentLinkedQueue<>();

    /** The address at which each name last accepted a connection. */
    private final Map<String, String> lastWorking = new ConcurrentHashMap<>();

    MemberAddresses(Vertx vertx, HttpClientAgent client) {
        this.vertx = vertx;
        this.client = client;
        addresses = new HostAddresses(vertx);
    }

    /** Connects to the server of these options. */
    Future<HttpClientConnection> connect(HttpConnectOptions options, String host, int port) {
        if (NetUtil.isValidIpV4Address(host) || NetUtil.isValidIpV6Address(host)) {
            return client.connect(options);
        }
        return resolveAndConnect(options, host, port)
                .onSuccess(connection -> Optional.ofNullable(connection.remoteAddress())
                        .map(SocketAddress::hostAddress)
                        .ifPresent(address -> lastWorking.put(host, address)))
                .recover(failure ->
                        checkFormerAddress(options, host, port, failure).compose(Future::failedFuture));
    }

    /** A name that has left a working address for a dead one proves nothing about the member. Nothing is sent to the former address. */
    private Future<Throwable> checkFormerAddress(HttpConnectOptions options, String host, int port, Throwable failure) {
        String former = lastWorking.get(host);
        if (former == null || Failure.classify(failure).kind() != RequestFailure.Kind.REFUSED) {
            return Future.succeededFuture(failure);
        }
        Throwable moved = new Failure(RequestFailure.of(
                RequestFailure.Kind.DNS,
                "the name resolves to an address that refuses connections, while its former address " + former
                        + " accepts them"));
        return VertxInternals.resolveUncached(vertx, host)
                .compose(current -> current.stream()
                                .anyMatch(
                                        each -> former.equals(each.getAddress().getHostAddress()))
                        ? Future.succeededFuture(failure)
                        : client.connect(new HttpConnectOptions(options)
                                        .setServer(SocketAddress.inetSocketAddress(port, former)))
                                .compose(HttpClientConnection::close)
                                .map(moved))
                .onFailure(gone -> lastWorking.remove(host, former))
                .timeout(FORMER_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                .otherwise(failure);
    }

    private Future<HttpClientConnection> resolveAndConnect(HttpConnectOptions options, String host, int port) {
        if (!suspect.contains(host)) {
            return awaiting(host, VertxInternals.resolve(vertx, host))
                    .compose(address -> connect(options, port, new InetSocketAddress(address, port)))
                    .recover(first -> others(options, host, port, first));
        }
        return awaiting(host, VertxInternals.resolveUncached(vertx, host))
                .compose(fresh -> connect(options, port, fresh.get(0))
                        .onSuccess(connected -> VertxInternals.resolveAll(vertx, host)
                                .onSuccess(cached ->
                                        suspect.removeIf(name -> name.equals(host) && fresh.containsAll(cached))))
                        .recover(first -> others(options, host, port, first)));
    }

    boolean isResolving(String host) {
        return resolving.contains(host);
    }

    private <T> Future<T> awaiting(String host, Future<T> lookup) {
        resolving.add(host);
        return lookup.andThen(ended -> resolving.remove(host));
    }

    private Future<HttpClientConnection> others(HttpConnectOptions options, String host, int port, Throwable first) {
        suspect.add(host);
        if (!NO_WAY.contains(Failure.classify(first).reason())) {
            return Future.failedFuture(first);
        }
        return VertxInternals.resolveUncached(vertx, host)
                .compose(resolved -> addresses.alternatives(host, resolved))
                .compose(all -> tryAll(options, port, all, first))
                .recover(last -> Future.failedFuture(first));
    }

    private Future<HttpClientConnection> connect(HttpConnectOptions options, int port, InetSocketAddress address) {
        SocketAddress server =
                SocketAddress.inetSocketAddress(port, address.getAddress().getHostAddress());
        return client.connect(new HttpConnectOptions(options).setServer(server));
    }

    private Future<HttpClientConnection> tryAll(
            HttpConnectOptions options, int port, List<InetAddress> all, Throwable first) {
        Future<HttpClientConnection> connected = Future.failedFuture(first);
        for (InetAddress each : all) {
            connected = connected.recover(failed -> connect(options, port, new InetSocketAddress(each, port)));
        }
        return connected;
    }
}
