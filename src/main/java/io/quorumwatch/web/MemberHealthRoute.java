package io.quorumwatch.web;

import io.quorumwatch.bus.JsonForm;
import io.quorumwatch.state.Serving;
import io.quorumwatch.time.AgentClock;
import io.vertx.ext.web.Router;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;

/**
 * {@code /health/{cluster}/members/{member}}: whether one member should get traffic. It reads the cluster's latest state, or the summary that
 * the fleet replicates, and never sends a request.
 */
final class MemberHealthRoute implements RouteSet {

    static final String PATH = "/health/:cluster/members/:member";

    private final ClusterDirectory clusters;
    private final AgentClock clock;

    MemberHealthRoute(WebSources sources, AgentClock clock) {
        this.clusters = new ClusterDirectory(sources);
        this.clock = clock;
    }

    @Override
    public void mount(Router router) {
        RouteSet.read(
                router,
                PATH,
                request -> ProbeQuery.send(
                        answer(request.pathParam("cluster"), request.pathParam("member"), Answer.pretty(request)),
                        request));
    }

    private Answer answer(String cluster, String member, boolean pretty) {
        Instant now = clock.wall();
        Map<String, Object> serving = clusters.serving(cluster, member, now);
        if (serving == null) {
            return clusters.contains(cluster)
                    ? Answer.refusal(404, "member not found", "GET /api/v1/clusters/{cluster} lists the members")
                    : Answer.refusal(404, "cluster not found", "GET /api/v1/clusters lists the clusters");
        }
        Map<String, Object> json = new TreeMap<>(serving);
        json.put("cluster", cluster);
        json.put("member", member);
        json.put("schema_version", JsonForm.SCHEMA_VERSION);
        return Answer.json(Serving.SERVING.equals(serving.get("state")) ? 200 : 503, json, pretty);
    }
}
