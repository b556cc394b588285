package io.quorumwatch.web;

import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.maintenance.HostReservations;
import io.quorumwatch.maintenance.MaintenanceException;
import io.quorumwatch.maintenance.ReservationRequest;
import io.quorumwatch.maintenance.Reservations;
import io.quorumwatch.state.host.Host;
import io.quorumwatch.state.host.HostMatch;
import io.quorumwatch.state.host.Hosts;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** {@code /api/v1/hosts}: what runs on each host, whether it may restart, and its reservation. Only a yes has a status of 2xx. */
final class HostRoutes implements RouteSet {

    private static final String HOST = "/api/v1/hosts/:host";
    private static final String RESERVATION = HOST + "/reservation";

    /** Longer than the check and the fleet's confirmation take, and shorter than the command line waits. */
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private final ClusterDirectory clusters;
    private final HostDirectory directory;
    private final HostAdvisor advisor;
    private final Reservations reservations;
    private final WriteRequests writes;
    private final AgentClock clock;

    HostRoutes(Vertx vertx, WebSources sources, AgentClock clock) {
        this.clock = clock;
        clusters = new ClusterDirectory(sources);
        directory = new HostDirectory(sources);
        advisor = new HostAdvisor(vertx, sources, clock);
        reservations = sources.maintenance().reservations();
        writes = new WriteRequests(
                sources.maintenance(),
                clock,
                TIMEOUT,
                "{\"for\": \"30m\", \"holder\": \"patching\"}",
                "repeat the request with the same holder");
    }

    @Override
    public void mount(Router router) {
        read(router, "/api/v1/hosts", this::list);
        read(router, HOST, this::show);
        read(router, HOST + "/safe-to-restart", request -> advise(request, null));
        writes.postReservation(
                router,
                RESERVATION,
                (request, body) -> whenReady(() -> advise(request, ReservationRequest.parse(body))));
        writes.postReservation(
                router, RESERVATION + "/renew", (request, body) -> whenReady(() -> renew(request, body)));
        writes.deleteReservation(router, RESERVATION, request -> whenReady(() -> release(request)));
    }

    private void read(Router router, String path, Function<RoutingContext, Future<Answer>> handler) {
        RouteSet.read(router, path, request -> Answer.whenThere(whenReady(() -> handler.apply(request)), request));
    }

    /** Until it has joined its fleet, an agent knows neither all clusters nor all reservations. */
    private Future<Answer> whenReady(Supplier<Future<Answer>> handler) {
        if (clusters.isIncomplete()) {
            return Future.succeededFuture(Answer.refusal(
                    503,
                    "the agent is starting or has not joined its fleet, so it may not know all members",
                    "try again in a few seconds"));
        }
        return Future.succeededFuture()
                .compose(ready -> handler.get())
                .recover(failure -> failure instanceof MaintenanceException known
                        ? Future.succeededFuture(WriteRequests.refusal(known))
                        : Future.failedFuture(failure));
    }

    private Future<Answer> list(RoutingContext request) {
        boolean pretty = Answer.pretty(request);
        boolean onlyLost = request.queryParams().contains("lost");
        return ApiWorker.of(request.vertx()).build(() -> {
            JsonObject list = json().list(directory.survey());
            if (onlyLost) {
                list.put(
                        "hosts",
                        list.getJsonArray("hosts").stream()
                                .filter(host -> ((JsonObject) host).getValue("lost") != null)
                                .toList());
            }
            return Answer.json(200, list.getMap(), pretty);
        });
    }

    private Future<Answer> show(RoutingContext request) {
        HostQuery query = HostQuery.of(request);
        boolean pretty = Answer.pretty(request);
        return ApiWorker.of(request.vertx()).build(() -> {
            Hosts hosts = directory.survey().hosts();
            HostMatch match = query.findIn(hosts);
            boolean declared = match.members().stream().anyMatch(member -> member.declared() != null);
            JsonObject host = json().host(
                            new Host(query.name(), declared, match.names(), match.members()),
                            query.namesWith(match, directory),
                            directory.lost(hosts));
            if (match.members().isEmpty() && host.getValue("reservation") == null) {
                throw HostScope.noMember(query);
            }
            return Answer.json(200, host.getMap(), pretty);
        });
    }

    private Future<Answer> advise(RoutingContext request, @Nullable ReservationRequest wanted) {
        int approved = wanted == null ? 200 : 201;
        return advisor.advise(HostQuery.of(request), wanted)
                .map(advice -> Answer.json(
                        advice.getBoolean("safe") ? approved : 409, advice.getMap(), Answer.pretty(request)));
    }

    private Future<Answer> renew(RoutingContext request, JsonObject body) {
        ReservationRequest wanted = ReservationRequest.parse(body);
        HostQuery query = HostQuery.of(request);
        Set<String> names = names(query);
        return reservations
                .hosts()
                .renew(names, wanted.holder(), wanted.length())
                .map(renewed ->
                        ok(request, JsonObject.of("host", query.name(), "reservation", json().reservation(names))));
    }

    private Future<Answer> release(RoutingContext request) {
        HostQuery query = HostQuery.of(request);
        String holder = request.queryParams().get("holder");
        boolean force = "true".equals(request.queryParams().get("force"));
        if (holder == null ? !force : (force || holder.isBlank())) {
            return Future.succeededFuture(Answer.refusal(
                    400,
                    "either holder or force is required",
                    "use ?holder=NAME, or ?force=true to end the reservation of any holder"));
        }
        HostReservations hosts = reservations.hosts();
        return (holder == null ? hosts.end(names(query)) : hosts.release(names(query), holder))
                .map(result -> ok(
                        request,
                        JsonObject.of(
                                "host",
                                query.name(),
                                "released",
                                result.any(),
                                "unconfirmed_agents",
                                result.unconfirmedAgents())));
    }

    private Set<String> names(HostQuery query) {
        return query.namesWith(query.findIn(directory.survey().hosts()), directory);
    }

    private HostJson json() {
        Instant now = clock.wall();
        return new HostJson(directory, reservations.active(now), now);
    }

    private static Answer ok(RoutingContext request, JsonObject body) {
        return Answer.json(200, body.getMap(), Answer.pretty(request));
    }
}
