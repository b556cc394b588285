package example;

import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.report.RaftLogStats;
import io.microraft.report.RaftNodeReport;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.Map;

/** Answers the agent's requests with the state of one MicroRaft node. */
public final class RaftAdapter {

    private RaftAdapter() {}

    static MessageConsumer<Object> serve(Vertx vertx, String address, RaftNode node) {
        return vertx.eventBus()
                .consumer(
                        address,
                        request -> Future.fromCompletionStage(node.getReport())
                                .onSuccess(report -> request.reply(toJson(report.getResult())))
                                .onFailure(error -> request.fail(503, "no report")));
    }

    static JsonObject toJson(RaftNodeReport report) {
        RaftEndpoint leader = report.getTerm().getLeaderEndpoint();
        Map<RaftEndpoint, Long> heardAt = new HashMap<>(report.getHeartbeatTimestamps());
        if (leader != null) {
            report.getLeaderHeartbeatTimestamp().ifPresent(at -> heardAt.put(leader, at));
        }
        heardAt.values().removeIf(at -> at < System.currentTimeMillis() - 5000);
        RaftLogStats log = report.getLog();
        return new JsonObject()
                .put("id", report.getEndpoint().getId())
                .put("role", report.getRole().name())
                .put("term", report.getTerm().getTerm())
                .put("leader", leader == null ? null : leader.getId())
                .put("peers", heardAt.keySet().stream().map(RaftEndpoint::getId).toList())
                .put("commit_index", log.getCommitIndex())
                .put("pending_proposals", log.getLastLogOrSnapshotIndex() - log.getCommitIndex());
    }
}
