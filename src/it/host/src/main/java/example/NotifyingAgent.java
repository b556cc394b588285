package example;

import io.quorumwatch.Agent;
import io.quorumwatch.AgentOptions;
import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.Incident;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** The one agent outside the members' processes. It scrapes all of them over HTTP, and notifies a mock Slack. */
final class NotifyingAgent implements AutoCloseable {

    /** The title of each message. */
    final List<String> messages = new CopyOnWriteArrayList<>();

    /** Every condition that has been part of an incident. */
    final Set<String> conditions = ConcurrentHashMap.newKeySet();

    final AtomicInteger scrapes = new AtomicInteger();
    private final Vertx vertx = Vertx.vertx();
    private final Agent agent;

    NotifyingAgent(RaftProcesses group, String absenceGrace) {
        int slack = vertx.createHttpServer()
                .requestHandler(request -> request.bodyHandler(body -> {
                    messages.add(body.toJsonObject().getString("text"));
                    var unused = request.response().end("ok");
                }))
                .listen(0, RaftMember.HOST)
                .await()
                .actualPort();
        List<JsonObject> members = RaftMember.FOUNDERS.stream()
                .map(name -> JsonObject.of("name", name, "metrics", group.address(name)))
                .toList();
        JsonObject receiver =
                JsonObject.of("url", "http://" + RaftMember.HOST + ":" + slack, "absence-grace", absenceGrace);
        agent = new Agent(new AgentOptions()
                .setListen(RaftMember.HOST + ":0")
                .setNotify(JsonObject.of("slack", JsonArray.of(receiver)))
                .addCluster(JsonObject.of("name", "orders", "profile", "raft", "members", new JsonArray(members))
                        .put("thresholds", JsonObject.of("voter-unwatched", JsonObject.of("warning", "1s")))));
        vertx.deployVerticle(agent).await();
        vertx.eventBus().localConsumer(Addresses.reading("orders"), reading -> scrapes.incrementAndGet());
        vertx.eventBus()
                .<Incident>localConsumer(
                        Addresses.INCIDENT,
                        incident -> incident.body().conditions().forEach(each -> conditions.add(each.condition())));
    }

    HealthStatus status() {
        return agent.health().status();
    }

    /** The agent's own components do not count, because a busy machine makes it lag. */
    boolean seesNoFault() {
        HealthReport report = agent.health();
        return report.status().healthy() && report.causes().stream().noneMatch(cause -> cause.startsWith("orders/"));
    }

    boolean approvesRestartOf(String member) throws IOException {
        return RaftProcesses.get(
                        "http://" + agent.listen() + "/api/v1/clusters/orders/safe-to-restart?member=" + member)
                .getBoolean("safe");
    }

    /** Does not wait, because an agent with a port takes a second to stop. */
    @Override
    public void close() {
        var unused = vertx.close();
    }
}
