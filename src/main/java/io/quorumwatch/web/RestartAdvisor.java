package io.quorumwatch.web;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorumwatch.bus.PrivateJson;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.maintenance.Reservations;
import io.quorumwatch.restart.RestartFacts;
import io.quorumwatch.state.member.Serving;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.function.Function;

/** Restart advice and reservations for callers inside the agent, from whichever agent watches the cluster. */
public final class RestartAdvisor {

    /** A newer agent may send more fields. */
    private static final ObjectMapper JSON =
            new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    private final WebSources sources;
    private final Function<ClusterRequest, Future<Answer>> owner;
    private final AgentClock clock;

    /** The advisor must be used on one context. */
    public RestartAdvisor(Vertx vertx, WebSources sources, AgentClock clock) {
        this.sources = sources;
        this.clock = clock;
        owner = ClusterRoutes.owner(vertx, sources, clock);
    }

    /** Scrapes the cluster. Fails if no advice is available. */
    public Future<RestartFacts> facts(String cluster, String member) {
        MultiMap query =
                MultiMap.caseInsensitiveMultiMap().add("member", member).add(RestartRoute.FACTS, "true");
        return owner.apply(new ClusterRequest(cluster, ClusterRequest.Part.RESTART_ADVICE, query))
                .compose(response -> {
                    JsonObject json = PrivateJson.object(response.body());
                    return json.containsKey("safe")
                            ? Future.succeededFuture(
                                    JSON.convertValue(json.getMap().get(RestartRoute.FACTS), RestartFacts.class))
                            : Future.failedFuture(json.getString("error"));
                });
    }

    static Object encode(RestartFacts facts) {
        return JSON.convertValue(facts, Map.class);
    }

    public Reservations reservations() {
        return sources.maintenance().reservations();
    }

    /** Whether the member served at its latest scheduled scrape. */
    public boolean serves(String cluster, String member) {
        Map<String, Object> serving = new ClusterDirectory(sources).serving(cluster, member, clock.wall());
        return serving != null && Serving.SERVING.equals(serving.get("state"));
    }
}
