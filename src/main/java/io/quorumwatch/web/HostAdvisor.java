package io.quorumwatch.web;

import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.maintenance.MaintenanceException;
import io.quorumwatch.maintenance.ReservationRequest;
import io.quorumwatch.maintenance.Reservations;
import io.quorumwatch.restart.Reservation;
import io.quorumwatch.restart.RestartAdvice;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Checks a host, and reserves it. Its futures fail with a {@link MaintenanceException}. Used on one context. */
final class HostAdvisor {

    /** Each check scrapes every cluster of its host. */
    private static final int MAX_CHECKS = 64;

    private final HostDirectory directory;
    private final AdviceBatches batches;
    private final Reservations reservations;
    private final AgentClock clock;
    private int checks;

    HostAdvisor(Vertx vertx, WebSources sources, AgentClock clock) {
        this.clock = clock;
        directory = new HostDirectory(sources);
        batches = new AdviceBatches(vertx, sources, clock);
        reservations = sources.maintenance().reservations();
    }

    /** Returns the advice as JSON. If it is safe and a reservation is wanted, that has been granted. */
    Future<JsonObject> advise(HostQuery query, @Nullable ReservationRequest wanted) {
        HostScope scope = HostScope.of(query, directory.survey());
        Optional<JsonObject> futile = HostAdvice.ofSeveralMembers(scope, clock.wall());
        if (futile.isPresent()) {
            return Future.succeededFuture(futile.get());
        }
        return check(scope)
                .compose(advice ->
                        wanted != null && advice.isSafe() ? reserve(advice, wanted) : Future.succeededFuture(advice))
                .map(advice -> {
                    Instant now = clock.wall();
                    HostJson json = new HostJson(directory, reservations.active(now), now);
                    return advice.toJson(json.reservation(query.namesWith(scope.match(), directory)), now);
                });
    }

    private Future<HostAdvice> check(HostScope scope) {
        if (checks >= MAX_CHECKS) {
            throw new MaintenanceException(
                    MaintenanceException.Kind.UNAVAILABLE,
                    "too many hosts are being checked",
                    "retry in a few seconds");
        }
        Future<List<JsonObject>> checked = batches.get(scope.toCheck());
        checks++;
        return checked.andThen(done -> checks--).map(members -> {
            Instant now = clock.wall();
            List<Reservation> others = reservations.active(now).stream()
                    .filter(scope.isOwn(directory).negate())
                    .toList();
            String doubt = reservations.lacksMajority() ? RestartAdvice.UNKNOWN_RESERVATIONS : null;
            return new HostAdvice(scope, members)
                    .warnedOf(directory.dependentLeaders(scope.match().members(), now)::get)
                    .warnedOf(cluster -> doubt)
                    .refusedBy(
                            others,
                            (held, member) -> held.blocks(member.getString("member"), member.getString("reason")));
        });
    }

    private Future<HostAdvice> reserve(HostAdvice advice, ReservationRequest wanted) {
        Instant now = clock.wall();
        Instant until = now.plus(wanted.length()).truncatedTo(ChronoUnit.SECONDS);
        return reservations
                .hosts()
                .reserve(advice.scope().claims(directory, wanted.holder(), now, until), wanted.silence())
                .map(rivals -> advice.refusedBy(rivals, (rival, member) -> true));
    }
}
