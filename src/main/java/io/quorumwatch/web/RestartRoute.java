package io.quorumwatch.web;

import io.quorumwatch.bus.PrivateJson;
import io.quorumwatch.health.ClusterSnapshot;
import io.quorumwatch.health.ClusterSnapshots;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.maintenance.MaintenanceException;
import io.quorumwatch.maintenance.ReservationRequest;
import io.quorumwatch.maintenance.Reservations;
import io.quorumwatch.restart.Reservation;
import io.quorumwatch.restart.RestartAdvice;
import io.quorumwatch.restart.RestartFacts;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/** Serves {@code safe-to-restart}: combines a member's {@link FreshAdvice} with the reservations. */
final class RestartRoute {

    /** The parameter of a forwarded reservation that holds the body of its request. */
    static final String RESERVE = "reserve";

    /** The parameter with which the guard requests {@link RestartFacts}, and their field in the response. */
    static final String FACTS = "guard";

    private final ClusterSnapshots snapshots;
    private final Reservations reservations;
    private final FreshAdvice fresh;
    private final MemberAdvice steps;

    RestartRoute(Vertx vertx, WebSources sources, AgentClock clock) {
        reservations = sources.maintenance().reservations();
        snapshots = sources.clusters();
        fresh = new FreshAdvice(vertx, sources, clock);
        steps = new MemberAdvice(sources);
    }

    Future<Answer> respond(ClusterRequest request) {
        return validated(
                request,
                (cluster, member) -> fresh.of(cluster, List.of(member))
                        .get(0)
                        .compose(
                                result -> respond(request, result),
                                // A reload may have removed the cluster or the member in the meantime.
                                failure -> validated(request, (stillThere, same) -> Future.failedFuture(failure))));
    }

    private Future<Answer> respond(ClusterRequest request, FreshAdvice.Result result) {
        ClusterSnapshot cluster = result.cluster();
        String member = result.member();
        Instant now = result.at();
        RestartAdvice advice = steps.withDependents(result.advice(), cluster.name(), member, now);
        if (request.part() == ClusterRequest.Part.RESERVATION && advice.safe()) {
            return reserve(request, cluster, member, advice, now);
        }
        Reservation held = reservations.active(cluster.name(), now).orElse(null);
        RestartAdvice shown = steps.withReservation(advice, member, held);
        Map<String, Object> json = ClusterJson.advice(cluster, member, shown, now);
        if (held != null) {
            json.put("reservation", held.fields());
        }
        if (request.query().contains(FACTS)) {
            json.put(FACTS, RestartAdvisor.encode(RestartFacts.of(cluster, advice, now)));
        }
        return Future.succeededFuture(Answer.json(200, json, request.pretty()));
    }

    private Future<Answer> reserve(
            ClusterRequest request, ClusterSnapshot cluster, String member, RestartAdvice advice, Instant now) {
        ReservationRequest wanted =
                ReservationRequest.parse(PrivateJson.object(request.query().get(RESERVE)));
        Instant until = now.plus(wanted.length()).truncatedTo(ChronoUnit.SECONDS);
        Reservation claim = wanted.untilRelease()
                ? Reservation.untilRelease(cluster.name(), member, wanted.holder(), now, until)
                : Reservation.of(cluster.state(), member, wanted.holder(), now, until);
        return reservations
                .reserve(claim, wanted.silence())
                .map(held -> {
                    boolean granted = held.equals(claim);
                    Map<String, Object> json =
                            ClusterJson.advice(cluster, member, granted ? advice : advice.refusedBy(held), now);
                    json.put("reservation", held.fields());
                    return Answer.json(granted ? 201 : 200, json, request.pretty());
                })
                .recover(failure -> failure instanceof MaintenanceException known
                        ? Future.succeededFuture(WriteRequests.refusal(known))
                        : Future.failedFuture(failure));
    }

    private Future<Answer> validated(
            ClusterRequest request, BiFunction<ClusterSnapshot, String, Future<Answer>> handler) {
        ClusterSnapshot cluster = snapshots.cluster(request.cluster());
        if (cluster == null) {
            return Future.succeededFuture(ClusterRoutes.unknownCluster());
        }
        List<String> members = request.query().getAll("member");
        if (members.size() != 1 || members.get(0).isEmpty()) {
            return Future.succeededFuture(Answer.refusal(
                    400,
                    "exactly one member parameter is required",
                    "use ?member=" + String.join("|", cluster.members().keySet())));
        }
        if (!cluster.members().containsKey(members.get(0))) {
            return Future.succeededFuture(Answer.unknown(
                    "member",
                    "the cluster's members are: "
                            + String.join(", ", cluster.members().keySet())));
        }
        return handler.apply(cluster, members.get(0));
    }
}
