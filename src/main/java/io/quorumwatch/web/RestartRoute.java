package io.quorumwatch.web;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.PrivateJson;
import io.quorumwatch.health.ClusterSnapshot;
import io.quorumwatch.health.ClusterSnapshots;
import io.quorumwatch.health.HealthSnapshot;
import io.quorumwatch.incident.IncidentBoard;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.Alarm;
import io.quorumwatch.internal.time.Timers;
import io.quorumwatch.maintenance.MaintenanceException;
import io.quorumwatch.maintenance.ReservationRequest;
import io.quorumwatch.maintenance.Reservations;
import io.quorumwatch.restart.DcsHealth;
import io.quorumwatch.restart.Reservation;
import io.quorumwatch.restart.RestartAdvice;
import io.quorumwatch.restart.RestartFacts;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/** Serves {@code safe-to-restart}: scrapes and probes the cluster on demand, and advises only on those results. */
final class RestartRoute {

    /** With the retries below, this keeps a response under the command line's timeout of 5 s. */
    private static final Duration REFRESH_TIMEOUT = Duration.ofMillis(3500);

    /** Long enough for new readings and their verdicts to reach the snapshot. */
    private static final Duration SNAPSHOT_DELAY = Duration.ofMillis(150);

    private static final int MAX_RETRIES = 4;

    /** How long after the request the advice waits for the index of a follower to move. */
    private static final Duration FOLLOWER_WAIT = Duration.ofSeconds(3);

    /** The parameter of a forwarded reservation that holds the body of its request. */
    static final String RESERVE = "reserve";

    /** The parameter with which the guard requests {@link RestartFacts}, and their field in the response. */
    static final String FACTS = "guard";

    private final Vertx vertx;
    private final ClusterSnapshots snapshots;
    private final HealthSnapshot health;
    private final IncidentBoard incidents;
    private final Reservations reservations;
    private final AgentClock clock;

    RestartRoute(Vertx vertx, WebSources sources, AgentClock clock) {
        this.reservations = sources.maintenance().reservations();
        this.vertx = vertx;
        this.snapshots = sources.clusters();
        this.health = sources.health();
        this.incidents = sources.incidents();
        this.clock = clock;
    }

    Future<Answer> respond(ClusterRequest request) {
        Instant requestedAt = clock.wall();
        return validated(request, (cluster, member) -> {
            // After a failed refresh, the advice names the members whose results are stale.
            return refresh(cluster, REFRESH_TIMEOUT)
                    .compose(
                            refreshed -> adviseLater(request, requestedAt, MAX_RETRIES),
                            failure -> advise(request, requestedAt, 0));
        });
    }

    private Future<?> refresh(ClusterSnapshot cluster, Duration timeout) {
        DeliveryOptions options = new DeliveryOptions().setLocalOnly(true).setSendTimeout(timeout.toMillis());
        return vertx.eventBus().request(Addresses.refresh(cluster.name()), null, options);
    }

    /** A scheduled scrape is preferred, because a refresh just after one would leave the follower no time to move. */
    private Future<?> nextScrape(ClusterSnapshot cluster, Duration remaining) {
        return cluster.state().plan().cluster().pollEvery().compareTo(FOLLOWER_WAIT.dividedBy(2)) <= 0
                ? Future.succeededFuture()
                : refresh(cluster, remaining).otherwiseEmpty();
    }

    private Future<Answer> adviseLater(ClusterRequest request, Instant requestedAt, int retries) {
        return Alarm.after(Timers.of(vertx), clock, SNAPSHOT_DELAY)
                .compose(elapsed -> advise(request, requestedAt, retries));
    }

    private Future<Answer> advise(ClusterRequest request, Instant requestedAt, int retries) {
        // A reload may have removed the cluster or the member in the meantime.
        return validated(request, (cluster, member) -> {
            Instant now = clock.wall();
            RestartAdvice byRules = RestartAdvice.of(
                    cluster, member, now, requestedAt, DcsHealth.in(health.report()), incidents.open(cluster.name()));
            RestartAdvice advice = reservations
                    .recentLoss(now)
                    .map(byRules::afterLostReservations)
                    .orElse(byRules);
            if (advice.reason() == RestartAdvice.Reason.STALE && retries > 0) {
                return adviseLater(request, requestedAt, retries - 1);
            }
            Duration remaining = Duration.between(now, requestedAt.plus(FOLLOWER_WAIT));
            boolean mayWait = remaining.compareTo(SNAPSHOT_DELAY) > 0 && !now.isBefore(requestedAt);
            if (!advice.safe() && mayWait && RestartAdvice.awaitsFollower(cluster, now)) {
                return nextScrape(cluster, remaining).compose(scraped -> adviseLater(request, requestedAt, retries));
            }
            Reservation held = reservations.active(cluster.name(), now).orElse(null);
            if (request.part() == ClusterRequest.Part.RESERVATION && advice.safe()) {
                return reserve(request, cluster, member, advice, now);
            }
            // Starting a member that is down takes nothing from the holder.
            boolean blocked = held != null
                    && !held.member().equals(member)
                    && advice.reason() != RestartAdvice.Reason.ALREADY_DOWN;
            RestartAdvice shown = reservations.lacksMajority() ? advice.withUnknownReservations() : advice;
            Map<String, Object> json =
                    ClusterJson.advice(cluster, member, held != null && blocked ? advice.refusedBy(held) : shown, now);
            if (held != null) {
                json.put("reservation", held.fields());
            }
            if (request.query().contains(FACTS)) {
                json.put(FACTS, RestartAdvisor.encode(RestartFacts.of(cluster, advice, now)));
            }
            return Future.succeededFuture(Answer.json(200, json, request.pretty()));
        });
    }

    private Future<Answer> reserve(
            ClusterRequest request, ClusterSnapshot cluster, String member, RestartAdvice advice, Instant now) {
        ReservationRequest wanted =
                ReservationRequest.parse(PrivateJson.object(request.query().get(RESERVE)));
        Instant until = now.plus(wanted.length()).truncatedTo(ChronoUnit.SECONDS);
        Reservation claim = Reservation.of(cluster.state(), member, wanted.holder(), now, until);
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
