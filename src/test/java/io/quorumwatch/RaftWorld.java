package io.quorumwatch;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.BusCodec;
import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.Situation;
import io.quorumwatch.config.server.WebConfig;
import io.quorumwatch.health.Aggregate;
import io.quorumwatch.internal.time.VirtualVertx;
import io.quorumwatch.metrics.VertxMetrics;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.runtime.AgentRuntime;
import io.quorumwatch.testing.Waiting;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** An embedded agent in virtual time, and the mock members of the Raft group {@code orders} on its event bus. */
final class RaftWorld implements AutoCloseable {

    final VirtualVertx time = new VirtualVertx();
    final Vertx vertx = time.vertx();

    /** Every version of every incident. */
    final List<Incident> incidents = new CopyOnWriteArrayList<>();

    /** The statuses that {@code orders} had during the latest {@link #run}. */
    final Set<HealthStatus> statuses = ConcurrentHashMap.newKeySet();

    final DeploymentOptions deploymentOptions = new DeploymentOptions();

    private final Map<String, MessageConsumer<?>> consumers = new ConcurrentHashMap<>();
    private final Map<String, Supplier<JsonObject>> replies = new ConcurrentHashMap<>();
    private final HttpClient client = vertx.createHttpClient();
    private String deployment;

    Agent agent;

    /** The reply of a member in an idle group. */
    static JsonObject reply(String role, String leader, String... peers) {
        return JsonObject.of("role", role, "term", 2, "leader", leader, "peers", JsonArray.of((Object[]) peers))
                .put("commit_index", 7)
                .put("applied_index", 7)
                .put("pending_proposals", 0)
                .put("started_at", 1);
    }

    static JsonObject cluster(String name, String... members) {
        return AgentOptions.cluster(
                name,
                "raft",
                Stream.of(members).map(member -> "eventbus:raft." + member).toArray(String[]::new));
    }

    /** The index of a group that commits five entries a second. */
    long index() {
        return 7 + Duration.ofNanos(time.nanos()).toMillis() / 200;
    }

    JsonObject writing(JsonObject reply) {
        return reply.put("commit_index", index()).put("applied_index", index());
    }

    void member(String name, Supplier<JsonObject> reply) {
        replies.put(name, reply);
        consumers.computeIfAbsent(
                name,
                absent -> vertx.eventBus()
                        .consumer(
                                "raft." + name,
                                request -> request.reply(replies.get(name).get())));
    }

    void stop(String name) throws TimeoutException {
        Waiting.await(consumers.remove(name).unregister());
    }

    /** The member gets its requests, and replies to none. */
    void hang(String name) throws TimeoutException {
        stop(name);
        consumers.put(name, vertx.eventBus().consumer("raft." + name, request -> {}));
    }

    void watch(String... members) throws Exception {
        deploy(new AgentOptions().setListen("127.0.0.1:0").addCluster(cluster("orders", members)));
    }

    void deploy(AgentOptions options) throws Exception {
        BusCodec.registerAll(vertx.eventBus());
        vertx.eventBus().<Incident>localConsumer(Addresses.INCIDENT, message -> incidents.add(message.body()));
        agent = new Agent(new AgentRuntime(
                        options.setId("a").load(),
                        VertxMetrics.newRegistry(),
                        Profiles.load(),
                        time,
                        WebConfig.OPEN,
                        List.of())
                .withRaftHandlers(options.raftHandlers()));
        deployment = Waiting.await(vertx.deployVerticle(agent, deploymentOptions));
    }

    void undeploy() throws TimeoutException {
        await(vertx.undeploy(deployment));
    }

    void run(int seconds) throws TimeoutException {
        statuses.clear();
        time.run(Duration.ofSeconds(seconds), () -> statuses.add(status("orders")));
    }

    HealthStatus status(String cluster) {
        return Aggregate.of(Aggregate.partOf(agent.health(), cluster), time.wall(), Map.of())
                .status();
    }

    Incident incident() {
        return agent.openIncidents().stream().findFirst().orElseThrow(() -> new AssertionError("no open incident"));
    }

    /** The step that a message about the open incident has. */
    String step() {
        return Situation.leading(Situation.of(incident()), incident().conditions())
                .firstStep()
                .text();
    }

    JsonObject advice(String member) throws TimeoutException {
        return new JsonObject(get("/api/v1/clusters/orders/safe-to-restart?member=" + member));
    }

    String get(String path) throws TimeoutException {
        RequestOptions request =
                new RequestOptions().setMethod(HttpMethod.GET).setAbsoluteURI("http://" + agent.listen() + path);
        return await(Future.<String>future(body -> vertx.runOnContext(now -> client.request(request)
                .compose(each -> each.send().compose(HttpClientResponse::body))
                .map(Object::toString)
                .onComplete(body))));
    }

    /** Lets up to five seconds pass, which is how long the command line waits. */
    <T> T await(Future<T> result) throws TimeoutException {
        for (int step = 0; step < 50 && !result.isComplete(); step++) {
            time.run(Duration.ofMillis(100), () -> {});
        }
        return Waiting.await(result);
    }

    @Override
    public void close() throws Exception {
        time.close();
    }
}
