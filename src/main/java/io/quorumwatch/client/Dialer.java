package io.quorumwatch.client;

import io.netty.util.NetUtil;
import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.internal.VertxInternals;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.net.SocketAddress;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Connects to a host at whichever of its addresses works, because a client of Vert.x tries only the first. If none does, the failure is that
 * of the first, which a missing route for another address family must not hide. It only opens connections, so no request is ever repeated.
 */
public final class Dialer {

    private static final int MAX_ADDRESSES = 8;

    /** How long a connection may take before the next address is tried beside it. */
    private static final Duration HEAD_START = Duration.ofSeconds(1);

    private static final Duration FORMER_ADDRESS_TIMEOUT = Duration.ofMillis(500);

    /** The failures that another address may not have. */
    private static final Set<ScrapeFailure> OF_ADDRESS =
            EnumSet.of(ScrapeFailure.REFUSED, ScrapeFailure.TIMEOUT, ScrapeFailure.UNREACHABLE);

    private final Vertx vertx;
    private final Duration connectTimeout;
    private final HostsFile hostsFile;

    /** The names whose cached addresses may be out of date: from a failed connection until the cache has a working answer. */
    private final Set<String> suspect = ConcurrentHashMap.newKeySet();

    /** One entry for each lookup that a connection waits for. */
    private final Queue<String> resolving = new ConcurrentLinkedQueue<>();

    /** The address at which each name last accepted a connection. */
    private final Map<String, String> lastWorking = new ConcurrentHashMap<>();

    /** How often a race to each name has moved on to its next address. */
    private final Map<String, Integer> turns = new ConcurrentHashMap<>();

    /** {@code connectTimeout} is that of the caller's client. A race that takes longer ends as soon as its first attempt has failed. */
    public Dialer(Vertx vertx, Duration connectTimeout) {
        this.vertx = vertx;
        this.connectTimeout = connectTimeout;
        hostsFile = new HostsFile(vertx);
    }

    /**
     * Returns the first connection that opens, and closes any other. Each time one has failed or has waited for a second, the next address
     * is tried beside it. Call it on a context.
     */
    public <C> Future<C> race(
            SocketAddress server, Function<SocketAddress, Future<C>> open, Function<C, Future<?>> close) {
        if (isAddress(server.host())) {
            return open.apply(server);
        }
        int turn = turns.getOrDefault(server.host(), 0);
        Supplier<Future<List<InetAddress>>> addresses =
                () -> alternatives(server.host(), VertxInternals.resolveAll(vertx, server.host()));
        Future<C> first = turn == 0
                ? open.apply(server)
                : addresses
                        .get()
                        .compose(all -> open.apply(
                                all.isEmpty()
                                        ? server
                                        : named(server, from(turn, all).next())));
        Race<C> race = new Race<>(VertxInternals.contextPromise(vertx), new ArrayList<>(), close);
        var unused = race.enter(first)
                .recover(slow -> addresses
                        .get()
                        .compose(all ->
                                race.enterAll(from(turn + 1, all), address -> open.apply(named(server, address)))))
                .transform(allStarted -> Future.join(race.attempts()))
                .timeout(connectTimeout.toMillis(), TimeUnit.MILLISECONDS)
                .onFailure(anyFailed -> first.onFailure(race.winner()::tryFail));
        return race.winner().future();
    }

    /**
     * Runs an attempt that {@linkplain #race connects} to this host. If it fails in a way that another server might not, the next one begins
     * with the next address, because a server that accepts connections and hangs wins every race. Concurrent failures count once.
     */
    public <T> Future<T> attempt(String host, Supplier<Future<T>> attempt, Predicate<Throwable> ofServer) {
        int turn = turns.getOrDefault(host, 0);
        return attempt.get().andThen(ended -> {
            if (ended.failed() && ofServer.test(ended.cause())) {
                turns.merge(host, turn + 1, Math::max);
            }
        });
    }

    /** Returns all addresses, beginning with the one whose turn it is. In turn 0, the client probably takes the first by itself. */
    private static Iterator<InetAddress> from(int turn, List<InetAddress> addresses) {
        List<InetAddress> rotated = new ArrayList<>(addresses);
        Collections.rotate(rotated, -turn);
        return rotated.iterator();
    }

    /** TLS verifies the name that the address carries. */
    private static SocketAddress named(SocketAddress server, InetAddress address) {
        try {
            return SocketAddress.inetSocketAddress(new InetSocketAddress(
                    InetAddress.getByAddress(server.host(), address.getAddress()), server.port()));
        } catch (UnknownHostException impossible) {
            throw new IllegalStateException("an address has an invalid length", impossible);
        }
    }

    private record Race<C>(Promise<C> winner, List<Future<C>> attempts, Function<C, Future<?>> close) {

        /** Fails when it is time for the next attempt. */
        Future<Void> enter(Future<C> attempt) {
            attempts.add(attempt.andThen(ended -> {
                if (ended.succeeded() && !winner.tryComplete(ended.result())) {
                    var unused = close.apply(ended.result());
                }
            }));
            return attempt.timeout(HEAD_START.toMillis(), TimeUnit.MILLISECONDS).mapEmpty();
        }

        Future<Void> enterAll(Iterator<InetAddress> addresses, Function<InetAddress, Future<C>> open) {
            return winner.future().isComplete() || !addresses.hasNext()
                    ? Future.succeededFuture()
                    : enter(open.apply(addresses.next())).recover(slow -> enterAll(addresses, open));
        }
    }

    /** Tries one address at a time, and bypasses the DNS cache after a failure. For a caller that takes a refusal for a stopped member. */
    <C> Future<C> inTurn(SocketAddress server, Function<SocketAddress, Future<C>> open, Function<C, Future<?>> close) {
        String host = server.host();
        if (isAddress(host)) {
            return open.apply(server);
        }
        Function<String, Future<C>> openAt =
                address -> open.apply(SocketAddress.inetSocketAddress(server.port(), address));
        return resolveAndOpen(
                        host,
                        address -> openAt.apply(address.getHostAddress())
                                .onSuccess(connection -> lastWorking.put(host, address.getHostAddress())))
                .recover(failure -> checkFormerAddress(
                                host, failure, former -> openAt.apply(former).compose(close::apply))
                        .compose(Future::failedFuture));
    }

    /** Whether {@link #inTurn} is waiting for the address of this host. */
    boolean isResolving(String host) {
        return resolving.contains(host);
    }

    private <C> Future<C> resolveAndOpen(String host, Function<InetAddress, Future<C>> open) {
        if (!suspect.contains(host)) {
            return awaiting(host, VertxInternals.resolve(vertx, host))
                    .compose(open)
                    .recover(first -> openAny(host, open, first));
        }
        return awaiting(host, VertxInternals.resolveUncached(vertx, host))
                .compose(fresh -> open.apply(fresh.get(0).getAddress())
                        .onSuccess(connected -> trustCacheIfCurrent(host, fresh))
                        .recover(first -> openAny(host, open, first)));
    }

    private void trustCacheIfCurrent(String host, List<InetSocketAddress> fresh) {
        var unused = VertxInternals.resolveAll(vertx, host).onSuccess(cached -> {
            if (fresh.containsAll(cached)) {
                suspect.remove(host);
            }
        });
    }

    private <T> Future<T> awaiting(String host, Future<T> lookup) {
        resolving.add(host);
        return lookup.andThen(ended -> resolving.remove(host));
    }

    private <C> Future<C> openAny(String host, Function<InetAddress, Future<C>> open, Throwable first) {
        suspect.add(host);
        if (!OF_ADDRESS.contains(Failure.classify(first).reason())) {
            return Future.failedFuture(first);
        }
        return alternatives(host, VertxInternals.resolveUncached(vertx, host))
                .compose(all -> {
                    Future<C> connected = Future.failedFuture(first);
                    for (InetAddress each : all) {
                        connected = connected.recover(failed -> open.apply(each));
                    }
                    return connected;
                })
                .recover(last -> Future.failedFuture(first));
    }

    /** A name that has left a working address for a dead one proves nothing about the member. Nothing is sent to the former address. */
    private Future<Throwable> checkFormerAddress(
            String host, Throwable failure, Function<String, Future<?>> openAndClose) {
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
                        : openAndClose.apply(former).map(moved))
                .onFailure(gone -> lastWorking.remove(host, former))
                .timeout(FORMER_ADDRESS_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .otherwise(failure);
    }

    /** Returns the resolver's addresses, and those that it leaves out of the hosts file. Empty if there is no more than one. */
    private Future<List<InetAddress>> alternatives(String host, Future<List<InetSocketAddress>> lookup) {
        return lookup.compose(resolved -> hostsFile
                        .addresses(host)
                        .map(listed -> Stream.concat(
                                        resolved.stream().map(InetSocketAddress::getAddress), listed.stream())
                                .distinct()
                                .limit(MAX_ADDRESSES)
                                .toList()))
                .map(addresses -> addresses.size() > 1 ? addresses : List.of());
    }

    private static boolean isAddress(String host) {
        return NetUtil.isValidIpV4Address(host) || NetUtil.isValidIpV6Address(host);
    }
}
