package io.quorumwatch.web;

import io.quorumwatch.bus.JsonForm;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.state.member.MemberReadiness;
import io.quorumwatch.state.member.Serving;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * {@code /health/{cluster}/members/{member}}: whether one member should get traffic. It reads the cluster's latest state, or the summary that
 * the fleet replicates, and never sends a request.
 */
final class MemberHealthRoute implements RouteSet {

    static final String PATH = "/health/:cluster/members/:member";

    private static final String DROP_DEGRADED = "degraded=drop";

    private final ClusterDirectory clusters;
    private final AgentClock clock;

    MemberHealthRoute(WebSources sources, AgentClock clock) {
        this.clusters = new ClusterDirectory(sources);
        this.clock = clock;
    }

    @Override
    public void mount(Router router) {
        RouteSet.probe(
                router,
                PATH,
                request -> ProbeQuery.checked(answer(request), request, List.of(UnknownHealth.KEEP, DROP_DEGRADED))
                        .to(request.request()));
    }

    private Answer answer(RoutingContext request) {
        String cluster = request.pathParam("cluster");
        String member = request.pathParam("member");
        Map<String, Object> readiness = clusters.readiness(cluster, member, clock.wall());
        if (readiness == null) {
            return clusters.contains(cluster)
                    ? Answer.refusal(404, "member not found", "GET /api/v1/clusters/{cluster} lists the members")
                    : Answer.refusal(404, "cluster not found", "GET /api/v1/clusters lists the clusters");
        }
        Map<String, Object> json = new TreeMap<>(readiness);
        json.put("cluster", cluster);
        json.put("member", member);
        json.put("schema_version", JsonForm.SCHEMA_VERSION);
        return Answer.json(getsTraffic(readiness, request) ? 200 : 503, json, Answer.pretty(request));
    }

    static boolean getsTraffic(Map<String, Object> readiness, RoutingContext request) {
        Object state = readiness.get("state");
        if (ProbeQuery.has(request, DROP_DEGRADED)) {
            state = readiness.getOrDefault(MemberReadiness.DEGRADED, state);
        }
        return Serving.SERVING.equals(state)
                || (Serving.UNKNOWN.state().equals(state) && ProbeQuery.has(request, UnknownHealth.KEEP));
    }
}
