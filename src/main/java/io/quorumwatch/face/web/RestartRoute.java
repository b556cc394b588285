package io.quorumwatch.face.web;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.desk.health.ClusterSnapshot;
import io.quorumwatch.desk.health.ClusterSnapshots;
import io.quorumwatch.health.restart.RestartAdvice;
import io.quorumwatch.time.AgentClock;
import io.quorumwatch.time.Alarm;
import io.quorumwatch.time.Timers;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.BiFunction;

/** Serves {@code safe-to-restart}: scrapes and probes the cluster on demand, and advises only on those results. */
final class RestartRoute {

    /** With the retries below, this keeps a response under the command line's timeout of 5 s. */
    private static final Duration REFRESH_TIMEOUT = Duration.ofMillis(3500);

    /** Long enough for new readings and their verdicts to reach the snapshot. */
    private static final Duration SNAPSHOT_DELAY = Duration.ofMillis(150);

    private static final int MAX_RETRIES = 4;

    private final Vertx vertx;
    private final ClusterSnapshots snapshots;
    private final AgentClock clock;

    RestartRoute(Vertx vertx, ClusterSnapshots snapshots, AgentClock clock) {
        this.vertx = vertx;
        this.snapshots = snapshots;
        this.clock = clock;
    }

    Future<Answer> respond(ClusterRequest request) {
        Instant requestedAt = clock.wall();
        return validated(request, (cluster, member) -> {
            if (cluster.votes() == 0) {
                return advise(request, requestedAt, 0);
            }
            DeliveryOptions options =
                    new DeliveryOptions().setLocalOnly(true).setSendTimeout(REFRESH_TIMEOUT.toMillis());
            // After a failed refresh, the advice names the members whose results are stale.
            return vertx.eventBus()
                    .request(Addresses.refresh(cluster.name()), null, options)
                    .compose(
                            refreshed -> adviseLater(request, requestedAt, MAX_RETRIES),
                            failure -> advise(request, requestedAt, 0));
        });
    }

    private Future<Answer> adviseLater(ClusterRequest request, Instant requestedAt, int retries) {
        return Alarm.after(Timers.of(vertx), clock, SNAPSHOT_DELAY)
                .compose(elapsed -> advise(request, requestedAt, retries));
    }

    private Future<Answer> advise(ClusterRequest request, Instant requestedAt, int retries) {
        // A reload may have removed the cluster or the member in the meantime.
        return validated(request, (cluster, member) -> {
            Instant now = clock.wall();
            RestartAdvice advice = RestartAdvice.of(cluster, member, now, requestedAt);
            return advice.reason() == RestartAdvice.Reason.STALE && retries > 0
                    ? adviseLater(request, requestedAt, retries - 1)
                    : Future.succeededFuture(
                            Answer.json(200, ClusterJson.advice(cluster, member, advice, now), request.pretty()));
        });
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
            return Future.succeededFuture(Answer.refusal(
                    404,
                    "unknown member",
                    "the cluster's members are: "
                            + String.join(", ", cluster.members().keySet())));
        }
        return handler.apply(cluster, members.get(0));
    }
}
