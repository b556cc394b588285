package io.quorumwatch.web;

import io.quorumwatch.config.Names;
import io.quorumwatch.config.access.UrlHost;
import io.quorumwatch.maintenance.MaintenanceException;
import io.quorumwatch.state.host.HostMatch;
import io.quorumwatch.state.host.Hosts;
import io.quorumwatch.state.host.Placement;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.SocketAddress;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The host that a request names, and what the caller says about it.
 *
 * @param name as the caller wrote it
 * @param names that name and the aliases, normalized
 * @param clusters the only clusters that the caller expects there; empty if it does not say
 * @param isAgentHost whether one of the names is the address at which the request reached this agent
 */
record HostQuery(String name, Set<String> names, Set<String> clusters, boolean isAgentHost) {

    private static final int MAX_NAMES = 64;

    /** Throws a {@link MaintenanceException} if the request is invalid. */
    static HostQuery of(RoutingContext request) {
        String name = request.pathParam("host");
        List<String> given =
                Stream.concat(Stream.of(name), values(request, "alias")).toList();
        if (given.size() > MAX_NAMES || !given.stream().allMatch(HostQuery::isName)) {
            throw invalid("invalid host or alias", "give at most " + MAX_NAMES + " host names or IP addresses");
        }
        Set<String> clusters = values(request, "clusters").collect(Collectors.toCollection(TreeSet::new));
        if (!clusters.stream().allMatch(Names::isName)) {
            throw invalid(
                    "invalid parameter clusters", "give the names of the host's clusters, such as clusters=kv,orders");
        }
        Set<String> names = given.stream().map(Placement::normalize).collect(Collectors.toSet());
        if (names.stream().anyMatch(Placement::isLoopback) && !isLocal(request.request())) {
            throw invalid(
                    "a loopback address names the agent's machine, and this request comes from another",
                    "name the host as other machines reach it");
        }
        String own = address(request.request().localAddress());
        return new HostQuery(name, names, clusters, !Placement.isLoopback(own) && names.contains(own));
    }

    /** The members on this agent's loopback run where it does. */
    HostMatch findIn(Hosts hosts) {
        Stream<String> loopback = hosts.placements().stream()
                .flatMap(each -> Stream.ofNullable(each.address()))
                .filter(address -> isAgentHost && Placement.isLoopback(address));
        return hosts.find(Stream.concat(names.stream(), loopback).toList());
    }

    /** The names under which the host may have been reserved. */
    Set<String> namesWith(HostMatch match, HostDirectory directory) {
        return Stream.concat(names.stream(), match.names().stream())
                .map(directory::reservedName)
                .collect(Collectors.toSet());
    }

    private static boolean isName(String text) {
        return Names.isName(text) || UrlHost.isHostName(Placement.normalize(text));
    }

    private static Stream<String> values(RoutingContext request, String parameter) {
        return request.queryParam(parameter).stream().flatMap(value -> Stream.of(value.split(",", -1)));
    }

    /** A proxy on the agent's machine makes every caller look local, unless it says that it forwards. */
    private static boolean isLocal(HttpServerRequest request) {
        String caller = address(request.remoteAddress());
        boolean forwarded =
                request.headers().contains("Forwarded") || request.headers().contains("X-Forwarded-For");
        return !forwarded && (Placement.isLoopback(caller) || caller.equals(address(request.localAddress())));
    }

    private static String address(@Nullable SocketAddress socket) {
        return Placement.normalize(socket == null || socket.hostAddress() == null ? "localhost" : socket.hostAddress());
    }

    private static MaintenanceException invalid(String error, String remedy) {
        return new MaintenanceException(MaintenanceException.Kind.INVALID, error, remedy);
    }
}
