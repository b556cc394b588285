package io.quorumwatch.client;

import io.quorumwatch.internal.VertxInternals;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds the addresses at which to try a host, because a client of Vert.x tries only the first. */
public final class HostAddresses {

    private static final int MAX_ADDRESSES = 8;

    /** How long a connection may take before the next address is tried beside it. */
    private static final Duration HEAD_START = Duration.ofSeconds(1);

    private final Vertx vertx;
    private final HostsFile hostsFile;

    public HostAddresses(Vertx vertx) {
        this.vertx = vertx;
        hostsFile = new HostsFile(vertx);
    }

    /** Returns the resolver's addresses, and those that it leaves out of the hosts file. Empty if there is no more than one. */
    public Future<List<InetAddress>> alternatives(String host, List<InetSocketAddress> resolved) {
        return hostsFile
                .ipv6Addresses(host)
                .map(listed -> Stream.concat(resolved.stream().map(InetSocketAddress::getAddress), listed.stream())
                        .distinct()
                        .limit(MAX_ADDRESSES)
                        .toList())
                .map(addresses -> addresses.size() > 1 ? addresses : List.of());
    }

    /**
     * Returns the first connection that opens, and closes any other. Each time one has failed or has waited for a second, the next address
     * is tried beside it. If none opens, the failure is that of {@code first}. Call it on a context.
     *
     * @param first the client's own attempt
     */
    public <T> Future<T> firstToOpen(
            String host, Future<T> first, Function<InetAddress, Future<T>> connect, Function<T, Future<?>> close) {
        Race<T> race = new Race<>(VertxInternals.contextPromise(vertx), new ArrayList<>(), connect, close);
        var unused = race.enter(first)
                .recover(slow -> VertxInternals.resolveAll(vertx, host)
                        .compose(resolved -> alternatives(host, resolved))
                        .compose(addresses -> race.enterAll(firstLast(addresses).iterator())))
                .transform(allStarted -> Future.join(race.attempts()))
                .onFailure(anyFailed -> first.onFailure(race.winner()::tryFail));
        return race.winner().future();
    }

    /** The client has probably taken the first. */
    private static List<InetAddress> firstLast(List<InetAddress> addresses) {
        List<InetAddress> rotated = new ArrayList<>(addresses);
        Collections.rotate(rotated, -1);
        return rotated;
    }

    private record Race<T>(
            Promise<T> winner,
            List<Future<T>> attempts,
            Function<InetAddress, Future<T>> connect,
            Function<T, Future<?>> close) {

        /** Fails when it is time for the next attempt. */
        Future<Void> enter(Future<T> attempt) {
            attempts.add(attempt.andThen(ended -> {
                if (ended.succeeded() && !winner.tryComplete(ended.result())) {
                    var unused = close.apply(ended.result());
                }
            }));
            return attempt.timeout(HEAD_START.toMillis(), TimeUnit.MILLISECONDS).mapEmpty();
        }

        Future<Void> enterAll(Iterator<InetAddress> addresses) {
            return winner.future().isComplete() || !addresses.hasNext()
                    ? Future.succeededFuture()
                    : enter(connect.apply(addresses.next())).recover(slow -> enterAll(addresses));
        }
    }
}
