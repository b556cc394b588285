package io.quorumwatch.web;

import io.quorumwatch.fleet.FleetView;
import io.quorumwatch.internal.time.AgentClock;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;

/** Requests cluster details from the agents that watch the cluster, one after another. Nothing is cached. Used on one context. */
final class OwnerClient {

    /** Longer than restart advice takes, and shorter than the command line's timeout. */
    private static final Duration DEADLINE = Duration.ofMillis(4500);

    /** A reservation is also persisted and replicated. */
    private static final Duration RESERVATION_DEADLINE = Duration.ofSeconds(8);

    private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(2);

    /** HTTP clients must not fill the queues that the fleet's own state depends on. */
    private static final int MAX_IN_FLIGHT = 32;

    private final FleetSources fleet;
    private final LocalClusters local;
    private final AgentClock clock;
    private int inFlight;

    OwnerClient(FleetSources fleet, LocalClusters local, AgentClock clock) {
        this.fleet = fleet;
        this.local = local;
        this.clock = clock;
    }

    Future<Answer> get(ClusterRequest request) {
        boolean reserves = request.part() == ClusterRequest.Part.RESERVATION;
        long deadlineNanos = clock.nanos() + (reserves ? RESERVATION_DEADLINE : DEADLINE).toNanos();
        List<FleetView.Watcher> watchers = fleet.watchers(request.cluster());
        Future<Answer> response = watchers.isEmpty()
                ? local.get(request)
                : attempt(watchers.get(0).agent(), request, deadlineNanos);
        for (FleetView.Watcher fallback : watchers.stream().skip(1).toList()) {
            // An agent that is cut off could take a running member for stopped, and approve its restart.
            if (fallback.ready() && !fallback.cutOff()) {
                response = response.recover(failure -> attempt(fallback.agent(), request, deadlineNanos));
            }
        }
        return response.otherwise(failure -> Answer.refusal(
                503,
                reserves
                        ? "no agent that watches this cluster confirmed the reservation; it may be unavailable, or need an upgrade"
                        : "no agent that watches this cluster is available",
                "retry in a few seconds; GET /api/v1/fleet lists the agents"));
    }

    private Future<Answer> attempt(String agent, ClusterRequest request, long deadlineNanos) {
        Duration left = Duration.ofNanos(deadlineNanos - clock.nanos());
        if (left.compareTo(ATTEMPT_TIMEOUT) < 0) {
            return Future.failedFuture("no time for another attempt");
        }
        if (agent.equals(fleet.transport().self())) {
            return local.get(request);
        }
        if (inFlight >= MAX_IN_FLIGHT) {
            return Future.failedFuture("too many concurrent requests");
        }
        inFlight++;
        boolean scrapes = request.part() == ClusterRequest.Part.RESTART_ADVICE
                || request.part() == ClusterRequest.Part.RECOVERY
                || request.part() == ClusterRequest.Part.RESERVATION;
        Duration timeout = scrapes ? left : ATTEMPT_TIMEOUT;
        return fleet.transport()
                .request(agent, ClusterRequest.TOPIC, request.encode(), timeout)
                .andThen(done -> inFlight--)
                // After this process was paused, an outdated response can arrive before the timeout fires.
                .expecting(response -> deadlineNanos - clock.nanos() >= 0)
                .map(ClusterRequest::decodeResponse);
    }
}
