package io.quorumwatch.measure;

import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.stream.IntStream;

/** Responds to the agent's probes as a healthy etcd member would, so that their cost is part of the benchmark. */
public record EtcdGateway(int cluster, int place) {

    public void respond(HttpServerRequest request, long index) {
        JsonObject body = JsonObject.of(
                "header",
                JsonObject.of("cluster_id", id(0), "member_id", id(place), "revision", "1", "raft_term", "2"));
        switch (String.valueOf(request.path())) {
            case "/health" -> body.clear().put("health", "true");
            case "/v3/maintenance/alarm" -> {}
            case "/v3/maintenance/status" ->
                body.put("version", "3.5.0")
                        .put("leader", id(0))
                        .put("raftTerm", "2")
                        .put("raftIndex", Long.toString(index))
                        .put("raftAppliedIndex", Long.toString(index));
            case "/v3/cluster/member/list" ->
                body.put(
                        "members",
                        IntStream.range(0, EtcdPage.MEMBERS)
                                .mapToObj(member -> Map.of("ID", id(member), "name", "member-" + member))
                                .toList());
            default -> request.response().setStatusCode(404);
        }
        var unused =
                request.response().putHeader("content-type", "application/json").end(body.toBuffer());
    }

    private String id(int member) {
        return Long.toString(EtcdPage.memberId(cluster, member));
    }
}
